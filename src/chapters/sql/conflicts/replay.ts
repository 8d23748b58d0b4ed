// Changes one setting of a conflict figure, which replaces its run and shows the result.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { RaceAction, RaceScenario } from './scenario.ts';

export type RacePlayer = PlayerOf<RaceScenario>;

export function settingsOf({ run, scenario }: RacePlayer): RaceAction {
  return (run.history.actions.at(-1) ?? scenario.script[0]) as RaceAction;
}

export function replay(player: RacePlayer, changed: Partial<RaceAction>): void {
  player.actInstead([{ ...settingsOf(player), ...changed }]);
}
