// A button that shows a whole crash with one press.

import type { Player } from './player.svelte.ts';
import type { AnyAction, AnyEvent } from './scenario.ts';

/**
 * Cuts the power at the cursor, unless it is off, and applies `restart`. Playback begins with the
 * restart, so its first step should describe the machine without power.
 */
export function cutAndRestart<W, A extends AnyAction, S, E extends AnyEvent>(
  player: Player<W, A, S, E>,
  restart: NoInfer<A>,
): void {
  player.act({ do: 'cut' } as A);
  player.act(restart);
}
