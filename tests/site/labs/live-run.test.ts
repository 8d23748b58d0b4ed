// Tests the live cluster's run, links, player and captions.

import { beforeAll, describe, expect, test, vi } from 'vitest';
import { LINK_TICKS_MAX, shareLink } from '../../../engine/console/share-link.ts';
import { LivePlayer } from '../../../src/kit/play/live-player.svelte.ts';
import { DatabaseSource } from '../../../src/labs/live/run/database-source.svelte.ts';
import { liveLink, openLiveLink, versionOf } from '../../../src/labs/live/run/live-link.ts';
import { ENTRIES_KEPT, LiveRun, SAMPLES_MAX } from '../../../src/labs/live/run/live-run.ts';
import { ReactiveRun } from '../../../src/labs/live/run/reactive-run.svelte.ts';
import { HOME_SANDBOX, SANDBOX } from '../../../src/labs/live/run/sandbox.ts';
import { kill, repairs, slowDisk } from '../../../src/labs/live/view/faults.ts';
import { narrate } from '../../../src/labs/live/view/narration.ts';
import type { DatabaseAction } from '../../../src/systems/database/actions.ts';
import { balanceAt } from '../../../src/systems/database/draw/balances.ts';
import { cargoOf } from '../../../src/systems/database/draw/cargo.ts';
import { throughputOf } from '../../../src/systems/database/draw/chart.ts';
import { moneyIn } from '../../../src/systems/database/state.ts';

const MS = 1_000;

function started(...actions: DatabaseAction[]): LiveRun {
  const run = new LiveRun(SANDBOX);
  run.advance(700 * MS);
  for (const action of actions) run.act(action);
  return run;
}

const summary = ({ nowTicks, state, samples, entries }: LiveRun) => ({
  nowTicks,
  state,
  samples,
  last: entries.at(-1),
});

const captionOf = ({ nowTicks, state, history, samples }: LiveRun): string =>
  narrate({ atTicks: nowTicks, state }, SANDBOX, history.actions, samples);

/** Runs for a second, and returns the number of commits and their median latency. */
function measure(run: LiveRun) {
  const fromTicks = run.nowTicks;
  run.advance(1_000 * MS);
  const samples = run.samples.filter((one) => one.atTicks > fromTicks && one.committed > 0);
  const latencies = samples.map(({ latencyTicks = 0 }) => latencyTicks / MS).sort((a, b) => a - b);
  return { commits: samples.length, latencyMs: latencies[latencies.length >> 1] ?? 0 };
}

describe('a run', () => {
  test('replays from its link, however its time was sliced', { tags: 'extended' }, () => {
    const run = started();
    for (const [i, action] of [
      kill(1),
      slowDisk(2),
      { do: 'restart', node: 1 } as const,
    ].entries()) {
      for (let frame = 0; frame < 300; frame++) run.advance(1 + ((frame * 7919 + i) % 2_000));
      run.advanceTo(run.world.simulator.nextTicks); // acts at the time of an event
      run.act(action);
    }
    const moment = openLiveLink(liveLink({ history: run.history, atTicks: run.nowTicks }), SANDBOX);
    if (typeof moment === 'string') throw new Error(moment);
    const replayed = new LiveRun(SANDBOX, moment.history);
    replayed.advanceTo(moment.atTicks);
    expect(summary(replayed)).toEqual(summary(run));
  });

  test('keeps bounded windows, and its history does not grow with time', {
    tags: 'extended',
  }, () => {
    const run = started();
    run.advance(20_000 * MS);
    expect(run.history.actions).toEqual([]);
    expect(run.samples).toHaveLength(SAMPLES_MAX);
    expect(run.entries.length).toBeLessThanOrEqual(2 * ENTRIES_KEPT);
    expect(run.state.cluster.nodes[0]?.log.base).toBeGreaterThan(0);
    expect(moneyIn(run.state)).toBe(800);
  });

  test.each([SANDBOX, HOME_SANDBOX])('opens with coins in flight on every hop (%#)', (setup) => {
    const run = new LiveRun(setup);
    const coins = () =>
      run.state.cluster.network.messages
        .filter(({ fate }) => fate === 'flying')
        .map((message) => ({ ...message, ...cargoOf(message, run.state, run.transfers) }))
        .filter(({ label }) => /^\$\d$/.test(label))
        .map(({ name, kind }) => `${name} ${kind}`);
    run.advanceTo(run.openTicks);
    expect(new Set(coins())).toEqual(new Set(['append pending', 'versions committed']));
    const later = Array.from({ length: 20 }, () => {
      run.advance(10 * MS);
      return coins();
    });
    expect(later.flat()).toContain('propose pending');
  });

  test('has a steady throughput, although a sample holds at most one commit', {
    tags: 'extended',
  }, () => {
    const run = started();
    const rates: number[] = [];
    for (let sample = 0; sample < 100; sample++) {
      run.advance(SANDBOX.sampleTicks);
      rates.push(throughputOf(run.samples, SANDBOX.sampleTicks).at(-1)!);
    }
    const jumps = rates.slice(1).map((rate, i) => Math.abs(rate - rates[i]!));
    expect(Math.max(...jumps)).toBeLessThan(2);
  });

  test('shows the old balances on a server that is off', () => {
    const run = started({ do: 'crash', node: 11 });
    const applied = run.state.storage[0]?.applied ?? 0;
    const balances = () =>
      Object.keys(run.state.accounts).map((key) => balanceAt(run.state, key, applied));
    const before = balances();
    run.advance(800 * MS);
    expect(balances()).toEqual(before);
    expect(Object.values(run.state.accounts)).not.toEqual(before);
  });

  test('shows a balance whose last write is older than the recent log', () => {
    const run = started();
    run.advance(800 * MS);
    const last = run.state.log.findLast(({ writes }) => writes.length > 0)!;
    const { key } = last.writes[0]!;
    const shortened = { ...run.state, log: [last] };
    expect(balanceAt(shortened, key, last.version - 1)).toBe(
      balanceAt(run.state, key, last.version - 1),
    );
  });
});

