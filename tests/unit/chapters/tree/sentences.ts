// Presses a figure's buttons as a reader would, and returns the sentences that follow.

import { vi } from 'vitest';
import { captionText } from '../../../../src/kit/play/caption.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import type { AnyAction, AnyScenario } from '../../../../src/kit/play/scenario.ts';

/** Applies the actions from the opening position, and returns the steps of the last one. */
export function sentencesAfter<A extends AnyAction>(
  scenario: AnyScenario,
  ...actions: A[]
): string[] {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
  const player = new Player(scenario);
  for (const action of actions) player.act(action);
  return player.stepsAhead().map(({ caption }) => captionText(caption));
}
