// The counter operators are written only if the roster shows that every server has them.

import { expect, test } from 'vitest';
import { OlderServers } from '../../../engine/api/cluster/older-servers.ts';
import { isNews, type Members } from '../../../engine/distributed/identity/roster.ts';
import { utf8 } from '../../../engine/index.ts';
import { Batch } from '../../../engine/lsm/batch.ts';
import type { StoredOperator } from '../../../engine/lsm/operators.ts';

const CURRENT = { incarnation: 1, hasCounters: true };
const OLDER = { incarnation: 1 };
const merge = (operator: StoredOperator) =>
  new Batch().merge(utf8('n'), operator, new Uint8Array(8)).bytes;

test('a server that has left does not count', () => {
  const members: Members = { 1: CURRENT, 2: { ...OLDER, hasLeft: true } };
  expect(new OlderServers(() => ({ version: 1, members })).mayExist).toBe(false);
});

test('a client waits for the first roster of a new cluster', async () => {
  let members: Members | undefined;
  const servers = new OlderServers(() => members && { version: 1, members });
  const writes = merge('min64');
  await servers.adapt(writes, async () => setImmediate(() => (members = { 1: CURRENT })));
  expect(writes).toEqual(merge('min64'));
});

test('an older server gets add unchecked, and prevents min', { tags: 'extended' }, async () => {
  const servers = new OlderServers(() => ({ version: 1, members: { 1: CURRENT, 2: OLDER } }));
  const writes = merge('add64');
  await servers.adapt(writes, async () => {});
  expect(writes).toEqual(merge('add'));
  await expect(servers.adapt(merge('min64'), async () => {})).rejects.toThrow('for node 2;');
  await servers.adapt(merge('min'), async () => {});
});

test('a leader records the operators of a server that an older leader has listed', () => {
  expect(isNews({ 1: OLDER }, 1, CURRENT)).toBe(true);
  expect(isNews({ 1: CURRENT }, 1, CURRENT)).toBe(false);
  expect(isNews({ 1: { incarnation: 2 } }, 1, CURRENT)).toBe(false);
});
