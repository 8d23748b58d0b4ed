// Makes the suggested press of a figure without drawing any frame.

import { vi } from 'vitest';
import { captionText } from '../../../../src/kit/play/caption.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import type { AnyAction, AnyScenario } from '../../../../src/kit/play/scenario.ts';

/** Returns the sentences that follow a press: of the first button, unless `action` is given. */
export function sentencesOf(scenario: AnyScenario, action?: AnyAction): string[] {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
  const player = new Player(scenario);
  player.act(action ?? player.buttons[0]?.action);
  return player.stepsAhead().map(({ caption }) => captionText(caption));
}
