// The reader's choice of disk behavior in the crash figure, shared by its two views.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { crashAnywhere } from './scenario.ts';
import { type CrashAction, type DiskChoice, HONEST_DISK } from './world.ts';

type CrashPlayer = PlayerOf<typeof crashAnywhere>;

/** Returns the disk behavior of the current history. */
export function diskOf({ run }: CrashPlayer): DiskChoice {
  return run.history.actions.find((action) => action.do === 'disk') ?? HONEST_DISK;
}

/** Reruns the history with different disk behavior and preserves the cursor position. */
export function changeDisk(player: CrashPlayer, change: Partial<DiskChoice>): void {
  const { history } = player.run;
  const rest = history.actions.filter((action) => action.do !== 'disk');
  const actions: CrashAction[] = [{ do: 'disk', ...diskOf(player), ...change }, ...rest];
  player.replace({ ...history, actions }, 'script', player.cursor);
}
