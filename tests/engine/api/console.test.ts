// Typical console input and its result or error message: one table for `ferrisdb` and one for a
// cluster. The next call must succeed after each error.

import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { ClusterConsole } from '../../../engine/console/cluster-console.ts';
import type { Transaction } from '../../../engine/index.ts';
import { FerrisConsole, isFerrisError } from '../../../engine/index.ts';
import { decodeLink } from '../../../src/kit/play/link.ts';
import { clusterOfSize } from '../../../src/labs/world/scenario.ts';

/** A value, or the sentence of a refusal. */
type Answer = unknown;
const refused = (sentence: string) => ({ refused: sentence });

const said: string[] = [];
beforeAll(() => {
  for (const verb of ['info', 'warn'] as const)
    vi.spyOn(console, verb).mockImplementation((text: string) => void said.push(text));
  vi.spyOn(console, 'table').mockReturnValue(undefined);
});
afterAll(() => void vi.restoreAllMocks());
beforeEach(() => void said.splice(0));

async function answerTo(call: () => unknown): Promise<Answer> {
  try {
    return await call();
  } catch (error) {
    if (!isFerrisError(error)) throw error;
    return refused(error.message.replace(`${error.code}: `, ''));
  }
}

// ---------------------------------------------------------------------------------------- ferrisdb

type Loose = Record<string, (...given: unknown[]) => Promise<never>>;
const ferrisdb = new FerrisConsole();
afterEach(() => ferrisdb.close());

const isNoText = (what: string, kind: string) =>
  refused(`a ${what} must be a Uint8Array or a string, not ${kind}`);
const isTextNoNumber = refused(
  'this key holds the text "5", not a number; delete it first or use another key',
);

const TYPED: [typed: string, call: (f: Loose) => unknown, answer: Answer, told?: string][] = [
  ["open('other')", async (f) => (await f['open']!('other'))['name'], 'other'],
  [
    "open('memory')",
    (f) => f['open']!('memory'),
    refused(expect.stringContaining("type ferrisdb.open({ files: 'memory' })")),
  ],
  ['open(null)', async (f) => (await f['open']!(null))['name'], 'console'],
  [
    'open({ simulate: true })',
    async (f) => (await f['open']!({ simulate: true }))['kind'],
    'faulty',
  ],
  [
    'open({ name: 5 })',
    (f) => f['open']!({ name: 5 }),
    refused("a database's name must be a non-empty string"),
  ],
  [
    "open({ sync: 'yes' })",
    (f) => f['open']!({ sync: 'yes' }),
    refused('sync must be one of none, normal, full, not yes'),
  ],
  [
    "open({ db: 'other' })",
    (f) => f['open']!({ db: 'other' }),
    refused(
      expect.stringContaining('no option "db"; its options are name, simulate, watch, files'),
    ),
  ],
  [
    'open({ simulate: { sede: 7 } })',
    (f) => f['open']!({ simulate: { sede: 7 } }),
    refused('simulate has no option "sede"; its options are seed'),
  ],
  ["put('x', 1)", (f) => f['put']!('x', 1), isNoText('value', 'number')],
  ["put('x')", (f) => f['put']!('x'), isNoText('value', 'undefined')],
  ['put()', (f) => f['put']!(), isNoText('key', 'undefined')],
  ["put('x', { a: 1 })", (f) => f['put']!('x', { a: 1 }), isNoText('value', 'object')],
  [
    "put('x', ferrisdb.get('n'))",
    (f) => f['put']!('x', f['get']!('n')),
    isNoText('value', 'a promise: await it first'),
  ],
  ['get()', (f) => f['get']!(), isNoText('key', 'undefined')],
  ['get(5)', (f) => f['get']!(5), isNoText('key', 'number')],
  [
    'batch()',
    (f) => f['batch']!(),
    refused("a batch must be an array like [{ type: 'delete', key }], not undefined"),
  ],
  ["scan('n')", (f) => f['scan']!('n'), [['n', '5']]],
  ["add('n', 1), where n is the text 5", (f) => f['add']!('n', 1), isTextNoNumber],
  ["merge('n', 'max', 1), the same", (f) => f['merge']!('n', 'max', 1), isTextNoNumber],
  ["add('visits', '2')", (f) => f['add']!('visits', '2'), 2n],
  [
    "get('visits'), a number",
    async (f) => [await f['add']!('visits', 2), await f['get']!('visits')],
    [2n, '\x02\0\0\0\0\0\0\0'],
    'This value is not text: 2 (counter).',
  ],
  [
    "getNumber('visits')",
    async (f) => [await f['add']!('visits'), await f['getNumber']!('visits')],
    [1n, 1n],
  ],
  [
    "transact(async (tx) => tx.put('n', await tx.get('n') + '!'))",
    async (f) => {
      const add = async (tx: Transaction<'utf8'>) => tx.put('n', `${await tx.get('n')}!`);
      return [await f['transact']!(add), await f['get']!('n')];
    },
    [undefined, '5!'],
  ],
  [
    'transact()',
    (f) => f['transact']!(),
    refused('transact needs a function, such as async (tx) => …'),
  ],
  ['cluster(3)', async (f) => ((await f['cluster']!(3)) as ClusterConsole).status().length, 3],
  [
    'cluster(null)',
    async (f) => ((await f['cluster']!(null)) as ClusterConsole).status().length,
    5,
  ],
  [
    "cluster({ nodes: '3' })",
    (f) => f['cluster']!({ nodes: '3' }),
    refused('nodes must be an integer from 1 to 7, not "3"'),
  ],
  [
    'cluster({ servers: 3 })',
    (f) => f['cluster']!({ servers: 3 }),
    refused('cluster has no option "servers"; its options are nodes, seed, watch'),
  ],
];

