// Divides the cases of a long file among the shards (`DIVIDED` in scripts/test/shards.ts).

import { inject } from 'vitest';

/**
 * Returns the cases that belong to the shard, or all of them if the run has none. A list with fewer
 * cases than shards is repeated, because Vitest fails a file that has no tests.
 */
export function inShard<T>(cases: readonly T[], shard = inject('shard')): T[] {
  if (!shard) return [...cases];
  const period = Math.min(cases.length, shard.count);
  return cases.filter((_, index) => index % period === (shard.index - 1) % period);
}
