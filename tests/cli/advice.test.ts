// The fault tolerance and the advice that the client derives from a leader's view.

import { expect, onTestFinished, test, vi } from 'vitest';
import { Advice } from '../../cli/advice.ts';
import { formatStatus } from '../../cli/status.ts';
import type { ClusterClient } from '../../engine/api/cluster/cluster-client.ts';
import { clusterStatus } from '../../engine/api/cluster/cluster-status.ts';
import type { DatabaseStatus } from '../../engine/distributed/client/status.ts';
import type { ClusterStatus } from '../../package/node.ts';

interface Layout {
  /** The nodes at the addresses db1, db2 and so on, in addition to those of three founders. */
  readonly joined?: Readonly<Record<number, readonly number[]>>;
  readonly voters?: readonly number[];
  /** The storage nodes that hold each range. */
  readonly ranges?: readonly (readonly number[])[];
  readonly copying?: number;
  readonly down?: readonly number[];
  readonly draining?: readonly number[];
  readonly removed?: readonly number[];
  readonly stalled?: number;
  readonly damaged?: number;
}

const TWO_MORE = { 4: [24, 104], 5: [25, 105] };
const FIVE_VOTERS = { joined: TWO_MORE, voters: [1, 2, 3, 24, 25] };

/** Returns the status that a client derives from such a cluster. */
function statusOf(layout: Layout): Promise<ClusterStatus> {
  const { voters = [1, 2, 3], ranges = [[11, 12, 13]], down = [], draining = [] } = layout;
  const book = new Map([1, 2, 3, 11, 12, 13].map((node) => [node, `db${node % 10}:4501`]));
  for (const [host, nodes] of Object.entries(layout.joined ?? {}))
    for (const node of nodes) book.set(node, `db${host}:4501`);
  const storage = [...book.keys()].filter((node) => node > 100 || (node > 10 && node < 20));
  const healthOf = (node: number) => (down.includes(node) ? 'unreachable' : 'healthy');
  const view = {
    leader: 3,
    tailBytes: 0,
    replicationFactor: 3,
    coordinators: voters.map((node) => ({ node, role: 'follower', health: healthOf(node) })),
    ranges: ranges.map((nodes) => ({
      copies: nodes.map((server) => ({ server, serves: server !== layout.copying })),
    })),
    servers: storage
      .filter((node) => !layout.removed?.includes(node))
      .map((node) => ({
        server: node,
        node,
        bytes: 0,
        state: down.includes(node) ? 'silent' : 'serves',
        health: node === layout.stalled ? 'stalled' : healthOf(node),
        isDraining: draining.includes(node),
        replicas: ranges.filter((nodes) => nodes.includes(node)).length,
      })),
    metrics: { storage: { [layout.damaged ?? 0]: { damaged: 1 } } },
  } as unknown as DatabaseStatus;
  const request = async ({ node }: { node?: number }) => (node ? !down.includes(node) : view);
  const client = { request, knownNodes: () => [...book.keys()] } as ClusterClient;
  return clusterStatus(client, (node) => book.get(node), undefined);
}

async function adviceOn(layout: Layout, secretFile?: string): Promise<Advice> {
  return new Advice(await statusOf(layout), secretFile);
}

test.each<[string, Layout, voters: number, replicas: number]>([
  ['three servers', {}, 1, 2],
  ['one of three is down', { down: [1, 11] }, 0, 1],
  ['non-voters add nothing', { joined: TWO_MORE }, 1, 2],
  ['four voters', { joined: TWO_MORE, voters: [1, 2, 3, 24] }, 1, 2],
  ['five voters', FIVE_VOTERS, 2, 2],
  ['the weakest range', { ...FIVE_VOTERS, ranges: [[11, 12, 13], [104]] }, 2, 0],
  ['an incomplete replica', { ...FIVE_VOTERS, copying: 13 }, 2, 1],
  ['a damaged replica', { ...FIVE_VOTERS, damaged: 13 }, 2, 1],
  ['a stalled disk affects both nodes of its server', { stalled: 12 }, 0, 1],
  ['no range map yet', { ranges: [] }, 1, 0],
])('fault tolerance: %s', async (_, layout, voters, replicas) => {
  const servers = Math.min(voters, replicas);
  expect((await statusOf(layout)).faultTolerance).toEqual({ servers, voters, replicas });
});

test('status shows shared servers, non-voters and a copy, and suggests all five voters', async () => {
  const text = formatStatus(await statusOf({ joined: TWO_MORE, copying: 13 }));
  expect(text).toMatch(/^Servers: +5 \(nodes 1\+11, 2\+12, 3\+13, 24\+104, 25\+105\)$/m);
  expect(text).toMatch(/^Fault tolerance: +1 server failure /m);
  expect(text).toMatch(/^25 +db5:4501 +coordinator \(non-voter\) +healthy/m);
  expect(text).toMatch(/^13 +db3:4501 +storage +copying/m);
  expect(text).toContain('run: ferrisdb --cluster db1:4501 coordinate 1,2,3,24,25\n');
});

