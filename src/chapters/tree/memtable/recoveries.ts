// Finds out what a recovery would read after a power cut at any position of a run, by opening a
// store on a copy of the durable files.

import { type EngineEvent, FaultyFiles, Store } from '../../../kit/engine.ts';
import { type History, isSame, scriptOf } from '../../../kit/play/history.ts';
import { nextTask } from '../../../kit/play/idle.ts';
import { plural } from '../../../kit/text/format.ts';
import { type DiskCopy, durableCopies } from '../../../systems/store/durable-copies.ts';
import { FLUSH, FULL, memtable } from './scenario.ts';
import { filesText } from './words.ts';
import type { MemtableAction } from './world.ts';

const FIRST_FLUSH = { ...scriptOf(memtable), actions: [...FULL, FLUSH] };
let firstCopies: DiskCopy[] | undefined;

/** Copies the first flush in advance, and compiles recovery. Both would delay the first press. */
export async function prepareRecoveries(): Promise<void> {
  await nextTask();
  firstCopies = copiesOf(FIRST_FLUSH);
  await nextTask();
  recover(firstCopies.at(-1));
}

/** Returns the files that would survive a power cut, by cursor position. */
export function copiesOf(history: History<MemtableAction>): DiskCopy[] {
  if (firstCopies && isSame(history, FIRST_FLUSH)) return firstCopies;
  return durableCopies(memtable, history, (world) => world.store.disk);
}

/** Recovers a store from a copy, and describes its keys and the files that held them. */
export function recover(copy: DiskCopy): { keys: string; files: string } {
  const read: string[] = [];
  const trace = (event: EngineEvent) => {
    if (event.type === 'manifest.load') read.push(...event.tables.map((one) => `table ${one}`));
    if (event.type === 'wal.replay.end' && event.records > 0) read.push(`log ${event.log}`);
  };
  const scan = Store.open({ files: new FaultyFiles({}, copy), seed: 1, trace }).scan();
  let keys = 0;
  while (scan.next()) keys++;
  return { keys: plural(keys, 'key'), files: filesText(read) || 'its files' };
}
