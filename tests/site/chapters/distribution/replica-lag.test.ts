// Tests the outcome that each figure of “Replicas that lag” narrates for each of its settings.

import { expect, test } from 'vitest';
import { afterFailover } from '../../../../src/chapters/distribution/replica-lag/predictions.ts';
import {
  configure,
  failover,
  partition,
  RUN,
  reload,
  set,
  type TrialScenario,
} from '../../../../src/chapters/distribution/replica-lag/scenario.ts';
import type { Settings } from '../../../../src/chapters/distribution/replica-lag/trial.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { eventCaptions, sentencesAfter } from '../sentences.ts';

/** Checks that a trial rewinds, and returns its last sentence. */
function outcomeOf(scenario: TrialScenario, changes: Partial<Settings> = {}) {
  const actions = [set({ ...scenario.initial.trial, ...changes }), RUN];
  checkRewind(scenario, { ...scriptOf(scenario), actions: [...actions, RUN] });
  return sentencesAfter(scenario, (player) => player.actInstead(actions)).at(-1);
}

test('a read is stale, unless it goes to the leader or waits', { tags: 'extended' }, () => {
  expect(outcomeOf(reload)).toMatchInlineSnapshot(
    `"Ann sees Oslo, although she just saved Rome. Record 2 is still on its way to C."`,
  );
  expect(outcomeOf(reload, { read: 'leader' })).toMatchInlineSnapshot(
    `"A has record 2, so Ann sees Rome. Her read took 40 ms."`,
  );
  expect(outcomeOf(reload, { read: 'position' })).toMatchInlineSnapshot(
    `"C has record 2, so Ann sees Rome. Her read took 400 ms."`,
  );
});

test('a failover loses a write, unless two replicas have it', { tags: 'extended' }, () => {
  expect(outcomeOf(failover)).toMatchInlineSnapshot(
    `"Ann reloads from B, and sees Oslo again. B never received record 2, so an acknowledged write is lost."`,
  );
  expect(outcomeOf(failover, { replicas: 2 })).toMatchInlineSnapshot(
    `"Ann reloads from B, and still sees Rome. B had stored record 2 before A acknowledged it."`,
  );
});

test('a partition costs consistency or availability', { tags: 'extended' }, () => {
  expect(outcomeOf(partition)).toMatchInlineSnapshot(
    `"C responds with Oslo, although Rome was acknowledged. C is available, but not consistent."`,
  );
  expect(outcomeOf(partition, { read: 'latest' })).toMatchInlineSnapshot(
    `"C cannot reach A to check, so Bob times out after 1000 ms. C is consistent, but not available."`,
  );
});

test('three replicas time out, and two suffice for the longest log', { tags: 'extended' }, () => {
  expect(outcomeOf(configure, { replicas: 3 })).toMatchInlineSnapshot(
    `"Fewer than 3 servers have record 2, so Ann’s request times out."`,
  );
  expect(
    outcomeOf(configure, { read: 'latest', replicas: 2, promote: 'longest' }),
  ).toMatchInlineSnapshot(
    `"Ann reloads from C, and still sees Rome. C had stored record 2 before A acknowledged it."`,
  );
});

test('single events call the client Ann, as the drawing does', { tags: 'extended' }, () => {
  const captions = eventCaptions(reload);
  expect(captions.find((caption) => caption.includes('Rome'))).toMatchInlineSnapshot(
    `"Ann sends write (save Rome) to A."`,
  );
  expect(captions.filter((caption) => /\bk\b/.test(caption))).toEqual([]);
});

test('a write that Ann has read back is still lost in a failover', () => {
  expect(afterFailover.answer).toBe('old');
});
