// Reads the narration of a figure without drawing any frames.

import { vi } from 'vitest';
import { Player } from '../../../src/kit/play/player.svelte.ts';
import type { AnyAction, AnyEvent, Scenario } from '../../../src/kit/play/scenario.ts';
import { captionText } from '../../../src/kit/text/caption.ts';

/** Returns the sentences that the figure plays after `press` has operated its player. */
export function sentencesAfter<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  press: (player: Player<W, A, S, E>) => void,
): string[] {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
  const player = new Player(scenario);
  press(player);
  return player.stepsAhead().map(({ caption }) => captionText(caption));
}

/** Returns the caption of each single event of a run, which by default is that of the script. */
export function eventCaptions<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  actions: readonly A[] = scenario.script,
): string[] {
  const player = new Player({ ...scenario, script: actions });
  return player.entries.map(({ index }) => captionText(player.captionAt(index + 1)));
}
