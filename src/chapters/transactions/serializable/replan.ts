// Changes to the plan of the validation figure. Each one replaces the run and shows its result.

import { scriptOf } from '../../../kit/play/history.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { ValidationScenario } from './scenario.ts';
import type { ValidationAction } from './world.ts';

export type ValidationPlayer = PlayerOf<ValidationScenario>;

export function replan(player: ValidationPlayer, changed: Partial<ValidationAction>): void {
  const action = { ...player.state.plan, ...changed };
  const history = { ...scriptOf(player.scenario), actions: [action] };
  player.replace(history, player.scenario.label(action), Number.POSITIVE_INFINITY);
}

/** Adds or removes Bob's booking at this hour. */
export function setBooking(player: ValidationPlayer, hour: number, isBooked: boolean): void {
  const others = player.state.plan.others.filter((one) => one !== hour);
  replan(player, { others: isBooked ? [...others, hour] : others });
}
