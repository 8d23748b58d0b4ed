// Compares metrics with the events of the same run.

import { beforeEach, expect, test, vi } from 'vitest';
import { Random } from '../../../engine/base/random.ts';
import { DatabaseConsole } from '../../../engine/console/database-console.ts';
import type { AdminCall } from '../../../engine/distributed/client/admin.ts';
import { TICKS_PER_MS, type WorldEvent } from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import {
  databaseMetrics,
  databaseNodes,
  databaseWorld,
  FIRST_STORAGE,
} from '../../../engine/sim/database/database-world.ts';
import type { ProgramCall } from '../../../engine/sim/workload/programs.ts';
import type { World } from '../../../engine/sim/world.ts';

const SETUP = {
  storage: 4,
  clients: 2,
  coordinator: { balances: false },
  server: { store: { memtableBytes: 1 << 11 } }, // sizes are those of tables
};
const NODES = databaseNodes(SETUP);
let world: World;
let events: { readonly node: number; readonly event: WorldEvent }[];

const count = (is: (event: WorldEvent, node: number) => boolean) =>
  events.filter(({ event, node }) => is(event, node)).length;
const ended = (outcome: string) =>
  count((event) => event.type === 'transaction.end' && event.outcome === outcome);
const ask = (command: ProgramCall | AdminCall, client = 0) =>
  world.act({ do: 'command', node: FIRST_CLIENT + client, command });
const run = (ms: number) => world.run(ms * TICKS_PER_MS);
const look = () => databaseMetrics(world);
const sum = <T extends object>(all: Readonly<Record<number, T>>, name: keyof T) =>
  Object.values(all).reduce((total, one) => total + Number(one[name]), 0);

beforeEach(() => {
  events = [];
  let node = 0;
  world = databaseWorld({
    seed: 11,
    ...SETUP,
    stamp: (speaker) => {
      node = speaker;
    },
    trace: (event) => events.push({ node, event }),
  });
  run(500);
  ask({ run: 'open', accounts: 4, amount: 100 });
  run(100);
});

test('transactions and reads are counted by the server that handles them', {
  tags: 'extended',
}, () => {
  for (let i = 0; i < 60; i++) {
    ask({ run: 'transfer', from: i % 4, to: (i + 1) % 4, amount: 5 }, i % 2);
    run(2);
  }
  run(500);
  const { coordinator, client, storage } = look();
  expect(ended('conflict')).toBeGreaterThan(3);
  const committed = ended('committed');
  expect(sum(coordinator, 'transactionsCommitted')).toBe(committed);
  expect(sum(coordinator, 'transactionsConflicted')).toBe(ended('conflict'));
  const clients = Object.fromEntries(NODES.clients.map((node) => [node, client[node]!]));
  expect(sum(clients, 'transactionsCommitted')).toBe(committed);
  expect(sum(clients, 'transactionsConflicted')).toBe(ended('conflict'));
  for (const node of NODES.storage) {
    const reads = count((event, speaker) => event.type === 'storage.read' && speaker === node);
    expect(storage[node]!.readsAnswered).toBe(reads);
  }
  expect(sum(storage, 'readsAnswered')).toBeGreaterThan(60);
});

test('elections are counted, and only the leader reports controller metrics', () => {
  const before = look();
  expect(sum(before.coordinator, 'electionsWon')).toBe(
    count((event) => event.type === 'raft.role' && event.role === 'leader'),
  );
  const [leader] = Object.keys(before.controller).map(Number);
  expect(before.coordinator[leader!]).toMatchObject({ role: 'leader', electionsWon: 1 });
  world.act({ do: 'crash', node: leader! });
  run(1000);
  const after = look();
  expect(after.coordinator[leader!]).toBeUndefined();
  const [next] = Object.keys(after.controller).map(Number);
  expect(after.coordinator[next!]!.term).toBeGreaterThan(before.coordinator[leader!]!.term);
  expect(after.coordinator[next!]!.electionsWon).toBe(1);
});

test('a paused server shows lag, and the log is retained for it', () => {
  const slow = NODES.storage.find((node) => look().storage[node]!.copies > 0)!;
  const controller = () => Object.values(look().controller)[0]!;
  const coordinator = () => Object.values(look().coordinator).find((one) => one.role === 'leader')!;
  run(1000);
  expect([controller().versionsBehindMax, coordinator().tailBytes]).toEqual([0, 0]);
  world.act({ do: 'pause', node: slow });
  const put = (name: string) => {
    for (let i = 0; i < 20; i++) {
      ask({ run: 'put', key: `${name}${i}`, value: new Random(i).bytes(60).toHex() });
      run(10);
    }
  };
  put('a');
  const newest = coordinator().version;
  expect(controller().versionsBehindMax).toBeGreaterThanOrEqual(20);
  expect(controller().versionsBehindMax).toBeLessThanOrEqual(
    newest - look().storage[slow]!.version,
  );
  expect(coordinator().tailBytes).toBeGreaterThan(2000);
  world.act({ do: 'resume', node: slow });
  run(2000);
  expect([controller().versionsBehindMax, coordinator().tailBytes]).toEqual([0, 0]);
  put('b'); // what was written before is in a table by now
  run(2000);
  expect(look().storage[slow]!.storedBytes).toBeGreaterThan(2000);
});

test('a replica that is being built appears in the metrics', () => {
  const empty = NODES.storage.find((node) => look().storage[node]!.copies === 0)!;
  const from = NODES.storage.find((node) => node !== empty)!;
  const underWay = () => {
    const { controller, storage } = look();
    return [Object.values(controller)[0]!.copiesUnderWay, storage[empty]!.copiesUnderWay];
  };
  expect(underWay()).toEqual([0, 0]);
  ask({ admin: 'move', key: 'account/0001', from, to: empty });
  const seen = new Set<string>();
  for (let i = 0; i < 300; i++) {
    run(1);
    seen.add(underWay().join());
  }
  expect([...seen]).toContain('1,1');
  expect(underWay()).toEqual([0, 0]);
  expect([look().storage[empty]!.copies, look().storage[from]!.copies]).toEqual([1, 1]);
});

test('/system reports the same metrics and omits a server that is down', async () => {
  vi.spyOn(console, 'table').mockReturnValue();
  const d = new DatabaseConsole({ storage: 3, seed: 7 }, 'https://example.org/');
  for (let i = 0; i < 5; i++) d.transfer(0, 1, 1);
  const before = d.metrics();
  const rows = Object.fromEntries((await d.system()).map(({ key, value }) => [key, value]));
  const keys = (node: number) => `/system/metrics/storage/${node}/readsAnswered`;
  for (const node of [11, 12, 13])
    expect(rows[keys(node)]).toBe(before.storage[node]!.readsAnswered);
  const committed = [1, 2, 3].map(
    (node) => rows[`/system/metrics/coordinator/${node}/transactionsCommitted`],
  );
  expect(committed.sort()).toEqual([0, 0, 6]); // and the accounts were opened
  expect(rows['/system/metrics/client/100/transactionsCommitted']).toBe(6);
  d.crash(FIRST_STORAGE);
  const after = Object.fromEntries((await d.system()).map(({ key, value }) => [key, value]));
  expect([after[keys(11)], d.metrics().storage[11]]).toEqual([undefined, undefined]);
  expect(after[keys(12)]).toBeTypeOf('number');
  expect(d.link()).toContain('#f=console-3.');
});
