// Makes Vitest's `--shard` balance durations. By default it balances the number of files, and the
// longest shard takes over twice as long.

import { BaseSequencer, type TestSpecification } from 'vitest/node';
import seconds from './long-seconds.json' with { type: 'json' };
import { tierOf } from './tiers.ts';

declare module 'vitest' {
  interface ProvidedContext {
    shard: { index: number; count: number } | undefined;
  }
}

/** These files belong to every shard, and divide their cases with `inShard`. */
export const DIVIDED = [
  'tests/cli/cluster/damaged-files-on-log-servers.long.test.ts',
  'tests/cli/cluster/damaged-files.long.test.ts',
  'tests/engine/api/stress/mutants.long.test.ts',
  'tests/engine/lsm/model/mutants.long.test.ts',
  'tests/engine/sim/swarm/mutants.long.test.ts',
  'tests/engine/sim/swarm/swarm.long.test.ts',
];

/** These files take longer than a shard may, so they belong to none. */
export const UNSHARDED = [
  'tests/site/chapters/recorded.long.test.ts',
  'tests/site/chapters/trial-mutants.long.test.ts',
];

/** The first shard also has the specs of the second build (spec-shards.ts). */
const SECOND_BUILD_SECONDS = 120;

const secondsOf = (path: string): number =>
  (seconds as Record<string, number>)[path] ?? (tierOf(path) === 'default' ? 2 : 10);

/** Returns the files of a shard. Each file, longest first, joins the shortest shard so far. */
export function shardOf(paths: readonly string[], index: number, count: number): string[] {
  const totals = new Array<number>(count).fill(0).with(0, SECOND_BUILD_SECONDS);
  const longestFirst = paths.toSorted().sort((a, b) => secondsOf(b) - secondsOf(a));
  return longestFirst.filter((path) => {
    if (DIVIDED.includes(path) || UNSHARDED.includes(path)) return DIVIDED.includes(path);
    const shortest = totals.indexOf(Math.min(...totals));
    totals[shortest]! += secondsOf(path);
    return shortest === index - 1;
  });
}

export class DurationSequencer extends BaseSequencer {
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { root, shard } = this.ctx.config;
    this.ctx.provide('shard', shard);
    const pathOf = ({ moduleId }: TestSpecification): string => moduleId.slice(root.length + 1);
    const paths = shardOf(files.map(pathOf), shard!.index, shard!.count);
    return files.filter((file) => paths.includes(pathOf(file)));
  }
}
