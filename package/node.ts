/// <reference lib="esnext.disposable" preserve="true" />
// `ferrisdb` in Node. Its types are those of every platform: browser.ts has the same names.

export { type ConnectOptions, connect } from '../engine/api/cluster/connect.ts';
export { nodeFiles } from '../engine/env/node/files-node.ts';
export * from './common.ts';

declare global {
  // Types for programs that have no DOM: where there is one, this adds nothing to it.
  interface FileSystemDirectoryHandle {}
}
