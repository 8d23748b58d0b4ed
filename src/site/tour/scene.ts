// A scene is what one stop of the tour shows: a run, its drawing, and the presses that play it. The
// caption is the stop's only text, so the scenario's prompt introduces it and its last step concludes.

import type { Component } from 'svelte';
import type { Write } from '../../kit/page/carried-write.ts';
import type { AnyPlayer } from '../../kit/play/player.svelte.ts';
import type { AnyAction } from '../../kit/play/scenario.ts';
import type { Caption } from '../../kit/text/caption.ts';
import { sentence } from '../../kit/text/sentence.ts';
import { word } from '../../systems/store/lsm/words.ts';

export interface Press {
  readonly label: string;
  readonly kind?: 'fault';
  /** Returns the actions to apply. A press without any plays the rest of the script. */
  actionsOf(write: Write): readonly AnyAction[];
}

export interface Scene {
  readonly player: AnyPlayer;
  readonly presses: readonly Press[];
  readonly Drawing: Component<{ player: AnyPlayer }>;
  /** Further properties of the drawing. */
  readonly props?: object;
}

export const DEFAULT_WRITE: Write = { key: 'crab', value: 'red' };

export function writeText({ key, value }: Write): Caption {
  return sentence`${word(key)} = ${word(value)}`;
}

/** Returns the cursor position at which each press starts, which is the end for a future press. */
export function pressStarts({ player, presses }: Scene, write: Write): number[] {
  let actionCount = player.scenario.script.length;
  return presses.map(({ actionsOf }) => {
    const { length } = actionsOf(write);
    const start = player.run.spans[actionCount]?.first ?? player.length;
    actionCount += length;
    return length > 0 ? start : player.posterCursor;
  });
}
