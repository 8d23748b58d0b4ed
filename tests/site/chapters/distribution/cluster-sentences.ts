// Returns what a reader is told after pressing buttons in a figure.

import { vi } from 'vitest';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import type { AnyAction, AnyScenario } from '../../../../src/kit/play/scenario.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';

/** Applies the actions from the opening position, and returns the sentences of the last one. */
export function sentencesOf<A extends AnyAction>(scenario: AnyScenario, ...actions: A[]): string[] {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  const player = new Player(scenario);
  let sentences: string[] = [];
  for (const action of actions) {
    player.act(action);
    sentences = player.stepsAhead().map(({ caption }) => captionText(caption));
    player.seek(player.length);
  }
  return sentences;
}
