// The buttons of a figure that tells a fixed story, one move at a time.

import type { AnyPlayer } from '../../../kit/play/player.svelte.ts';
import type { Button } from '../../../kit/ui/Actions.svelte';
import type { RaftAction } from '../actions.ts';

export interface Move {
  readonly label: string;
  /** The story from its start to the end of this move. Moves of equal length are alternatives. */
  readonly actions: readonly RaftAction[];
}

/** Offers the next moves. After an ending, it offers the other endings and a fresh start. */
export function storyButtons(player: AnyPlayer, moves: readonly Move[]): Button<RaftAction>[] {
  const { spans, history } = player.run;
  const begun = spans.filter(({ first }) => first < player.cursor).length;
  const next = moves.find(({ actions }) => actions.length > begun) ?? moves.at(-1);
  const played = JSON.stringify(history.actions.slice(0, begun).map(player.scenario.label));
  const offered = moves.filter(
    ({ actions }) =>
      actions.length === next?.actions.length &&
      JSON.stringify(actions.map(player.scenario.label)) !== played,
  );
  const isOver = begun >= (next?.actions.length ?? 0);
  const buttons = offered.map(({ label, actions }) => ({
    label: isOver ? `${label} instead` : label,
    action: () => player.actInstead(actions),
    isManual: isOver, // under Step, another ending would look like the next moment of this one
  }));
  return isOver
    ? [...buttons, { label: 'Start over', action: () => player.reset(), isManual: true }]
    : buttons;
}
