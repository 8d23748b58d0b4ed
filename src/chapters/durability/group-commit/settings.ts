// Reads the settings of the group commit figure from its history.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { type groupCommit, RULES } from './scenario.ts';
import type { Load, Rules } from './world.ts';

export type GroupPlayer = PlayerOf<typeof groupCommit>;

export function rulesOf({ run }: GroupPlayer): Rules {
  return run.history.actions.findLast((action) => action.do === 'rules') ?? RULES;
}

export function loadOf({ run }: GroupPlayer): Load | undefined {
  return run.history.actions.find((action) => action.do === 'serve');
}
