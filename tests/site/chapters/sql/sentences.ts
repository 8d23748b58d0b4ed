// Reads the sentences of a press without playing them.

import type { AnyAction, AnyScenario } from '../../../../src/kit/play/scenario.ts';
import { sentencesAfter } from '../sentences.ts';

/** @param press `act` for a button of the scenario, and `actInstead` for a changed setting */
export function sentencesOf<A extends AnyAction>(
  scenario: AnyScenario,
  press: 'act' | 'actInstead',
  action: A,
): string[] {
  return sentencesAfter(scenario, (player) =>
    press === 'act' ? player.act(action) : player.actInstead([action]),
  );
}
