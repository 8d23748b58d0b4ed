// ZIP archives: the storage lab downloads its files as one, and the inspector lists the files of any.

import { type UnzipFileInfo, unzipSync, zipSync } from 'fflate';
import { download } from '../../../kit/ui/download.ts';
import { bytesOf } from '../../disk/projection.ts';
import { filesAt } from './files.ts';

export interface ListedFile {
  readonly name: string;
  readonly sizeBytes: number;
  readonly read: () => Promise<Uint8Array>;
}

export function saveStore(...position: Parameters<typeof filesAt>): void {
  const files = filesAt(...position).filter(({ named }) => named !== 'lost');
  const entries = files.map((file) => [`storage-lab/${file.name}`, bytesOf(file)]);
  download('storage-lab.zip', new Blob([zipSync(Object.fromEntries(entries))]));
}

/** Lists an archive. A file is decompressed only when it is read. */
export function filesInZip(zip: Uint8Array): ListedFile[] {
  const files = new Map<string, ListedFile>();
  function filter({ name, originalSize }: UnzipFileInfo): boolean {
    const read = async () => unzipSync(zip, { filter: (file) => file.name === name })[name]!;
    if (!name.endsWith('/')) files.set(name, { name, sizeBytes: originalSize, read });
    return false;
  }
  unzipSync(zip, { filter });
  return [...files.values()];
}
