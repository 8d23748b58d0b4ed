// Reruns the skip list figure's history with different node heights.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { skipList } from './scenario.ts';
import { KEYS, LEVELS, type ListAction } from './world.ts';

type ListPlayer = PlayerOf<typeof skipList>;

/** Shows the result at once, so that the reader can try many heights in a row. */
function rebuild(player: ListPlayer, change: (action: ListAction) => ListAction): void {
  const actions = player.run.history.actions.filter((action) => action.do !== 'search-large');
  player.actInstead(actions.map(change));
  player.seek(player.length);
}

/** Sets the heights of the initial nodes. */
export function setHeights(player: ListPlayer, heights: readonly number[]): void {
  rebuild(player, (action) => (action.do === 'build' ? { ...action, heights } : action));
}

/** Raises a node by one level, wrapping around to height 1 after the maximum. */
export function raise(player: ListPlayer, key: string): void {
  const next = (height: number) => (height % LEVELS) + 1;
  const nth = KEYS.indexOf(key);
  rebuild(player, (action) => {
    if (action.do === 'build')
      return { ...action, heights: action.heights.map((h, i) => (i === nth ? next(h) : h)) };
    return action.do === 'insert' && action.key === key
      ? { ...action, height: next(action.height) }
      : action;
  });
}
