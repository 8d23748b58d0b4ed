// Exposes a memtable's skip list nodes and search paths to figures and tests. A store does not use
// or load this module.

import { compareEntries, type PointKind } from '../entry.ts';
import type { Memtable } from './memtable.ts';
import { SkipList } from './skip-list.ts';
import { type InspectableList, type LevelPath, NONE, type SortedList } from './sorted-list.ts';

/**
 * One step of a search: forward to the next node, or down a level. Node 0 is the head or the end.
 */
export interface MemtableStep {
  readonly level: number;
  readonly from: number;
  readonly next: number;
  readonly goes: 'on' | 'down';
}

/**
 * A node for figures. `offsetBytes` is its ID, and `next` holds one ID per level (0 at the end).
 */
export interface MemtableNode {
  readonly offsetBytes: number;
  readonly key: Uint8Array;
  readonly sequence: number;
  readonly kind: PointKind;
  readonly value: Uint8Array;
  readonly height: number;
  readonly next: readonly number[];
}

/** The first node of each level, from level 0 up; see `nodesOf`. */
export function headOf({ list }: Memtable): readonly number[] {
  return levelsOf(list).map((entries) => bytesOf(entries[0] ?? NONE));
}

/** Yields copies of all nodes, in order. */
export function* nodesOf({ list }: Memtable): Generator<MemtableNode> {
  const { entries } = list;
  const levels = levelsOf(list);
  const indexes = levels.map(() => 0);
  for (const entry of levels[0] as number[]) {
    const height = entries.height(entry);
    for (let level = 0; level < height; level++) (indexes[level] as number)++;
    const next = levels
      .slice(0, height)
      .map((linked, level) => bytesOf(linked[indexes[level] as number] ?? NONE));
    yield {
      offsetBytes: bytesOf(entry),
      key: entries.key(entry).slice(),
      sequence: entries.sequence(entry),
      kind: entries.kind(entry),
      value: entries.value(entry).slice(),
      height,
      next,
    };
  }
}

/** Returns the keys that a search for (key, sequence) compares against, in order. */
export function pathOf({ list }: Memtable, key: Uint8Array, sequence: number): Uint8Array[] {
  const { entries } = list;
  const met = searchOf(list, key, sequence).flatMap((level) => level.entries);
  return [...new Set(met)]
    .filter((entry) => entry !== NONE)
    .map((entry) => entries.key(entry).slice());
}

/** The steps of a search for the newest version of `key` at or below `sequence`. */
export function stepsOf({ list }: Memtable, key: Uint8Array, sequence: number): MemtableStep[] {
  const steps: MemtableStep[] = [];
  let from = NONE;
  for (const { level, entries } of searchOf(list, key, sequence)) {
    const last = entries.length - 1;
    for (const [i, next] of entries.entries()) {
      const goes = i < last ? 'on' : 'down';
      steps.push({ level, from: bytesOf(from), next: bytesOf(next), goes });
      if (goes === 'on') from = next;
    }
  }
  return steps;
}

/** The entries of each level in order, from level 0 up. */
function levelsOf(list: SortedList): number[][] {
  if (!(list instanceof SkipList)) return (list as InspectableList).levels();
  return list.heads.map((head) => {
    const entries = [];
    for (let slot = list.after(head); slot !== NONE; slot = list.after(slot))
      entries.push(list.entryAt(slot));
    return entries;
  });
}

/** Returns the path of a search, from the highest level down. */
function searchOf(list: SortedList, key: Uint8Array, sequence: number): LevelPath[] {
  if (!(list instanceof SkipList)) return (list as InspectableList).pathTo(key, sequence);
  const path: LevelPath[] = [];
  const { heads } = list;
  let slot = heads.at(-1) as number;
  for (let level = heads.length - 1; ; level--) {
    const entries: number[] = [];
    for (;;) {
      const next = list.after(slot);
      const entry = next === NONE ? NONE : list.entryAt(next);
      entries.push(entry);
      if (entry === NONE || !isBefore(list, entry, key, sequence)) break;
      slot = next;
    }
    path.push({ level, entries });
    if (level === 0) return path;
    slot = list.below(slot);
  }
}

function isBefore(
  { entries }: SortedList,
  entry: number,
  key: Uint8Array,
  sequence: number,
): boolean {
  return compareEntries(entries.key(entry), entries.sequence(entry), key, sequence) < 0;
}

/** Converts an entry's address from words to bytes. */
function bytesOf(address: number): number {
  return address * 4;
}
