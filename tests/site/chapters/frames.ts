// Plays a figure frame by frame, to compare its sentences with the states that are drawn under them.

import { vi } from 'vitest';
import { captionText } from '../../../src/kit/play/caption.ts';
import { Player } from '../../../src/kit/play/player.svelte.ts';
import type { AnyAction, AnyEvent, Scenario } from '../../../src/kit/play/scenario.ts';

export const FRAME_MS = 50;

export interface Frame<S> {
  /** The sentence of the current step, which is empty before the first step. */
  readonly sentence: string;
  /** In a continuous step, the state toward which the drawing moves. */
  readonly state: S;
}

/** Plays each press to its end, and returns the frames of the last one. */
export function framesOf<W, A extends AnyAction, S, E extends AnyEvent>(
  scenario: Scenario<W, A, S, E>,
  ...presses: ((player: Player<W, A, S, E>) => void)[]
): Frame<S>[] {
  let pending: ((nowMs: number) => void) | undefined;
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.stubGlobal('requestAnimationFrame', (callback: typeof pending) => (pending = callback));
  vi.stubGlobal('cancelAnimationFrame', () => {});
  const player = new Player(scenario);
  let frames: Frame<S>[] = [];
  for (const press of presses) {
    frames = [];
    press(player);
    while (player.playing) {
      pending?.((nowMs += FRAME_MS));
      const state = player.between?.after ?? player.state;
      frames.push({ sentence: captionText(player.step?.caption ?? []), state });
    }
  }
  clock.mockRestore();
  return frames;
}

/** Returns the state in the first frame whose sentence matches. @throws if there is none */
export function stateUnder<S>(frames: readonly Frame<S>[], sentence: RegExp): S {
  const frame = frames.find((one) => sentence.test(one.sentence));
  if (!frame) throw new Error(`No sentence matches ${sentence}.`);
  return frame.state;
}
