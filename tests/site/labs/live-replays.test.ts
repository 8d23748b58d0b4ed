// Tests that the live cluster replays the links that the console and `npm run sim` print.

import { describe, expect, test, vi } from 'vitest';
import { DatabaseConsole } from '../../../engine/console/database-console.ts';
import { shareLink } from '../../../engine/console/share-link.ts';
import { withVersionstamp } from '../../../engine/public.ts';
import { drawDatabase } from '../../../engine/sim/database/database-plan.ts';
import { swarmRun } from '../../../engine/sim/swarms.ts';
import { Recorder } from '../../../engine/trace/recorder.ts';
import { linkOf } from '../../../scripts/sim/story.ts';
import { figureOfLink } from '../../../src/kit/play/link-figure.ts';
import {
  liveLink,
  openLiveLink,
  REPLAY_IDS,
  seedOfLink,
  versionOf,
} from '../../../src/labs/live/run/live-link.ts';
import { LiveRun } from '../../../src/labs/live/run/live-run.ts';
import { replaySetup } from '../../../src/labs/live/run/replays.ts';
import { kill } from '../../../src/labs/live/view/faults.ts';
import { narrate } from '../../../src/labs/live/view/narration.ts';
import type { DatabaseWorldEvent } from '../../../src/systems/database/world.ts';

function open(link: string, recorder?: Recorder<DatabaseWorldEvent>): LiveRun {
  const { hash } = new URL(link, 'https://example.org/');
  const id = figureOfLink(hash) ?? '';
  expect(REPLAY_IDS).toContain(id);
  const setup = replaySetup(id, seedOfLink(hash));
  const moment = openLiveLink(hash, setup);
  if (typeof moment === 'string') throw new Error(moment);
  const run = new LiveRun(setup, moment.history);
  // The run keeps only its recent events, so they are copied in slices.
  for (
    let next = 0, isOver = false;
    !isOver;
    isOver = run.nowTicks === moment.atTicks || run.isHalted
  ) {
    run.advanceTo(Math.min(run.nowTicks + 100_000, moment.atTicks));
    for (const { index, node, timeTicks, event } of run.entries) {
      if (index < next || event.type.startsWith('look.')) continue;
      if (recorder) Object.assign(recorder, { node, timeTicks }).trace(event);
      next = index + 1;
    }
  }
  return run;
}

/** Returns the latest events before a time, without those that only the figure emits. */
function lastEvents({ entries }: LiveRun, endTicks: number): string[] {
  return entries
    .filter(({ event, timeTicks }) => timeTicks < endTicks && !event.type.startsWith('look.'))
    .map(({ event, timeTicks }) => `${timeTicks} ${event.type}`)
    .slice(-1_000);
}

test.each([3, 8])('a link from a console with %i storage servers opens the same run', (storage) => {
  vi.spyOn(console, 'table').mockReturnValue();
  const d = new DatabaseConsole({ storage, seed: 11 }, 'https://example.org/');
  d.transfer(0, 1, 30);
  d.crash(11);
  d.split('account/0002');
  d.run(200);
  const { state } = open(d.link());
  const { ranges, servers } = d.status();
  expect(state.ranges.map(({ start }) => start)).toEqual(ranges.map(({ from }) => from));
  const versions = servers.filter(({ state }) => state === 'up').map(({ version }) => version);
  const applied = [...state.coordinators, ...state.storage].filter(({ node }) => node !== 11);
  expect(applied.map((one) => one.applied)).toEqual(versions);
  expect(state.accounts['account/0001']).toBe(130);
});