test('a new server at the address of a lost one is told apart from it', async () => {
  const reused = { joined: { 1: [24, 104] }, down: [1, 11] };
  const { processes } = await statusOf(reused);
  expect(processes.map(({ nodes }) => nodes.join('+'))).toEqual(['1+11', '24+104', '2+12', '3+13']);
  const replaced = await statusOf({ ...reused, voters: [2, 3, 24], removed: [11] });
  expect(replaced.nonVoters).toEqual([]);
});

test('a healthy cluster needs no advice', async () => {
  for (const layout of [{}, FIVE_VOTERS, { joined: { 4: [24, 104] } }])
    expect((await adviceOn(layout)).notes()).toEqual([]);
});

test('draining a voter names the command that replaces it, on a server that stays', async () => {
  const advice = await adviceOn({ joined: TWO_MORE }, 'secret');
  expect(advice.beforeDrain(11)).toEqual([
    'the server of storage node 11 also runs voter 1, and stopping it reduces the fault tolerance from 1 to 0; to replace the voter, run: ferrisdb --cluster db2:4501 --secret secret coordinate 2,3,24',
  ]);
  expect(advice.beforeDrain(104)).toEqual([]);
  expect(advice.beforeDrain(999)).toEqual([]);
  const second = await adviceOn({ joined: TWO_MORE, draining: [11] });
  expect(second.beforeDrain(12).join()).toMatch(/--cluster db3:4501 coordinate 3,24,25$/);
});

test('without a successor, the advice is to start one, never to shrink below three', async () => {
  const warnings = (await adviceOn({})).beforeDrain(11);
  expect(warnings).toEqual([
    expect.stringContaining(
      'start 1 server with "ferrisdb serve DIR --listen ADDRESS --cluster db2:4501 --coordinator"',
    ),
    expect.stringContaining('too few other storage servers'),
  ]);
  expect(warnings.join()).not.toContain('coordinate ');
  expect((await adviceOn(FIVE_VOTERS)).beforeDrain(11).join()).toMatch(
    /start 1 server .* or, to continue with 3 voters, run: .* coordinate 2,3,24$/,
  );
});

test('a drained server is ready for removal only when it no longer votes', async () => {
  const drained = { joined: TWO_MORE, draining: [11], ranges: [[12, 13, 104]] };
  const notes = (await adviceOn(drained)).notes().join('\n');
  expect(notes).toMatch(/Replace it before you stop that server.\n.*coordinate 2,3,24$/);
  const stopped = await adviceOn({ ...drained, down: [1, 11] });
  expect(stopped.beforeRemove(11).join()).toMatch(/voter 1, which is down .* coordinate 2,3,24$/);
  expect(stopped.notes()[0]).toContain('Voter 1 is down, but still counts toward the majority');
  const replaced = await adviceOn({ ...drained, voters: [2, 3, 24] });
  expect(replaced.notes().join()).toContain('run: ferrisdb --cluster db2:4501 remove 11');
  expect(replaced.beforeRemove(11)).toEqual([]);
});

test.each<[number[], Layout, string | undefined]>([
  [
    [1],
    {},
    'from 1 to 0; to restore the current voters, run: ferrisdb --cluster db1:4501 coordinate 1,2,3',
  ],
  [[3], { down: [1, 11] }, 'fewer than three voters'],
  [[1, 2, 3], FIVE_VOTERS, 'from 2 to 1'],
  [[1, 2, 3], { ...FIVE_VOTERS, down: [1, 11] }, 'from 1 to 0'],
  [[1, 2, 3, 24], { joined: TWO_MORE }, 'use an odd number'],
  [[2, 3, 24], { joined: TWO_MORE, draining: [104] }, 'on a server that is being drained'],
  [[2, 3, 24], { joined: TWO_MORE, down: [1, 11] }, undefined],
  [[1, 2, 3, 24, 25], { joined: TWO_MORE }, undefined],
])('coordinate %j on %j warns: %s', async (nodes, layout, warning) => {
  const expected = warning === undefined ? [] : [expect.stringContaining(warning)];
  expect((await adviceOn(layout)).beforeCoordinate(nodes)).toEqual(expected);
});

test.each([
  [[3], true, 1_000, 'voters that do not: node 1 at db1, node 2 at db2); a majority needs 1 more'],
  [[3], false, 10_000, 'voters that respond: node 3 at db3;'],
  [[2, 3], true, 10_000, 'a majority responds'],
])('with voters %j and failFast %s, status fails after %i ms', async (up, failFast, ms, text) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const request = async ({ node }: { node?: number }) =>
    node ? up.includes(node) : new Promise((resolve) => setTimeout(resolve, 10_000));
  const client = { request, coordinators: [1, 2, 3] } as ClusterClient;
  let failure: unknown;
  clusterStatus(client, (node) => `db${node}`, { failFast }).catch((error) => (failure = error));
  await vi.advanceTimersByTimeAsync(ms - 1);
  expect(failure).toBeUndefined();
  await vi.advanceTimersByTimeAsync(1);
  expect(failure).toMatchObject({
    code: 'FERRIS_NO_QUORUM',
    message: expect.stringContaining(text),
  });
});
