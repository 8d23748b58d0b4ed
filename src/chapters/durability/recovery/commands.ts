// The commands of the crash figure. Its run has at most one power cut, and every command first
// takes that cut back.

import { cutAndRestart } from '../../../kit/play/crash.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { restartAt } from './outcome.ts';
import type { crashAnywhere } from './scenario.ts';
import { type DiskChoice, HONEST_DISK } from './world.ts';

export type CrashPlayer = PlayerOf<typeof crashAnywhere>;

/** Returns the disk behavior of the current history. */
export function diskOf({ run }: CrashPlayer): DiskChoice {
  return run.history.actions.find((action) => action.do === 'disk') ?? HONEST_DISK;
}

/** Returns the cursor position at which the power is cut, or Infinity if it never is. */
export function cutCursorOf({ entries }: CrashPlayer): number {
  return entries.find(({ event }) => event.type === 'power.cut')?.index ?? Infinity;
}

/** Reruns the writes without a power cut, up to the same position, with a change to the disk. */
export function rerun(player: CrashPlayer, change: Partial<DiskChoice> = {}): void {
  const { history } = player.run;
  const done = history.actions.filter((action) => !/^(disk|cut|restart)$/.test(action.do));
  // A power cut discards the rest of the script, which returns unless the reader departed from it.
  const script = player.scenario.script.slice(1);
  const isScript = JSON.stringify(done) === JSON.stringify(script.slice(0, done.length));
  const actions = [
    { do: 'disk', ...diskOf(player), ...change } as const,
    ...(isScript ? script : done),
  ];
  player.replace({ ...history, actions }, 'script', Math.min(player.cursor, cutCursorOf(player)));
}

/** Cuts the power at the cursor and plays the recovery. */
export function crash(player: CrashPlayer, change: Partial<DiskChoice> = {}): void {
  rerun(player, change);
  cutAndRestart(player, restartAt(player.cursor, diskOf(player)));
}
