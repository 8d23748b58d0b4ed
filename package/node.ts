/// <reference lib="esnext.disposable" preserve="true" />
// The Node entry point of `ferrisdb`. Its types serve every platform, because browser.ts exports
// the same names.

export {
  type ArchivePoint,
  type RestoreArchiveOptions,
  restoreArchive,
  type WriteArchiveOptions,
  writeArchive,
} from '../engine/api/archive.ts';
export { type ConnectOptions, connect } from '../engine/api/cluster/connect.ts';
export { openLazy } from '../engine/api/open-lazy.ts';
export { type NodeFilesOptions, nodeFiles } from '../engine/env/node/files-node.ts';
export * from '../engine/public.ts';

declare global {
  // Lets projects without the DOM library compile. With that library, this declaration is a no-op.
  interface FileSystemDirectoryHandle {}
}
