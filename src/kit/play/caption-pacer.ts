// Paces the caption of a live run, whose conditions can change faster than anyone can read.

import { readingMs } from './pace.ts';

export class CaptionPacer {
  #shown = '';
  #readAtMs = 0;
  #actions: unknown;

  /**
   * Returns the caption to display. During playback, a caption stays for its reading time, unless
   * the reader acts. A paused run always shows the current caption.
   *
   * @param nowMs the position of the run, in milliseconds of playback at speed 1
   * @param actions the reader's actions, as an array that is replaced when they change
   */
  pace(current: string, nowMs: number, isPlaying: boolean, actions: readonly unknown[]): string {
    if (!isPlaying || actions !== this.#actions) this.#readAtMs = 0;
    this.#actions = actions;
    if (current !== this.#shown && nowMs >= this.#readAtMs) {
      this.#shown = current;
      this.#readAtMs = nowMs + readingMs([current]);
    }
    return this.#shown;
  }
}
