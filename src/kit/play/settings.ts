// Applies changed settings to the run that a figure shows. `rerunWith` works on any run. The other
// functions are for a run that is a single action, which holds all of the settings.

import { EVENTS_MAX, scriptOf } from './history.ts';
import type { Player } from './player.svelte.ts';
import type { AnyAction, AnyEvent } from './scenario.ts';

/** Returns the action that the figure's controls show. */
export function settingsOf<W, A extends AnyAction, S, E extends AnyEvent>({
  run,
  scenario,
}: Player<W, A, S, E>): A {
  return (run.history.actions.at(-1) ?? scenario.script.at(-1)) as A;
}

/** Runs the figure with changed settings, and plays its steps. */
export function playWith<W, A extends AnyAction, S, E extends AnyEvent>(
  player: Player<W, A, S, E>,
  changed: NoInfer<Partial<A>>,
): void {
  player.actInstead([{ ...settingsOf(player), ...changed }]);
}

/** Runs the figure with changed settings, and shows the result at once, as a drag requires. */
export function showWith<W, A extends AnyAction, S, E extends AnyEvent>(
  player: Player<W, A, S, E>,
  changed: NoInfer<Partial<A>>,
): void {
  const { scenario } = player;
  const action = { ...settingsOf(player), ...changed };
  player.replace({ ...scriptOf(scenario), actions: [action] }, scenario.label(action), EVENTS_MAX);
}

/** Changes fields of every action with the given verb, and plays the last action again. */
export function rerunWith<W, A extends AnyAction, S, E extends AnyEvent, V extends A['do']>(
  player: Player<W, A, S, E>,
  verb: V,
  change: Partial<Extract<A, { readonly do: V }>>,
): void {
  const { actions } = player.run.history;
  player.actInstead(actions.map((one) => (one.do === verb ? { ...one, ...change } : one)));
}
