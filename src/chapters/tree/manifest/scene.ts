// The motion of the manifest figure, which follows from the states before and after an event.

import type { Trip } from '../../../kit/draw/travel.svelte.ts';
import type { ManifestState } from './projection.ts';
import { type Edit, type Item, itemsOf, type TableFile, tablesOf, unsyncedOf } from './view.ts';

/** The share of a table's writing for which each of its keys travels. */
const KEY_SPAN = 0.35;

/** Written data travels into the strip of unsynced data, and a sync takes it on to the disk. */
export function tripsBetween(before: ManifestState, after: ManifestState): Trip[] {
  const [earlier, waiting] = [unsyncedOf(before), unsyncedOf(after)];
  const written = waiting.filter(({ part }) => !earlier.some((one) => one.part === part));
  const synced = earlier.filter(({ part }) => !waiting.some((one) => one.part === part));
  return [
    ...written.flatMap((item) =>
      'keys' in item ? keyTrips(item, after) : { part: item.part, from: 'output', span: [0, 0.6] },
    ),
    ...synced.map((item) => ({ part: item.part, from: 'keys' in item ? 'output' : 'records' })),
  ];
}

/** A compaction takes each key from the newest input that has it, and a flush from memory. */
function keyTrips({ number, keys }: TableFile, state: ManifestState): Trip[] {
  const inputs = tablesOf(state).filter((table) => state.inputs.includes(table.number));
  return keys.map((key, nth) => {
    const source = inputs.findLast((table) => table.keys.includes(key));
    const start = (nth / (keys.length - 1)) * (1 - KEY_SPAN);
    const from = source ? `${key}-${source.number}` : 'memory';
    return { part: `${key}-${number}`, from, span: [start, start + KEY_SPAN] };
  });
}

/** Returns the unsynced data that did not survive a power cut. */
export function lostBetween(before: ManifestState, after: ManifestState): (Item | TableFile)[] {
  const parts = itemsOf(after).map(({ part }) => part);
  return unsyncedOf(before).filter(({ part }) => !parts.includes(part));
}

/** In a replay, the last of the edits that have been read lifts its tables into the table list. */
export function replayTrips(read: readonly Edit[]): Trip[] {
  const { added = [], part: from } = read.at(-1) ?? {};
  const span = [read.length - 0.85, read.length - 0.1];
  return added.map((number) => ({ part: `listed-${number}`, from, span }));
}
