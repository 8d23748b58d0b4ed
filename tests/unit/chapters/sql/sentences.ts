// Reads the sentences of a press without playing them.

import { vi } from 'vitest';
import { captionText } from '../../../../src/kit/play/caption.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import type { AnyAction, AnyScenario } from '../../../../src/kit/play/scenario.ts';

/** @param press `act` for a button of the scenario, and `actInstead` for a changed setting */
export function sentencesOf<A extends AnyAction>(
  scenario: AnyScenario,
  press: 'act' | 'actInstead',
  action: A,
): string[] {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
  const player = new Player(scenario);
  if (press === 'act') player.act(action);
  else player.actInstead([action]);
  return player.stepsAhead().map(({ caption }) => captionText(caption));
}
