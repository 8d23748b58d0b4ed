// Copies data out of a figure's database, which is valid only while it is being inspected.

import { copyOf } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { generationsIn } from '../../distributed/storage/generations.ts';
import type { Files } from '../../env/files.ts';
import { MemoryFiles } from '../../env/files-memory.ts';
import { readWholeFile } from '../../env/read-file.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { Store } from '../../lsm/store.ts';
import { useDeflate } from '../../lsm/table/deflate.ts';
import type { Entry } from '../print-entries.ts';
import type { FileCopy } from '../print-files.ts';

/** The entries of a database. */
export interface Contents {
  readonly entries: readonly Entry[];
  /** The source of the entries, such as `Server C (leader, applied index 5)`. */
  readonly origin: string;
  /** The reasons that the entries may differ from what the reader expects. */
  readonly caveats?: readonly string[];
  /** Reports whether the entries include every key of a span. Absent if they always do. */
  readonly hasAll?: ((span: KeySpan) => boolean) | undefined;
}

export interface FigureDatabase {
  /** Such as `a store`. */
  readonly title: string;
  /** The node IDs of a cluster, including its clients. */
  readonly nodes?: readonly number[];
  read(): Contents;
  files(): FileCopy[];
}

export function entriesOf(store: Store): Entry[] {
  const entries: Entry[] = [];
  for (const scan = store.scan(); scan.next();)
    entries.push([copyOf(scan.key), copyOf(scan.value)]);
  return entries;
}

export function copyFiles(files: Files): FileCopy[] {
  return files.list().map((name) => ({ name, bytes: readWholeFile(files, name) }));
}

/** Recovers a store from copies of its files, and returns its entries. */
export function entriesOnDisk(copies: readonly FileCopy[]): Entry[] {
  const disk = new MemoryFiles();
  for (const { name, bytes } of copies) disk.create(name).append(bytes);
  useDeflate();
  const [files] = generationsIn(disk);
  return entriesOf(Store.open({ files }));
}

/** Returns the error for a database that cannot be read at this step, although its files can. */
export function unreadable(reason: string, files = 'f.files()'): FerrisError {
  return new FerrisError('FERRIS_CLOSED', `${reason}; move to another step, or try ${files}`);
}
