// Divides the files of a store between the page cache and the disk.

import {
  type Entry,
  isUnsynced,
  type LsmState,
  type Place,
  type TablePlace,
} from '../../lsm/state.ts';

/** Returns a file's entries in the page cache, or else those on the disk. */
export function entriesOf(file: Place, isCache: boolean): Entry[] {
  return file.entries.filter((entry) => isUnsynced(file, entry) === isCache);
}

export function cachedIn({ logs, tables }: LsmState): Place[] {
  return [...logs, ...tables].filter((file) => entriesOf(file, true).length > 0);
}

export function tablesOnDisk({ tables }: LsmState): TablePlace[] {
  return tables.filter(({ status }) => status !== 'unsynced');
}