test.each(TYPED)('ferrisdb.%s', async (_typed, call, answer, told) => {
  await ferrisdb.open({ simulate: { seed: 1 } });
  await ferrisdb.put('n', '5');
  const got = await answerTo(() => call(ferrisdb as unknown as Loose));
  expect(got).toEqual(answer);
  if (told) expect(said.join('\n')).toContain(told);
  expect(await ferrisdb.put('next', 'call')).toMatch(/^(durable|in memory only)$/);
  // A rejected call leaves the current database open.
  if (typeof answer === 'object' && answer && 'refused' in answer)
    expect(await ferrisdb.get('n')).toBe('5');
});

// --------------------------------------------------------------------------------------- a cluster

const HOME = 'https://example.org/ferrisdb/';
type LooseCluster = Record<string, (...given: unknown[]) => unknown>;

const isNoKey = (kind: string) => refused(`a key must be a string, as in get("crab"), not ${kind}`);
const isNoValue = (kind: string) =>
  refused(`a value must be a string, as in put("crab", "orange"), not ${kind}`);
const none = (shown: string) =>
  refused(
    `there is no server ${shown}; the servers are "A", "B", "C", "D", "E", or by node ID 1, 2, 3, 4, 5`,
  );
const noAction = refused(
  "act takes an action such as { do: 'clock', node: 'A', ratePpm: 50000 }; see engine/sim/actions.ts for the full list",
);

