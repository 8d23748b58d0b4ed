// Applies a changed setting to the run that a figure shows.

import type { Player } from './player.svelte.ts';
import type { AnyAction, AnyEvent } from './scenario.ts';

/** Changes fields of every action with the given verb, and plays the last action again. */
export function rerunWith<W, A extends AnyAction, S, E extends AnyEvent, V extends A['do']>(
  player: Player<W, A, S, E>,
  verb: V,
  change: Partial<Extract<A, { readonly do: V }>>,
): void {
  const { actions } = player.run.history;
  player.actInstead(actions.map((one) => (one.do === verb ? { ...one, ...change } : one)));
}
