// Reruns the skip list figure's history with different node heights.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { SEARCH, type skipList } from './scenario.ts';
import { KEYS, LEVELS, type ListAction, nameOfKey } from './world.ts';

type ListPlayer = PlayerOf<typeof skipList>;

/** Returns the actions on the small list that the reader has seen. */
function actionsSeen({ run, cursor }: ListPlayer): ListAction[] {
  return run.history.actions.filter(
    (action, i) => action.do !== 'search-large' && (i === 0 || (run.spans[i]?.first ?? 0) < cursor),
  );
}

/** Ends on a search, and shows its cost at once, so that the reader can try many heights in a row. */
function rebuild(player: ListPlayer, actions: readonly ListAction[]): void {
  player.actInstead(actions.at(-1)?.do === 'search' ? actions : [...actions, SEARCH]);
  player.seek(player.length);
}

/** Starts again from the initial keys with these heights, and repeats the last search. */
export function setHeights(player: ListPlayer, heights: readonly number[]): void {
  const searches = actionsSeen(player).filter((action) => action.do === 'search');
  rebuild(player, [{ do: 'build', heights }, ...searches.slice(-1)]);
}

/** Raises a node by one level, wrapping around to height 1 after the maximum. */
export function raise(player: ListPlayer, key: string): void {
  const next = (height: number) => (height % LEVELS) + 1;
  const nth = KEYS.indexOf(key);
  const actions = actionsSeen(player).map((action) => {
    if (action.do === 'build')
      return { ...action, heights: action.heights.map((h, i) => (i === nth ? next(h) : h)) };
    return action.do === 'insert' && nameOfKey(action.key) === key
      ? { ...action, height: next(action.height) }
      : action;
  });
  rebuild(player, actions);
}
