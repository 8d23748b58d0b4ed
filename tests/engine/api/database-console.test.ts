// The distributed database in the console: typical first commands and typical mistakes.

import { beforeEach, expect, test, vi } from 'vitest';
import { ClusterConsole } from '../../../engine/console/cluster-console.ts';
import { DatabaseConsole } from '../../../engine/console/database-console.ts';
import { letterOf } from '../../../src/kit/text/nodes.ts';

const HOME = 'https://example.org/ferrisdb/';
let d: DatabaseConsole;

beforeEach(() => {
  vi.spyOn(console, 'info').mockImplementation(() => {});
  vi.spyOn(console, 'table').mockImplementation(() => {});
  d = new DatabaseConsole({ storage: 4, seed: 7 }, HOME);
});

test('transfers preserve the total balance while servers crash', async () => {
  expect(d.transfer(0, 1, 30)).toBe('transferred');
  expect(d.transfer(0, 1, 80)).toBe('refused');
  for (const node of [11, 2]) {
    expect(d.crash(node)).toContain(`${node === 11 ? 'S1' : 'B'} is down`);
    expect(d.transfer(1, 2, 10)).toBe('transferred');
    expect(d.sum()).toBe('400');
  }
  expect(d.split('account/0002')).toBe('done');
  const { ranges, servers } = d.status();
  expect(ranges.map(({ from, to }) => [from, to])).toEqual([
    ['', 'account/0002'],
    ['account/0002', ''],
  ]);
  expect(servers.filter(({ state }) => state === 'down').map(({ node }) => node)).toEqual([2, 11]);
  expect(d.link()).toMatch(/^https:\/\/example\.org\/ferrisdb\/lab\/database\/#f=console-4\./);
});

test('a replica moves while transfers run', () => {
  const [{ copies = '' } = {}] = d.status().ranges;
  const [from] = copies.split(' ').map(Number) as [number];
  const to = [11, 12, 13, 14].find((node) => !copies.includes(`${node}`)) as number;
  expect(d.move('account/0001', from, to)).toBe('done');
  while (d.status().ranges[0]?.copies.includes('(')) {
    d.transfer(0, 1, 1);
    d.transfer(1, 0, 1);
  }
  expect(d.status().ranges[0]?.copies.split(' ').map(Number)).toContain(to);
  expect(d.status().ranges[0]?.copies).not.toContain(`${from}`);
  expect(d.sum()).toBe('400');
});

test('custom transactions work as on a local database', async () => {
  await d.transact(async (tx) => tx.put('crab', `${await tx.get('account/0000')}`));
  expect(await d.db.get('crab')).toContain('100');
});

test('the names in the figures and node IDs produce the same run', () => {
  const linksWith = (server: (node: number) => number | string): string[] => {
    const database = new DatabaseConsole({ storage: 4, seed: 7 }, HOME);
    const raft = new ClusterConsole({ nodes: 5, seed: 7 }, HOME);
    database.move('account/0001', server(11), server(14));
    database.drain(server(12));
    return [[database, 12] as const, [raft, 5] as const].map(([one, last]) => {
      for (const node of [1, last])
        for (const verb of ['pause', 'resume', 'crash', 'restart'] as const)
          one[verb](server(node));
      one.partition([server(1)], [server(2), server(last)]);
      one.act({ do: 'sever', from: server(2), to: server(last) } as never);
      return one.link();
    });
  };
  const byId = linksWith((node) => node);
  expect(linksWith(letterOf)).toEqual(byId);
  expect(linksWith((node) => letterOf(node).toLowerCase())).toEqual(byId);
});

test('a link that would be too long is refused', () => {
  for (let i = 0; i < 700; i++) {
    d.act({ do: 'pause', node: 11 });
    d.act({ do: 'resume', node: 11 });
  }
  expect(() => d.link()).toThrow('501 actions is too long for a link');
});

test('a link holds a long run, but not one that its page would refuse', {
  tags: 'extended',
}, () => {
  d.run(60_000);
  expect(d.link()).toContain('#f=console-4.');
  expect(d.events(1e6).length, 'old events are dropped').toBeLessThan(40_000);
  d.act({ do: 'run', ticks: 240_000_000 });
  expect(() => d.link()).toThrow(expect.objectContaining({ code: 'FERRIS_TOO_LARGE' }));
});

test('it has the controls of the Raft cluster', () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  const watched = new DatabaseConsole({ storage: 4, seed: 7, watch: true }, HOME);
  expect([watched.hash, watched.nowMs]).toEqual([d.hash, d.nowMs]);
  log.mockClear();
  expect(watched.step()).toBe(log.mock.calls.join('\n'));
  expect(watched.hash).not.toBe(d.hash);
  expect(watched.nowMs).toBeGreaterThan(d.nowMs);
  expect(d.events('transaction.end')).toMatchObject([{ node: 100 }]);
});

test('/system reports the range map, members and health, and the run can still be shared', async () => {
  d.crash(13);
  d.run(4000);
  const rows = await d.system();
  const at = (key: string) => rows.find((row) => row.key === key)?.value;
  expect([at('/system/ranges/0/start'), at('/system/ranges/0/end')]).toEqual(['""', null]);
  const states = [0, 1, 2, 3].map((i) => [
    at(`/system/servers/${i}/node`),
    at(`/system/servers/${i}/state`),
  ]);
  expect(Object.fromEntries(states)).toEqual({
    11: 'serves',
    12: 'serves',
    13: 'silent',
    14: 'serves',
  });
  expect(d.link()).toContain('#f=console-4.');
  for (const node of [1, 2]) d.crash(node);
  await expect(d.system()).rejects.toMatchObject({ code: 'FERRIS_NO_QUORUM' });
});

test.each([
  ['transfer(0, 9, 1)', () => d.transfer(0, 9, 1), 'two accounts, 0 to 3'],
  ['transfer()', () => d.transfer(...([] as unknown as [number, number, number])), 'transfer(0, 1'],
  ['crash(99)', () => d.crash(99), 'or by node ID 1, 2, 3, 11'],
  ["crash('S9')", () => d.crash('S9'), 'the servers are "A", "B", "C", "S1"'],
  ['a server twice', () => d.partition(['A'], [1]), 'listed twice'],
  ["move('a')", () => d.move('a', undefined as never, 1), 'there is no server undefined'],
  ['split(2)', () => d.split(2 as never), 'a key must be a string'],
  ['a command', () => d.act({ do: 'command', node: 100, command: {} }), 'd.put('],
  ['20 servers', () => new DatabaseConsole({ storage: 20 }, HOME), 'from 3 to 8'],
])('%s is rejected with an explanation', (_what, type, message) => {
  expect(type).toThrow(message);
});
