// Reads and changes the settings of the group commit figure, for both of its views.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { Rules } from './machine.ts';
import { type GroupAction, type groupCommit, RULES } from './scenario.ts';

type GroupPlayer = PlayerOf<typeof groupCommit>;

export function rulesOf({ run }: GroupPlayer): Rules {
  return run.history.actions.findLast((action) => action.do === 'rules') ?? RULES;
}

/** Reruns the same clients with new settings. The cursor keeps its position, or stays at the end. */
export function rerun(player: GroupPlayer, rule: Partial<Rules>, everyTicks?: number): void {
  const { cursor, run } = player;
  const actions = run.history.actions.map((action): GroupAction => {
    if (action.do === 'rules') return { ...action, ...rule };
    return everyTicks === undefined || action.everyTicks === 0 ? action : { ...action, everyTicks };
  });
  const atEnd = cursor === player.length;
  player.replace({ ...run.history, actions }, 'other settings', cursor);
  if (atEnd) player.seek(player.length);
}
