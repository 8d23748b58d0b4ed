// Changes to the plan of the validation figure. Each one replaces the run and plays its commit.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { settingsOf, showWith } from '../../../kit/play/settings.ts';
import type { validation } from './scenario.ts';
import type { ValidationAction } from './world.ts';

export type ValidationPlayer = PlayerOf<typeof validation>;

export function commitWith(player: ValidationPlayer, changed: Partial<ValidationAction>): void {
  showWith(player, changed);
  player.seek(player.posterCursor);
  player.play();
}

/** Adds or removes Bob's booking at this hour. */
export function setBooking(player: ValidationPlayer, hour: number, isBooked: boolean): void {
  const others = settingsOf(player).others.filter((one) => one !== hour);
  commitWith(player, { others: isBooked ? [...others, hour] : others });
}
