// A button that shows a whole crash with one press.

import type { AnyPlayer } from './player.svelte.ts';
import type { AnyAction } from './scenario.ts';

/**
 * Cuts the power at the cursor, unless it is off, and applies `restart`. Playback begins with the
 * restart, so its first step should describe the machine without power.
 */
export function cutAndRestart(player: AnyPlayer, restart: AnyAction): void {
  player.act({ do: 'cut' });
  player.act(restart);
}
