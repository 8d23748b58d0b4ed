// Changes one setting of a conflict figure, which replaces its run and shows the result.

import { scriptOf } from '../../../kit/play/history.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { RaceAction, RaceScenario } from './scenario.ts';

export type RacePlayer = PlayerOf<RaceScenario>;

export function settingsOf({ run, scenario }: RacePlayer): RaceAction {
  return (run.history.actions.at(-1) ?? scenario.script[0]) as RaceAction;
}

export function replay(player: RacePlayer, changed: Partial<RaceAction>): void {
  const action = { ...settingsOf(player), ...changed };
  const history = { ...scriptOf(player.scenario), actions: [action] };
  player.replace(history, player.scenario.label(action), Number.POSITIVE_INFINITY);
}
