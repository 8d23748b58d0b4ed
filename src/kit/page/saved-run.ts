// Keeps a figure's branches and cursor across reloads. They are stored for each browser tab, so two
// tabs never overwrite each other's runs.

import { currentBranch } from '../play/branches.ts';
import type { Place } from '../play/player.svelte.ts';
import type { AnyAction, AnyEvent, AnyScenario, Scenario } from '../play/scenario.ts';

/** A lab with several seeds, or whose runs outlast its version, sets `savedAs`. */
const keyOf = ({ id, version, savedAs }: AnyScenario & { savedAs?: string }): string =>
  `ferrisdb:run:${savedAs ?? `${id}:${version}`}`;

export function saveRun(scenario: AnyScenario, place: Place<AnyAction>): void {
  try {
    sessionStorage.setItem(keyOf(scenario), JSON.stringify(place));
  } catch {
    // Storage is blocked or full. The figure works without it.
  }
}

/** Returns the saved run, unless there is none or it is invalid. */
export function savedRun<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
): Place<A> | undefined {
  try {
    const place: Place<A> = JSON.parse(sessionStorage.getItem(keyOf(scenario)) ?? '');
    const actions = place.branches.list.flatMap(({ history }) => history.actions);
    const isValid = actions.every((action) => scenario.parse(action)) && place.cursor >= 0;
    return isValid && currentBranch(place.branches) ? place : undefined;
  } catch {
    return undefined;
  }
}