describe('a link', () => {
  const linkOf = (...actions: object[]) =>
    shareLink('live', { version: versionOf('live'), seed: 7, actions, cursor: 0 } as never);

  test.each([
    ['too much time', { do: 'run', ticks: LINK_TICKS_MAX + 1 }],
    ['negative time', { do: 'run', ticks: -1 }],
    ['time inside an action', { do: 'crash', node: 1, forTicks: 1_000 }],
    ['a stage of the opening', { do: 'stage', stage: 'spread' }],
    ['an unknown action', { do: 'explode' }],
  ])('is rejected if it has %s', (_, action) => {
    expect(openLiveLink(linkOf(action), SANDBOX)).toBeTypeOf('string');
  });

  test('is not created for a run that is too long to open', () => {
    const history = { setup: 'live', seed: 7, actions: [] };
    expect(() => liveLink({ history, atTicks: LINK_TICKS_MAX + 1 })).toThrow('five minutes');
  });
});

describe('the player', () => {
  beforeAll(() => {
    vi.stubGlobal('requestAnimationFrame', () => 1);
  });

  test('rewinds the machine, forks, and returns to the old branch', {
    tags: 'extended',
  }, async () => {
    const source = new DatabaseSource(new ReactiveRun(SANDBOX));
    const player = new LivePlayer(source);
    source.advance(500 * MS);
    await player.act(kill(1));
    source.advance(500 * MS);
    const end = summary(source.run);
    player.seek(5);
    const { frame } = player;
    await player.settle();
    expect(source.run.state).toEqual(frame.state);

    player.seek(3);
    await player.act(kill(2)); // before the machine has moved
    const atTicks = frame.atTicks - 2 * SANDBOX.sampleTicks;
    expect(source.run.history.actions).toEqual([{ atTicks, action: kill(2) }]);
    player.open({ setup: SANDBOX, moment: source.branches[0]! });
    await player.settle();
    expect(summary(source.run)).toEqual(end);
    expect(source.branches).toHaveLength(1);
  });
});

describe('the caption matches the run', () => {
  test('and stays the same without a fault, so that a screen reader hears no announcements', {
    tags: 'extended',
  }, () => {
    const run = new LiveRun(HOME_SANDBOX);
    run.advanceTo(run.openTicks);
    const captions = Array.from({ length: 300 }, () => {
      run.advance(10 * MS);
      return captionOf(run);
    });
    expect(new Set(captions).size).toBe(1);
  });

  test('without a majority, until everything is repaired', () => {
    const run = started(kill(1), kill(2));
    run.advance(100 * MS);
    expect(measure(run).commits).toBe(0);
    expect(captionOf(run)).toMatchInlineSnapshot(
      `"A and B are off, so there is no majority, and throughput falls to zero. The bank stops instead of risking its $800. Select a coordinator to start it again."`,
    );
    for (const action of repairs(run.state, SANDBOX)) run.act(action);
    run.advance(1_000 * MS);
    expect(measure(run).commits).toBeGreaterThan(5);
    expect(repairs(run.state, SANDBOX)).toEqual([]);
  });

  function captionWith(slow: number[], isSlower: boolean): string {
    const run = started(...slow.map(slowDisk));
    expect(measure(run).latencyMs > 350).toBe(isSlower);
    return captionOf(run);
  }

  test('with a slow disk on the leader', () => {
    expect(captionWith([1], true)).toMatchInlineSnapshot(
      `"Every commit waits for the slow disk of the leader, A, so latency rises and throughput falls. Its heartbeats still arrive, so no election replaces it."`,
    );
  });

  test('with a slow disk on one follower', () => {
    expect(captionWith([2], false)).toMatchInlineSnapshot(
      `"B has a slow disk, but the leader and the faster follower are a majority, so commits do not wait for it."`,
    );
  });

  test('with slow disks on both followers', () => {
    expect(captionWith([2, 3], true)).toMatchInlineSnapshot(
      `"Every majority now includes a slow disk, so every commit waits for one and latency rises."`,
    );
  });

  test('with a slow disk on a storage server', () => {
    expect(captionWith([11], false)).toMatchInlineSnapshot(
      `"S1 has a slow disk, but commits do not wait for it: a transfer is already durable in the coordinators’ log."`,
    );
  });
});
