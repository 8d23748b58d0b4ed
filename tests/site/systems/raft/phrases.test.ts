// The default phrases of a cluster are true at every event that plays under them.

import { expect, test } from 'vitest';
import { Fold } from '../../../../src/kit/engine.ts';
import { missingPhrases } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { Narration } from '../../../../src/kit/play/narration.ts';
import { captionOf, captionText } from '../../../../src/kit/text/caption.ts';
import { ms } from '../../../../src/kit/text/time.ts';
import { clusterOfSize } from '../../../../src/labs/world/scenario.ts';
import type { RaftAction } from '../../../../src/systems/raft/actions.ts';
import { leadersOf, type RaftState } from '../../../../src/systems/raft/projection/state.ts';
import { type RaftScenario, raftScenario } from '../../../../src/systems/raft/scenario.ts';
import { buttonHistories } from '../../chapters/button-histories.ts';
import { lessonOf, randomActions } from '../../labs/world-histories.ts';

const START: RaftAction = { do: 'run', ticks: ms(330) };
const plain = raftScenario({
  id: 'plain',
  seed: 3,
  script: [START],
  forTicks: ms(200),
  buttons: ['put', 'get', 'run', 'isolate leader', 'crash leader', 'restart', 'heal'],
});
const lab = clusterOfSize(5);

const winCount = ({ terms }: RaftState) => terms.filter(({ leader }) => leader).length;

/** What each phrase claims about the state under it, given the state at which its step begins. */
const CLAIMS: Record<string, (state: RaftState, start: RaftState) => boolean> = {
  'No candidate has a majority yet': (state, start) => winCount(state) === winCount(start),
  'The candidate needs a majority of votes': ({ nodes }) =>
    nodes.some(({ role }) => role.endsWith('candidate')),
  'The leader replicates its log': (state) => leadersOf(state).length > 0,
  'The leader acknowledges the committed write': ({ operations }) =>
    operations.at(-1)!.appliedIndex > 0,
};

function played(scenario: RaftScenario, actions: readonly RaftAction[]) {
  const result = run(scenario, { ...scriptOf(scenario), actions });
  const fold = new Fold(scenario.initial, scenario.project, result.entries);
  const narration = new Narration(scenario, result, (cursor) => fold.at(cursor));
  const steps = [...result.spans.keys()].flatMap((action) => narration.stepsOf(action));
  return { result, fold, narration, steps: steps.filter(({ isDetail }) => !isDetail) };
}

test.each([
  ['the default narration', plain, () => [...buttonHistories(plain, 6)] as RaftAction[][]],
  [
    'the lab',
    lab,
    () => [lessonOf(lab).actions, ...[1, 2, 3].map((seed) => randomActions(lab, seed, 16))],
  ],
])('%s announces no election or commit early', { tags: 'extended' }, (_, scenario, histories) => {
  const checked = new Set<string>();
  for (const actions of histories()) {
    const { result, fold, narration, steps } = played(scenario, actions);
    expect(missingPhrases(scenario, result)).toEqual([]);
    for (const step of steps) {
      const phrase = captionText(captionOf(step.phrase ?? ''));
      const claim = CLAIMS[phrase];
      if (!claim) continue;
      checked.add(phrase);
      const first = narration.startOf(step);
      // Simultaneous events appear together, and the last ones are the step's result.
      for (let cursor = first + 1; cursor < step.end; cursor++)
        if (result.entries[cursor - 1]!.timeTicks < result.entries[cursor]!.timeTicks)
          expect(claim(fold.at(cursor), fold.at(first)), `${phrase} at ${cursor}`).toBe(true);
    }
  }
  expect(checked.size).toBeGreaterThanOrEqual(3);
});

test('playback shows the sentence of a discarded entry', () => {
  const { steps } = played(plain, [
    START,
    { do: 'isolate', node: 3 },
    { do: 'put', client: 100, key: 'x', value: '1', via: 3, forTicks: ms(600) },
    { do: 'heal', forTicks: ms(300) },
  ]);
  const shown = steps.map(({ phrase, caption }) => captionText(captionOf(phrase ?? caption)));
  expect(shown).toContainEqual(expect.stringMatching(/^C discards 1 entry/));
});
