// Measures the outage after a tab closes, as the highest latency among this tab's requests that
// were in flight at the time or started in the following seconds.

export interface Departure {
  readonly slot: number;
  /** Whether the closed tab was the leader. */
  readonly led: boolean;
  readonly longestMs: number;
  /** False while `longestMs` can still grow. */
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
/** The number of recent requests from which the median latency is computed. */
const USUAL_COUNT = 31;

export class Departures {
  #watched: readonly Watched[] = [];
  /** The start times of the requests in flight. */
  readonly #open = new Set<{ readonly sinceMs: number }>();
  /** The latencies of the most recent requests. */
  #recentMs: readonly number[] = [];

  left(slot: number, led: boolean, nowMs: number): void {
    const one = { slot, led, atMs: nowMs, longestMs: 0 };
    this.#watched = [one, ...this.#watched].slice(0, KEPT_MAX);
  }

  /** Records the start of a request. Call the returned function when it completes. */
  asked(nowMs: number): (nowMs: number) => void {
    const question = { sinceMs: nowMs };
    this.#open.add(question);
    return (answeredMs) => {
      this.#open.delete(question);
      this.#recentMs = [answeredMs - question.sinceMs, ...this.#recentMs].slice(0, USUAL_COUNT);
      this.#took(question.sinceMs, answeredMs);
    };
  }

  /** The median latency of recent requests. */
  get usualMs(): number {
    const sorted = [...this.#recentMs].sort((a, b) => a - b);
    return sorted[sorted.length >> 1] ?? 0;
  }

  /** Returns the departures, newest first. */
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
