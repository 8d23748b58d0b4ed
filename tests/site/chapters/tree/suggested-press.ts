// Makes the suggested press of a figure without drawing any frame.

import type { AnyAction, AnyScenario } from '../../../../src/kit/play/scenario.ts';
import { sentencesAfter } from '../sentences.ts';

/** Returns the sentences that follow a press: of the first button, unless `action` is given. */
export function sentencesOf(scenario: AnyScenario, action?: AnyAction): string[] {
  return sentencesAfter(scenario, (player) => player.act(action ?? player.buttons[0]?.action));
}
