// Presses a figure's buttons in many orders.

import { Fold, Random } from '../../../src/kit/engine.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { Narration } from '../../../src/kit/play/narration.ts';
import type { AnyAction, AnyScenario } from '../../../src/kit/play/scenario.ts';

export type Actions = readonly AnyAction[];

const WALK_PRESSES = 5;

export function played(scenario: AnyScenario, actions: Actions) {
  const result = run(scenario, { ...scriptOf(scenario), actions });
  const fold = new Fold(scenario.initial, scenario.project, result.entries);
  const narration = new Narration(scenario, result, (cursor) => fold.at(cursor));
  const buttons = result.error ? [] : scenario.buttons(fold.at(result.entries.length));
  return {
    result,
    steps: () => [-1, ...result.spans.keys()].flatMap((action) => narration.stepsOf(action)),
    presses: buttons.flatMap(({ unavailable, action }): Actions => (unavailable ? [] : [action])),
  };
}

/** Yields the script, the script followed by each press, and a few random walks. */
export function* buttonHistories(scenario: AnyScenario, walks = 2): Generator<Actions> {
  const { script } = scenario;
  const first = played(scenario, script).presses;
  yield script;
  for (const press of first) yield [...script, press];
  for (let seed = 1; seed <= walks && first.length > 0; seed++) {
    const random = new Random(seed);
    let actions = [...script, random.pick(first)];
    for (let count = 1; count < WALK_PRESSES; count++) {
      const { presses } = played(scenario, actions);
      if (presses.length > 0) actions = [...actions, random.pick(presses)];
    }
    yield actions;
  }
}
