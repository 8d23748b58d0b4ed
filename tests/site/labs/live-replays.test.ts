// Tests that the live cluster replays the links that the console and `npm run sim` print.

import { describe, expect, test, vi } from 'vitest';
import { DatabaseConsole } from '../../../engine/console/database-console.ts';
import { drawDatabase } from '../../../engine/sim/database/database-plan.ts';
import { swarmRun } from '../../../engine/sim/swarms.ts';
import { linkOf } from '../../../scripts/sim/story.ts';
import { figureOfLink } from '../../../src/kit/page/link-figure.ts';
import {
  liveLink,
  openLiveLink,
  REPLAY_IDS,
  seedOfLink,
} from '../../../src/labs/live/run/live-link.ts';
import { LiveRun } from '../../../src/labs/live/run/live-run.ts';
import { replaySetup } from '../../../src/labs/live/run/replays.ts';
import { kill } from '../../../src/labs/live/view/faults.ts';
import { narrate } from '../../../src/labs/live/view/narration.ts';

function open(link: string): LiveRun {
  const { hash } = new URL(link, 'https://example.org/');
  const id = figureOfLink(hash) ?? '';
  expect(REPLAY_IDS).toContain(id);
  const setup = replaySetup(id, seedOfLink(hash));
  const moment = openLiveLink(hash, setup);
  if (typeof moment === 'string') throw new Error(moment);
  const run = new LiveRun(setup, moment.history);
  run.advanceTo(moment.atTicks);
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
