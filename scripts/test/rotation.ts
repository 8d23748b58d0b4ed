// The tests of `.ci/run`, which rotates through the later tiers (docs/decisions/0025).

import { spawnSync } from 'node:child_process';
import type { Selection } from './select.ts';

const EXTENDED_SHARDS = 13;
const LONG_SHARDS = 39;

/**
 * The extended tests under these paths never rotate: released data, recorded results, every page
 * and figure, and the checks that an ordinary edit can break.
 */
export const NEVER_ROTATED = [
  'tests/cli/round-trip.test.ts',
  'tests/cli/server-directory.test.ts',
  'tests/compatibility/',
  'tests/conventions/',
  'tests/engine/api/tabs/process.test.ts',
  'tests/engine/distributed/hashes.',
  'tests/scripts/test/chapters.test.ts',
  'tests/site/chapters/memory/typescript.extended.test.ts',
  'tests/site/chapters/phrases.test.ts',
  'tests/site/chapters/recorded.extended.test.ts',
  'tests/site/chapters/step-code.extended.test.ts',
  'tests/site/pages/pages.spec.ts',
  'tests/site/workshop/workshop.extended.spec.ts',
];

/** A copy without git runs the first shards. */
function head(): string {
  return spawnSync('git', ['rev-parse', 'HEAD'], { encoding: 'utf8' }).stdout || '0';
}

export function rotation(commit = head()): Selection[] {
  const number = Number.parseInt(commit.slice(0, 8), 16);
  const shardOf = (count: number): string => `${(number % count) + 1}/${count}`;
  return [
    { tier: 'default' },
    { tier: 'extended', prefixes: NEVER_ROTATED },
    { tier: 'extended', shard: shardOf(EXTENDED_SHARDS) },
    { tier: 'long', shard: shardOf(LONG_SHARDS) },
  ];
}
