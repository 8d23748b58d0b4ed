// Leveled compaction: each level below level 0 is one sorted run, ten times the size of the last.
//
//     level 0   [a----m] [c-------z] [b--f]       due at 4 tables
//     level 1   [a--d][e--k]  [p--t]              due at 16 MiB
//     level 2   [a-b][c--f][g---n][p-----z]       due at 160 MiB
//
// A level's score is its size divided by its target, and the highest score is compacted first.
// Level 0 is compacted as a whole because its tables overlap: if one moved down alone, an older
// table left behind could shadow it. In deeper levels, the policy picks the table with the least
// overlap in the next level, relative to its own size.
//
// A table that overlaps nothing in the next level is moved by a manifest edit, without being
// rewritten. The compactor detects these trivial moves, and picking single tables makes them
// likely. Data written in key order is therefore not rewritten, even if it is dead or its tables are
// tiny. reclaimer.ts and housekeeper.ts deal with both cases.
//
// The design is LevelDB's, and picking by overlap is RocksDB's kMinOverlappingRatio.

import { boundsOf, overlaps } from '../levels.ts';
import type { TableRecord } from '../manifest/edit.ts';
import {
  type Choice,
  type CompactionPolicy,
  type CompactionSizes,
  type Levels,
  OVERLAP_TABLES_MAX,
  totalBytes,
} from './policy.ts';

/** The number of adjacent small tables that are merged. The maximum limits the open files. */
const SMALL_TABLES_MIN = 8;
const SMALL_TABLES_MAX = 32;

export const leveled: CompactionPolicy = {
  name: 'leveled',

  choose(levels, sizes) {
    let level = -1;
    let score = 1;
    for (let i = 0; i < levels.length - 1; i++) {
      const levelScore = scoreOf(levels, i, sizes);
      if (levelScore < score || (levelScore === score && level !== -1)) continue;
      level = i;
      score = levelScore;
    }
    if (level === -1) return undefined;
    const hundredths = Math.floor(score * 100);
    return level === 0 ? fromLevel0(levels, hundredths) : fromLevel(levels, level, hundredths);
  },

  runCount: ([level0]) => level0?.length ?? 0,

  debtBytes(levels, sizes) {
    let debt = 0;
    for (let i = 1; i < levels.length - 1; i++) {
      const over = totalBytes(levels[i] as readonly TableRecord[]) - targetBytes(i, sizes);
      if (over > 0) debt += over;
    }
    return debt;
  },
};

/** Returns the target size of level 1 or a deeper level. */
function targetBytes(level: number, { levelBytes, levelFanout }: CompactionSizes): number {
  let bytes = levelBytes;
  for (let above = 1; above < level; above++) bytes *= levelFanout;
  return bytes;
}

/** Returns a level's size relative to its target. A compaction is due at 1 or more. */
export function scoreOf(levels: Levels, level: number, sizes: CompactionSizes): number {
  const tables = levels[level] as readonly TableRecord[];
  if (level === 0) return tables.length / sizes.level0Tables;
  return totalBytes(tables) / targetBytes(level, sizes);
}

/** Picks all of level 0, or only its oldest table if that overlaps nothing and can be moved. */
function fromLevel0(levels: Levels, score: number): Choice {
  const level0 = levels[0] as readonly TableRecord[];
  const oldest = level0.at(-1) as TableRecord;
  const others = [...level0.slice(0, -1), ...(levels[1] as readonly TableRecord[])];
  const reason = `level 0 has ${level0.length} tables`;
  if (!others.some((table) => overlaps(table, oldest)))
    return { inputs: [oldest], outputLevel: 1, reason, score };
  return { inputs: withOverlap(levels, level0, 1), outputLevel: 1, reason, score };
}

/**
 * Picks the table with the lowest overlap ratio, and the tables that it overlaps one level down.
 */
function fromLevel(levels: Levels, level: number, score: number): Choice {
  const below = levels[level + 1] as readonly TableRecord[];
  let best: TableRecord | undefined;
  let bestRatio = Number.POSITIVE_INFINITY;
  for (const table of levels[level] as readonly TableRecord[]) {
    const ratio = totalBytes(below.filter((other) => overlaps(other, table))) / table.sizeBytes;
    if (ratio >= bestRatio) continue;
    best = table;
    bestRatio = ratio;
  }
  const reason = `level ${level} is over its size`;
  const inputs = withOverlap(levels, [best as TableRecord], level + 1);
  return { inputs, outputLevel: level + 1, reason, score };
}

/** Picks small tables to merge within their level. */
export function smallTables(levels: Levels, sizes: CompactionSizes): Choice | undefined {
  const inputs = smallInLevel0(levels, sizes) ?? smallBelowLevel0(levels, sizes);
  if (inputs?.[0] === undefined) return undefined;
  return { inputs, outputLevel: inputs[0].level, reason: 'to merge small tables', score: 0 };
}

/** Finds the small flushes that would otherwise cause a much larger rewrite of level 1. */
function smallInLevel0(levels: Levels, { level0Tables, tableBytes }: CompactionSizes) {
  const level0 = levels[0] as readonly TableRecord[];
  if (level0.length < level0Tables) return undefined;
  const inputs = tablesWithin(level0, 0, tableBytes / 8);
  const isCheaper = inputs.length > 1 && totalBytes(withOverlap(levels, level0, 1)) > tableBytes;
  return isCheaper ? inputs : undefined;
}

/** Finds adjacent tables that together fill at most half a table. */
function smallBelowLevel0(levels: Levels, { tableBytes }: CompactionSizes) {
  for (let level = 1; level < levels.length; level++) {
    const tables = levels[level] as readonly TableRecord[];
    for (let first = 0; first + SMALL_TABLES_MIN <= tables.length; first++) {
      const inputs = tablesWithin(tables, first, tableBytes / 2);
      if (inputs.length < SMALL_TABLES_MIN) continue;
      // The output would be split again if it overlapped too much of the next level.
      const spanned = level + 1 < levels.length ? withOverlap(levels, inputs, level + 1) : inputs;
      if (totalBytes(spanned) <= OVERLAP_TABLES_MAX * tableBytes) return inputs;
    }
  }
  return undefined;
}

/** Returns as many consecutive tables from `first` on as fit in `bytesMax`. */
function tablesWithin(tables: readonly TableRecord[], first: number, bytesMax: number) {
  const taken: TableRecord[] = [];
  for (const table of tables.slice(first, first + SMALL_TABLES_MAX)) {
    if (totalBytes(taken) + table.sizeBytes > bytesMax) break;
    taken.push(table);
  }
  return taken;
}

/** Returns `tables` together with the tables of level `below` that overlap them. */
export function withOverlap(
  levels: Levels,
  tables: readonly TableRecord[],
  below: number,
): TableRecord[] {
  const bounds = boundsOf(tables);
  const overlapped = (levels[below] as readonly TableRecord[]).filter((table) =>
    overlaps(table, bounds),
  );
  return [...tables, ...overlapped];
}
