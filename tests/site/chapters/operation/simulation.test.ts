import { describe, expect, test } from 'vitest';
import { TICKS_PER_MS } from '../../../../engine/index.ts';
import { historyOf } from '../../../../engine/sim/swarm.ts';
import { swarmWorld } from '../../../../engine/sim/swarm-world.ts';
import { bugScenario } from '../../../../src/chapters/operation/simulation/bug-scenario.ts';
import { BUGS } from '../../../../src/chapters/operation/simulation/bugs.ts';
import {
  type Row,
  SEED_MAX,
  type TwinsAction,
  twins,
  withRealClock,
  withSeed,
} from '../../../../src/chapters/operation/simulation/scenario.ts';
import { runSeed, shrink, wholeRun } from '../../../../src/chapters/operation/simulation/search.ts';
import { divergentClocks } from '../../../../src/chapters/operation/simulation/twin-run.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { eventCaptions, sentencesAfter } from '../sentences.ts';

describe('the same seed twice', () => {
  test('every event is the same', () => {
    const { state, entries } = resultOfRun(twins, twins.script);
    expect(state.divergedAt).toBeUndefined();
    expect(state.count, 'the caption and the player count alike').toBe(entries.length);
    const last = entries.at(-1)!.event as Row;
    expect(last.lines[0]!.hash).toBe(last.lines[1]!.hash);
  });

  test('each other seed gives its own run, which it repeats', { tags: 'extended' }, () => {
    const hashes = new Set<string>();
    for (let seed = 1; seed <= SEED_MAX; seed++) {
      const { state, entries } = resultOfRun(twins, [withSeed(seed)]);
      expect(state.divergedAt).toBeUndefined();
      hashes.add((entries.at(-1)!.event as Row).lines[0]!.hash);
      const withClock = resultOfRun(twins, [withRealClock(1_767_000_000_000, seed)]).state;
      expect(withClock.divergedAt).toBeDefined();
      expect(withClock.leaders, 'the last caption names both leaders').not.toContain(0);
    }
    expect(hashes.size).toBe(SEED_MAX);
  });

  test('a real clock makes the runs diverge at C’s timeout, and a link preserves the clock reading', () => {
    const actions: TwinsAction[] = [{ do: 'run', clocks: [1_767_000_000_000, 1_767_000_000_033] }];
    const { state } = resultOfRun(twins, actions);
    const other = resultOfRun(twins, [{ do: 'run', clocks: [1, 2] }]).state;
    expect(state.divergedAt).toBe(other.divergedAt);
    const said = eventCaptions(twins, actions)[state.divergedAt! - 1];
    expect(said).toMatchInlineSnapshot(
      `"Event 13 is the first that differs. First run: C sets its election timeout to 260.2 ms. Second run: C sets its election timeout to 178.9 ms."`,
    );
    expect(actions.map(twins.parse)).toEqual(actions);
  });

  test('equal clocks give equal runs', () => {
    const { state } = resultOfRun(twins, [{ do: 'run', clocks: [5, 5] }]);
    expect(state.divergedAt).toBeUndefined();
  });

  test.each([
    { do: 'walk' },
    { do: 'run', seed: -1 },
    { do: 'run', clocks: [1] },
    { do: 'run', clocks: [1, Number.NaN] },
  ])('refuses %j from a link', (given) => expect(twins.parse(given)).toBeUndefined());
});

describe('an engine without one of its rules', () => {
  test('runs as a separate copy and leaves the real engine unchanged', {
    tags: 'extended',
  }, async () => {
    const { swarmWorld: make } = await BUGS[1]!.load();
    expect(make).not.toBe(swarmWorld);
    expect(runSeed(make, 'no crashes', 1).violation).toBeUndefined();
    // The seed that exposes this bug passes on the unmodified engine.
    expect(runSeed(swarmWorld, 'everything', 3).violation).toBeUndefined();
  });

  test('a failing seed is found, shrunk, and reproduced in the figure', {
    tags: 'extended',
  }, async () => {
    const bug = BUGS[1]!;
    const { swarmWorld: make } = await bug.load();
    const outcome = runSeed(make, 'everything', 3);
    expect(outcome.violation?.invariant).toBe('state-machine safety');
    const run3 = shrink(make, 'everything', 3, () => {});
    expect(run3.actions.length).toBeLessThan(wholeRun('everything', 3, outcome).actions.length / 3);
    const figure = bugScenario(bug.id, make);
    const actions = historyOf(run3.actions, run3.endTicks) as (typeof figure)['script'];
    const { entries } = run(figure, { ...scriptOf(figure), seed: 3, actions });
    const { violation } = runSeed(make, 'everything', 3, run3);
    expect(entries.at(-1)?.event).toMatchObject({ type: 'sim.violation', ...violation });
    const names = entries.map(({ event }) => event.type === 'net.send' && event.name);
    expect(names, 'the figure names its messages').toContain('append');
  });

  test('without crashes, a log that is never synced goes unnoticed', {
    tags: 'extended',
  }, async () => {
    const { swarmWorld: make } = await BUGS[2]!.load();
    expect(runSeed(make, 'everything', 160).violation).toBeDefined();
    expect(runSeed(make, 'no crashes', 160)).toMatchObject({ violation: undefined });
    expect(runSeed(make, 'no crashes', 160).ticks).toBeGreaterThan(1000 * TICKS_PER_MS);
  });
});

test('the real clock leads to two runs with different leaders', () => {
  const clocks = divergentClocks(twins.seed, 1);
  expect(
    sentencesAfter(twins, (player) => player.actInstead([{ do: 'run', clocks }])),
  ).toMatchInlineSnapshot(`
    [
      "The seed gives A and B the same timeouts in both runs, but C will read the clock.",
      "Server C’s random election timeout now depends on the real clock, so the runs differ: 226 ms against 155 ms.",
      "The server whose timeout expires first starts an election.",
      "From then on, the runs diverge: each colored message has no match in the other run.",
      "The first run elected A, and the second elected C. With a real clock, the seed no longer determines the outcome.",
    ]
  `);
});
