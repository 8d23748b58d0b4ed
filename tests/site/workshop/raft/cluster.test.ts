// Tests the simulated cluster and its scheduler, with programs of a few lines.

import { describe, expect, test } from 'vitest';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';
import { Cluster } from '../../../../src/workshop/raft/sim/cluster.ts';
import { type ClusterEvent, FIRST_CLIENT } from '../../../../src/workshop/raft/sim/events.ts';
import { HEALTHY } from '../../../../src/workshop/raft/sim/links.ts';
import type { Move } from '../../../../src/workshop/raft/sim/moves.ts';
import { Scheduler } from '../../../../src/workshop/raft/sim/scheduler.ts';

/** Every 100 ms, each server sends to its peers and then saves. Only server 3 serves clients. */
const GOSSIP = `
let beats = 0;
export function start(node) {
  node.timer('beat', 100);
  return {
    onRequest: (request) => (node.id === 3 ? node.reply(request, 'three') : node.refuse(request)),
    onMessage() {},
    onTimer() {
      beats++;
      for (const peer of node.peers) node.send(peer, [beats, Math.random(), Date.now()]);
      node.save((node.saved ?? 0) + beats);
      node.timer('beat', 100);
    },
  };
}`;

async function started(seed = 1) {
  const program = await programOf(GOSSIP, 'start');
  if ('message' in program) throw new Error(program.message);
  const events: ClusterEvent[] = [];
  const moves: Move[] = [];
  const listeners: ((event: ClusterEvent) => void)[] = [(event) => events.push(event)];
  const scheduler = new Scheduler(program, { seed, servers: 3 }, (event) => {
    for (const listener of listeners) listener(event);
  });
  scheduler.moves = moves;
  scheduler.startAll();
  const all = <Type extends ClusterEvent['type']>(type: Type) =>
    events.filter((event): event is Extract<ClusterEvent, { type: Type }> => event.type === type);
  const saved = () => scheduler.cluster.servers.map((server) => server.saved);
  return { program, scheduler, events, moves, listeners, all, saved };
}

describe('a cluster', () => {
  test('gives each start fresh variables and the saved state', async () => {
    const { scheduler, saved } = await started();
    scheduler.advance(250);
    expect(saved()).toEqual(['2', '2', '2']);
    scheduler.apply({ do: 'crash', node: 2 });
    scheduler.apply({ do: 'start', node: 2 });
    scheduler.advance(350);
    expect(saved()).toEqual(['6', '5', '6']);
  });

  test('refuses impossible moves, which are not recorded', async () => {
    const { scheduler, moves } = await started();
    expect(scheduler.apply({ do: 'start', node: 1 })).toBe(false);
    expect(scheduler.apply({ do: 'fire', node: 1, name: 'other' })).toBe(false);
    expect(scheduler.apply({ do: 'deliver', message: 0 })).toBe(false);
    expect(scheduler.apply({ do: 'request', node: FIRST_CLIENT, to: 1 })).toBe(false);
    expect(moves).toHaveLength(3);
  });

  test('keeps the sends but not the save of a handler that crashes', async () => {
    const { scheduler, listeners, all, saved } = await started();
    listeners.push(({ type, node }) => {
      if (type === 'send' && node === 1) scheduler.crashBeforeNextSave(1);
    });
    scheduler.advance(150);
    expect(saved()).toEqual([undefined, '1', '1']);
    expect(all('receive').filter(({ message }) => message.from === 1)).toHaveLength(2);
    expect(scheduler.cluster.server(1).timers.size).toBe(0);
  });

  test('reproduces a faulty run from its recorded moves', async () => {
    const { program, scheduler, events, moves, listeners, all } = await started();
    const faults = { lossPercent: 20, duplicatePercent: 20, delayPercent: 20, delayMsMax: 300 };
    scheduler.links.conditions = { ...HEALTHY, ...faults };
    listeners.push(({ type, node, atMs }) => {
      if (type === 'send' && node === 1 && atMs > 700) scheduler.crashBeforeNextSave(1);
    });
    scheduler.clients.call(FIRST_CLIENT, { kind: 'get', key: 'x' });
    scheduler.advance(1000);
    expect(all('crash')).toHaveLength(1);
    expect(moves.some((move) => move.do === 'deliver' && move.keep)).toBe(true);

    const replayed: ClusterEvent[] = [];
    const cluster = new Cluster(program, scheduler.cluster.options, (e) => replayed.push(e));
    for (const move of moves) cluster.apply(move);
    expect(replayed).toEqual(events);
  });
});

describe('a scheduler', () => {
  test('delivers within the latency of a healthy network', async () => {
    const { scheduler, all } = await started();
    scheduler.advance(2050);
    const latencies = all('receive').map(({ atMs }) => atMs % 100);
    expect(latencies).toHaveLength(20 * 6);
    expect([Math.min(...latencies), Math.max(...latencies)]).toEqual([1, 10]);
  });

  test('loses the messages on a link that is cut in one direction', async () => {
    const { scheduler, all } = await started();
    scheduler.links.cut(1, 2);
    scheduler.advance(150);
    expect(all('lose').map(({ message }) => [message.from, message.to])).toEqual([[1, 2]]);
  });

  test('restarts the timers that expired while a clock was paused', async () => {
    const { scheduler, all } = await started();
    scheduler.pauseClock(1);
    scheduler.advance(330);
    scheduler.resumeClock(1);
    scheduler.advance(150);
    expect(all('fire').flatMap(({ node, atMs }) => (node === 1 ? atMs : []))).toEqual([430]);
  });

  test('makes a client try the next server after a timeout or a refusal', async () => {
    const { scheduler, all } = await started();
    scheduler.apply({ do: 'crash', node: 1 });
    scheduler.clients.call(FIRST_CLIENT, { kind: 'get', key: 'x' });
    scheduler.advance(1000);
    const requests = all('send').filter(({ node }) => node === FIRST_CLIENT);
    expect(requests.map(({ message }) => message.to)).toEqual([1, 2, 3]);
    expect(all('return')).toMatchObject([{ result: 'three' }]);
  });

  test('stops time when its budget of moves runs out', async () => {
    const { scheduler } = await started();
    scheduler.movesLeft = 2;
    scheduler.advance(1000);
    expect(scheduler.nowMs).toBe(100);
  });

  test('resumes in the same way after a run and after its replay', async () => {
    const [first, second] = [await started(), await started()];
    first.scheduler.advance(1000, () => first.moves.length === 25);
    first.scheduler.suspend();
    second.scheduler.suspend();
    for (const move of first.moves) second.scheduler.apply(move);
    for (const { scheduler } of [first, second]) {
      scheduler.resume();
      scheduler.advance(500);
    }
    expect(first.moves.length).toBeGreaterThan(50);
    expect(second.events).toEqual(first.events);
  });
});
