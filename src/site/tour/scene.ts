// A scene is what one stop of the tour shows: a run, its drawing, and the presses that play it. The
// caption is the stop's only text, so the scenario's prompt introduces it and its last step concludes.

import type { Component } from 'svelte';
import type { Caption } from '../../kit/play/caption.ts';
import type { AnyPlayer } from '../../kit/play/player.svelte.ts';
import type { AnyAction } from '../../kit/play/scenario.ts';
import { sentence } from '../../kit/play/sentence.ts';
import { word } from '../../kit/worlds/lsm/words.ts';

export interface Write {
  readonly key: string;
  readonly value: string;
}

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
/** A longer write would not fit its card, and could fill the memtable before its stop. */
export const TEXT_LENGTH_MAX = 16;

export function writeText({ key, value }: Write): Caption {
  return sentence`${word(key)} = ${word(value)}`;
}