describe('a link from the console has the hash of its run after', () => {
  const ODD = ['', '\0\n"\\', '<img src=x>', '蟹 🦀\u202e', 'x'.repeat(200), 'account/0001'];
  const BYTES = Uint8Array.of(0xfe, 0, 0x80, 0xc3);
  const outage = (d: DatabaseConsole): string[] => [d.crash('A'), d.crash('B')];
  const CALLS: Record<string, (d: DatabaseConsole) => Promise<unknown>> = {
    async 'reads and writes of odd text and bytes'(d) {
      for (const word of [...ODD, BYTES]) await d.put(word, word).then(() => d.get(word));
      await d.delete(BYTES);
      await d.scan({ reverse: true });
      d.sum();
    },
    async 'operators, batches and expiry'(d) {
      await d.db.add('n', 2);
      await d.db.max('n', 7);
      await d.db.batch([{ type: 'put', key: 'a', value: BYTES, ttlMs: 100 }]);
      await d.db.deleteRange({ gte: 'o' });
      d.run(200);
      await d.db.getMany(['a', 'n']);
    },
    async 'transactions that conflict'(d) {
      const append = () => d.transact(async (tx) => tx.put('n', `${await tx.get('n')}+`));
      await Promise.all([append(), append(), append()]);
      await d.transact(async (tx) => tx.put(withVersionstamp('log/'), `${await tx.scan().all()}`));
    },
    async 'watches and subscriptions'(d) {
      const stop = await d.db.subscribe({ prefix: 'a' }, () => {});
      await Promise.all([d.db.watch('a'), d.put('a', '1')]);
      await d.db.watch('a', { signal: AbortSignal.timeout(30) }).catch(String);
      stop();
    },
    async 'snapshots, exports and the change log'(d) {
      await d.db.retainChanges();
      const snapshot = await d.db.snapshot();
      const after = await snapshot.position();
      await d.put('a', '1');
      await snapshot.scan().all();
      await snapshot.release();
      for await (const _ of d.db.changes({ after })) break;
      await d.db.changeLog();
      await d.db.import(new Blob([await new Response(d.db.export()).blob()]).stream());
    },
    async inspection(d) {
      await d.db.verify();
      await d.system();
    },
    async 'changes to the ranges'(d) {
      for (const key of ODD.slice(1)) d.split(key);
      d.move(ODD[4] as string, 'S1', 'S4');
      d.drain('S2', 1 as never);
      d.transfer(0, 1, 5e9);
    },
    async 'steps and faults between the events of one instant'(d) {
      d.act({ do: 'network', options: { latency: [[1, 500, 500]] } });
      for (let i = 0; i < 12; i++) {
        await d.put('a', `${i}`);
        for (let step = 0; step < i; step++) d.step();
        d.pause(11 + (i % 4));
        d.act({ do: 'run', ticks: 50_000, events: i + 1 });
        d.resume(11 + (i % 4));
        d.run(0);
      }
    },
    async 'calls that fail'(d) {
      outage(d);
      await expect(d.get('a')).rejects.toMatchObject({ code: 'FERRIS_NO_QUORUM' });
      await expect(d.scan()).rejects.toMatchObject({ code: 'FERRIS_NO_QUORUM' });
      await expect(d.put('a', '1')).rejects.toThrow();
      d.restart('A');
      d.run(60_000);
    },
  };

  test.each(Object.entries(CALLS))('%s', { tags: 'extended' }, async (_, calls) => {
    for (const method of ['table', 'info'] as const) vi.spyOn(console, method).mockReturnValue();
    const d = new DatabaseConsole({ storage: 4, seed: 11 }, 'https://example.org/');
    await calls(d);
    const recorder = new Recorder<DatabaseWorldEvent>();
    const run = open(d.link(), recorder);
    expect([run.isHalted, run.nowTicks / 1000, recorder.hash]).toEqual([false, d.nowMs, d.hash]);
  });
});

test('the figure drops accounts that the console has deleted or overwritten with text', async () => {
  const d = new DatabaseConsole({ storage: 3 }, 'https://example.org/');
  await d.put('account/0000', 'text');
  await d.db.deleteRange({ gt: 'account/0001' });
  expect(open(d.link()).state.accounts).toEqual({ 'account/0001': 100 });
});

