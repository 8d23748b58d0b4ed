// Reads and changes the settings of the group commit figure, for both of its views.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { Load, Rules } from './machine.ts';
import { type groupCommit, RULES } from './scenario.ts';

export type GroupPlayer = PlayerOf<typeof groupCommit>;

export function rulesOf({ run }: GroupPlayer): Rules {
  return run.history.actions.findLast((action) => action.do === 'rules') ?? RULES;
}

export function loadOf({ run }: GroupPlayer): Load | undefined {
  return run.history.actions.find((action) => action.do === 'serve');
}
