// Plays a figure frame by frame, to compare its sentences with the states that are drawn under them.

import { vi } from 'vitest';
import { Player } from '../../../src/kit/play/player.svelte.ts';
import type { AnyAction, AnyEvent, Scenario } from '../../../src/kit/play/scenario.ts';
import type { Step } from '../../../src/kit/play/steps.ts';
import { captionText } from '../../../src/kit/text/caption.ts';

export const FRAME_MS = 50;

export interface Frame<S> {
  /** The sentence of the current step, which is empty before the first step. */
  readonly sentence: string;
  /** The number of steps that the press has begun to play. */
  readonly step: number;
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
    const steps = new Set<Step>();
    press(player);
    while (player.playing) {
      pending?.((nowMs += FRAME_MS));
      if (player.step) steps.add(player.step);
      const sentence = captionText(player.step?.caption ?? []);
      frames.push({ sentence, step: steps.size, state: player.between?.after ?? player.state });
    }
  }
  clock.mockRestore();
  return frames;
}

/**
 * Returns the state under a step's sentence when it appears. Steps count from 1, without details.
 *
 * @throws if the press has no such step
 */
export function stateUnder<S>(frames: readonly Frame<S>[], step: number): S {
  const frame = frames.find((one) => one.step === step);
  if (!frame) throw new Error(`The press has no step ${step}.`);
  return frame.state;
}
