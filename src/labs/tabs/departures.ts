// How long service paused when a tab was closed: the longest that any question of this tab to the
// database took, of those that were under way then or came in the seconds after.

export interface Departure {
  readonly slot: number;
  /** It led the coordinators. */
  readonly led: boolean;
  readonly longestMs: number;
  /** False while it may still grow. */
  readonly isOver: boolean;
}

interface Watched {
  readonly slot: number;
  readonly led: boolean;
  readonly atMs: number;
  longestMs: number;
}

const WATCHED_MS = 3_000;
const KEPT_MAX = 3;
/** So many answers say what is usual. */
const USUAL_COUNT = 31;

export class Departures {
  #watched: readonly Watched[] = [];
  /** When the questions that have no answer yet were asked. */
  readonly #open = new Set<{ readonly sinceMs: number }>();
  /** How long the last answers took. */
  #recentMs: readonly number[] = [];

  left(slot: number, led: boolean, nowMs: number): void {
    const one = { slot, led, atMs: nowMs, longestMs: 0 };
    this.#watched = [one, ...this.#watched].slice(0, KEPT_MAX);
  }

  /** A question is asked; call what this returns when it is answered. */
  asked(nowMs: number): (nowMs: number) => void {
    const question = { sinceMs: nowMs };
    this.#open.add(question);
    return (answeredMs) => {
      this.#open.delete(question);
      this.#recentMs = [answeredMs - question.sinceMs, ...this.#recentMs].slice(0, USUAL_COUNT);
      this.#took(question.sinceMs, answeredMs);
    };
  }

  /** What half of the last answers took at most. */
  get usualMs(): number {
    const sorted = [...this.#recentMs].sort((a, b) => a - b);
    return sorted[sorted.length >> 1] ?? 0;
  }

  /** The newest first. */
  at(nowMs: number): readonly Departure[] {
    for (const { sinceMs } of this.#open) this.#took(sinceMs, nowMs);
    return this.#watched.map(({ slot, led, atMs, longestMs }) => {
      const isWaiting = [...this.#open].some(({ sinceMs }) => sinceMs < atMs + WATCHED_MS);
      return { slot, led, longestMs, isOver: nowMs > atMs + WATCHED_MS && !isWaiting };
    });
  }

  #took(sinceMs: number, untilMs: number): void {
    for (const one of this.#watched)
      if (untilMs >= one.atMs && sinceMs < one.atMs + WATCHED_MS)
        one.longestMs = Math.max(one.longestMs, untilMs - sinceMs);
  }
}