const TYPED_AT_CLUSTER: [typed: string, call: (c: LooseCluster) => unknown, answer: Answer][] = [
  ["put('x', 1)", (c) => c['put']!('x', 1), isNoValue('number')],
  ["put('x')", (c) => c['put']!('x'), isNoValue('undefined')],
  ["put(1, 'x')", (c) => c['put']!(1, 'x'), isNoKey('number')],
  ['get()', (c) => c['get']!(), isNoKey('undefined')],
  ['get(null)', (c) => c['get']!(null), isNoKey('null')],
  ['crash()', (c) => c['crash']!(), none('undefined')],
  ["crash('S1')", (c) => c['crash']!('S1'), none('"S1"')],
  ["crash('1')", (c) => c['crash']!('1'), none('"1"')],
  [
    'crash(0)',
    (c) => c['crash']!(0),
    refused('there is no server 0, which means no leader; advance time with run(1000)'),
  ],
  [
    "crash(1, 'all')",
    (c) => c['crash']!(1, 'all'),
    refused('survive must be one of chance, nothing, everything, torn, not "all"'),
  ],
  [
    "run('soon')",
    (c) => c['run']!('soon'),
    refused('run takes milliseconds, from 0 to 60000, not "soon"'),
  ],
  [
    'run(null)',
    (c) => c['run']!(null),
    refused('run takes milliseconds, from 0 to 60000, not null'),
  ],
  [
    'partition([1], [1, 2])',
    (c) => c['partition']!([1], [1, 2]),
    refused('server A is listed twice; a server can be in only one group'),
  ],
  [
    'partition(1, 2)',
    (c) => c['partition']!(1, 2),
    refused('partition takes groups of servers: partition(["A"], ["B", "C"])'),
  ],
  ["act({ do: 'nonsense' })", (c) => c['act']!({ do: 'nonsense' }), noAction],
  ['act()', (c) => c['act']!(), noAction],
  [
    "act({ do: 'crash', node: 9 })",
    (c) => c['act']!({ do: 'crash', node: 9 }),
    refused('there is no node 9; the nodes are 1, 2, 3, 4, 5, 100'),
  ],
  [
    "act({ do: 'command', node: 100, command: { call: 'put', key: 'x', value: 1 } })",
    (c) => c['act']!({ do: 'command', node: 100, command: { call: 'put', key: 'x', value: 1 } }),
    refused('put needs a key and a value, both strings; see engine/teaching/raft-kv/calls.ts'),
  ],
  [
    'events({})',
    (c) => c['events']!({}),
    refused('a type must be a string, as in events("raft.vote"), not object'),
  ],
  ["events('nonsense')", (c) => c['events']!('nonsense'), []],
];

test.each(TYPED_AT_CLUSTER)('cluster.%s', async (_typed, call, answer) => {
  const cluster = new ClusterConsole({ seed: 7 }, HOME);
  cluster.run(1000);
  const before = cluster.nowMs;
  expect(await answerTo(() => call(cluster as unknown as LooseCluster))).toEqual(answer);
  expect(cluster.nowMs, 'no time goes by').toBe(before);
  expect(cluster.put('next', 'call')).toBe('ok');
});

test('partition with a single group isolates it from all other servers', () => {
  const cluster = new ClusterConsole({ seed: 7 }, HOME);
  cluster.run(1000);
  const first = cluster.leader();
  cluster.partition([first]);
  cluster.run(2000);
  expect([0, first]).not.toContain(cluster.leader());
});

// -------------------------------------------------------------------------------------------- links

/** Returns the result of opening a link on its page. */
function opened(link: string): string {
  const result = decodeLink(new URL(link).hash, clusterOfSize(5));
  return result.ok ? 'opened' : result.refusal.message;
}

test('the page can open a share link after any sequence of actions', () => {
  const cluster = new ClusterConsole({ seed: 6 }, HOME);
  cluster.run(500);
  cluster.step();
  cluster.put('crème brûlée', '"5 €", {warm}');
  cluster.put('', '');
  cluster.act({ do: 'crash', node: 100 });
  expect(() => cluster.get('a')).toThrow("restart it with act({ do: 'restart', node: 'k' })");
  cluster.act({ do: 'restart', node: 100 });
  expect(cluster.get('a')).toBe(undefined);
  cluster.partition([1]);
  cluster.act({ do: 'run', ticks: 5000 });
  cluster.run('5' as never);
  expect(opened(cluster.link())).toBe('opened');
});

test.each([
  ['more events than a page shows', (c: ClusterConsole) => c.run(60_000), 'events is too long'],
  [
    'a long wait',
    (c: ClusterConsole) => c.act({ do: 'run', ticks: 60_000_001 }),
    'runs of up to 60000 ms',
  ],
  [
    'a long value',
    (c: ClusterConsole) => c.put('a', 'x'.repeat(33)),
    'up to 32 printable characters',
  ],
  [
    'a key with a line break',
    (c: ClusterConsole) => c.put('a\nb', 'x'),
    'up to 32 printable characters',
  ],
])('%s: no link is created, and the error says why', (_name, act, why) => {
  const cluster = new ClusterConsole({ nodes: 5, seed: 6 }, HOME);
  for (let i = 0; i < 3; i++) act(cluster);
  expect(() => cluster.link()).toThrow(why);
  expect(() => cluster.link()).toThrow(expect.objectContaining({ code: 'FERRIS_TOO_LARGE' }));
});
