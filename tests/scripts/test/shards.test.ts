// The shards and the rotation leave out no test.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import seconds from '../../../scripts/test/long-seconds.json' with { type: 'json' };
import { NEVER_ROTATED, rotation } from '../../../scripts/test/rotation.ts';
import { filesOf, TEST_FILES } from '../../../scripts/test/select.ts';
import { DIVIDED, shardOf, UNSHARDED } from '../../../scripts/test/shards.ts';
import { inShard } from '../../support/shard.ts';

const upTo = (length: number) => Array.from({ length }, (_, index) => index + 1);

test('commits choose every shard', () => {
  const shards = upTo(39).flatMap((n) =>
    rotation(n.toString(16)).flatMap((one) => one.shard ?? []),
  );
  expect(new Set(shards).size).toBe(13 + 39);
});

test('a file is in one shard, unless it is listed as in all or in none', () => {
  const all = upTo(5).flatMap((index) => shardOf(TEST_FILES, index, 5));
  const copiesOf = (path: string) => (DIVIDED.includes(path) ? 5 : +!UNSHARDED.includes(path));
  expect(all.sort()).toEqual(TEST_FILES.flatMap((path) => Array(copiesOf(path)).fill(path)));
});

test.for([1, 5, 13, 50])('each of %i cases is in a shard, and no shard is empty', (length) => {
  const shards = upTo(13).map((index) => inShard(upTo(length), { index, count: 13 }));
  expect(shards).not.toContainEqual([]);
  expect(shards.flat()).toHaveLength(Math.max(length, 13));
  expect(new Set(shards.flat())).toEqual(new Set(upTo(length)));
});

test('a file that divides its cases is listed, so that none of them is lost', () => {
  const divides = (path: string) => /support\/shard\.ts/.test(readFileSync(path, 'utf8'));
  const callers = TEST_FILES.filter((path) => !path.startsWith('tests/scripts/') && divides(path));
  expect(DIVIDED).toEqual(expect.arrayContaining(callers));
});

test('every listed path has tests', () => {
  const paths = [...Object.keys(seconds), ...DIVIDED, ...UNSHARDED, ...NEVER_ROTATED];
  const isEmpty = (path: string) => filesOf({ tier: 'long', prefixes: [path] }).length === 0;
  expect(paths.filter(isEmpty)).toEqual([]);
});
