// A scenario with steps and details, and a frame loop that tests advance by hand.

import { beforeEach, vi } from 'vitest';
import type { AnyPlayer } from '../../../../src/kit/play/player.svelte.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { ledger } from './ledger.ts';

export const PROMPT = 'Press the button.';
export const write = (count: number) => ({ do: 'write', count }) as const;

/** It opens after the script's first write. Each write has two steps and a detail. */
export const narrated: typeof ledger = {
  ...ledger,
  prompt: PROMPT,
  poster: () => 5,
  narrate: ({ action, entries }) => {
    if (action.do !== 'write') return [{ caption: action.do }];
    return [
      { caption: `begin ${action.count}`, at: entries[0] },
      { caption: `detail ${action.count}`, at: entries[1], isDetail: true },
      { caption: `end ${action.count}` },
    ];
  },
};

const FRAME_MS = 100;
let frame: ((nowMs: number) => void) | undefined;
let nowMs = 0;

export function useFrames(): void {
  beforeEach(() => {
    vi.stubGlobal('requestAnimationFrame', (callback: typeof frame) => (frame = callback));
    vi.stubGlobal('cancelAnimationFrame', () => {});
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
    return () => clock.mockRestore();
  });
}

/** Plays until the figure rests, and returns the time and the captions that it has shown. */
export function watch(player: AnyPlayer, msMax = Infinity) {
  const captions: string[] = [];
  let ms = 0;
  for (; player.isMoving && ms < msMax; ms += FRAME_MS) {
    frame?.((nowMs += FRAME_MS));
    const caption = captionText(player.caption);
    if (caption !== captions.at(-1)) captions.push(caption);
  }
  return { ms, captions };
}

/** Returns the caption at which the figure comes to rest. */
export function settle(player: AnyPlayer): string {
  watch(player);
  return captionText(player.caption);
}