describe('a request in a link', () => {
  const moment = { version: 3, timeMs: 0 };
  const read = { ask: 'read', id: 1, start: '', end: null, reverse: false, limit: 1, moment };
  const commit = {
    ask: 'commit',
    id: 1,
    readVersion: 0,
    stamps: [],
    openEnded: [],
    reads: '',
    touched: '',
  };
  const linkWith = (command: object): string => {
    const run = { do: 'run', ticks: 500_000 };
    const actions = [run, { do: 'command', node: 100, command }, run];
    return shareLink('console-3', { version: versionOf('console-3'), seed: 1, actions, cursor: 0 });
  };

  test.each([
    { ...read, start: 'abc' },
    { ...read, end: 7 },
    { ...read, limit: -1 },
    { ...read, moment: null },
    { ...read, moment: undefined },
    { ...read, hold: '00' },
    { ...read, form: 'other' },
    { ...read, id: 'one' },
    { ...commit, writes: 'zz' },
    { ...commit, writes: '', stamps: [0.5] },
    { ask: 'administer', id: 1, call: { run: 'sum', accounts: 4 } },
    { ask: 'administer', id: 1, call: { admin: 'retain', retention: 'all' } },
    { ask: 'toString', id: 1 },
  ])('%j is rejected', (command) => {
    expect(() => open(linkWith(command))).toThrow('doesn’t support');
  });

  test('a commit with a damaged batch writes nothing', () => {
    const run = open(linkWith({ ...commit, writes: 'ff'.repeat(20) }));
    expect(run.isHalted).toBe(false);
    expect(run.state.log.flatMap(({ writes }) => writes)).toEqual([]);
  });
});

describe('a swarm run of the database', () => {
  function expected(seed: number, run?: Parameters<typeof linkOf>[0]['run']): string[] {
    const plan = drawDatabase(seed);
    const events: string[] = [];
    swarmRun('database', seed).run({
      ...(run && { run }),
      onEntry: ({ event, timeTicks }) => {
        if (timeTicks < (run?.endTicks ?? plan.healTicks))
          events.push(`${timeTicks} ${event.type}`);
      },
    });
    return events.slice(-1_000);
  }

  test.each([4, 5, 6])('the link of seed %i replays its plan', { tags: 'extended' }, (seed) => {
    const run = open(linkOf({ scenario: 'database', seed }));
    expect(run.nowTicks).toBe(drawDatabase(seed).healTicks);
    expect(lastEvents(run, run.nowTicks)).toEqual(expected(seed));
  });

  test('the link of a shrunk run replays its actions, including watches', () => {
    const actions = drawDatabase(5).actions.filter(
      ({ action }, index) => index % 5 === 0 || JSON.stringify(action).includes('watch'),
    );
    const shrunk = { actions: actions.filter((one) => one.atTicks < 2e6), endTicks: 2e6 };
    expect(JSON.stringify(shrunk)).toContain('watch');
    const run = open(linkOf({ scenario: 'database', seed: 5, run: shrunk }));
    expect(lastEvents(run, shrunk.endTicks)).toEqual(expected(5, shrunk));
  });

  test('the reader can continue it and share the result', () => {
    const run = open(linkOf({ scenario: 'database', seed: 5 }));
    run.act(kill(1));
    run.advance(300_000);
    const shared = open(liveLink({ history: run.history, atTicks: run.nowTicks }));
    expect(shared.state).toEqual(run.state);
  });

  test('a violation stops it, and becomes the caption', () => {
    const run = open(linkOf({ scenario: 'database', seed: 5 }));
    run.world.simulator.violate({ invariant: 'answers are right', message: 'wrong', entries: [] });
    const caption = narrate({ state: run.state, atTicks: run.nowTicks }, run.setup, [], []);
    expect(run.isHalted).toBe(true);
    expect(caption).toContain('wrong');
  });
});
