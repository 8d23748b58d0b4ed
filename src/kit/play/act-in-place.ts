// Applies an action from an opening figure's stage without making the reader deal with branches.

import { actionsAt, isCut } from './history.ts';
import type { Player } from './player.svelte.ts';
import type { AnyAction, AnyEvent } from './scenario.ts';

/**
 * Like `player.act`, but does not fork in two cases: an action in the middle of the script discards
 * the rest of the script, and a power cut interrupts the last action. The reader's own actions are
 * never discarded.
 */
export function actInPlace<W, A extends AnyAction, S, E extends AnyEvent>(
  player: Player<W, A, S, E>,
  action: A,
): void {
  const { run, cursor, scenario, branches } = player;
  const all = actionsAt(run, cursor, action);
  const interruptsLast = isCut(action) && all.length > run.history.actions.length;
  if (branches.list.length > 1 || !(interruptsLast || run.history.actions === scenario.script)) {
    player.act(action);
    return;
  }
  // A power cut can fall inside the previous action, so it has to be part of the new history.
  const actions = isCut(action) ? all : all.slice(0, -1);
  player.replace({ ...run.history, actions }, 'script', Number.POSITIVE_INFINITY);
  if (!isCut(action)) player.act(action);
}
