// Tiered compaction: runs of similar size are merged into one larger run.
//
//     new  [4][4][5]        [18]       [70]            [300]  old
//          '-------' merge these three; each byte is written once per tier
//
// The runs are the tables of level 0, followed by each non-empty level. They are ordered by age,
// and only adjacent runs are merged, so the output takes the place of its inputs.
//
// 1. When there are too many runs, the newest adjacent runs of similar size are merged. A run is
//    included if it is not much larger than all the runs included before it combined.
// 2. If no runs are similar in size, the newest few are merged anyway, to bound the number of runs.
// 3. When the newer runs together are as large as the oldest, all runs are merged. Otherwise,
//    obsolete versions in the oldest run could double the space used.
//
// Levels only label positions in this order. The output goes to the level just above the next older
// run, or to level 0 if that run is in level 0 or 1.
//
// Write amplification is lower than with leveled compaction (one rewrite per tier instead of ten
// per level), but reads search more runs and peak space is higher. This is RocksDB's universal
// compaction, which follows Bigtable's merging compactions (Chang et al., 2006).

import type { TableRecord } from '../manifest/edit.ts';
import { type Choice, type CompactionPolicy, type Levels, totalBytes } from './policy.ts';

/** A run is merged with newer runs if it is at most this multiple of their combined size. */
const SIZE_RATIO = 1.25;

interface TierRun {
  readonly level: number;
  readonly tables: readonly TableRecord[];
  readonly bytes: number;
}

export const tiered: CompactionPolicy = {
  name: 'tiered',

  choose(levels, { level0Tables }) {
    const runs = runsOf(levels);
    if (runs.length < 2) return undefined;
    const score = Math.floor((runs.length * 100) / level0Tables);
    if (runs.length >= level0Tables && isBloated(runs))
      return choice(levels, runs, runs, 'newer runs outweigh the oldest', score);
    if (runs.length <= level0Tables) return undefined;
    for (let from = 0; from < runs.length; from++) {
      const similar = runs.slice(from, from + countSimilar(runs, from));
      if (similar.length < 2) continue;
      return choice(levels, runs, similar, `${similar.length} runs are of like size`, score);
    }
    const newest = runs.slice(0, Math.max(2, runs.length - level0Tables + 1));
    return choice(levels, runs, newest, `there are ${runs.length} runs`, score);
  },

  runCount: (levels) => runsOf(levels).length,

  debtBytes: () => 0, // runs have no target size
};

/** Returns the sorted runs, newest first. */
function runsOf(levels: Levels): TierRun[] {
  const [level0 = [], ...deeper] = levels;
  const runs = level0.map((table) => ({ level: 0, tables: [table], bytes: table.sizeBytes }));
  const levelRuns = deeper.map((tables, i) => ({
    level: i + 1,
    tables,
    bytes: totalBytes(tables),
  }));
  return [...runs, ...levelRuns.filter(({ tables }) => tables.length > 0)];
}

function isBloated(runs: readonly TierRun[]): boolean {
  const oldest = runs.at(-1) as TierRun;
  const newer = runs.slice(0, -1).reduce((sum, { bytes }) => sum + bytes, 0);
  return newer >= oldest.bytes;
}

/** Counts the runs, starting at `from`, that are similar enough in size to merge. */
function countSimilar(runs: readonly TierRun[], from: number): number {
  let bytes = 0;
  let count = 0;
  for (const run of runs.slice(from)) {
    if (count > 0 && run.bytes > bytes * SIZE_RATIO) break;
    bytes += run.bytes;
    count++;
  }
  return count;
}

/** Builds the compaction of `chosen`, which must be adjacent in `runs`. */
function choice(
  levels: Levels,
  runs: readonly TierRun[],
  chosen: readonly TierRun[],
  reason: string,
  score: number,
): Choice {
  const next = runs[runs.indexOf(chosen.at(-1) as TierRun) + 1];
  const outputLevel = next === undefined ? levels.length - 1 : Math.max(0, next.level - 1);
  return { inputs: chosen.flatMap(({ tables }) => tables), outputLevel, reason, score };
}
