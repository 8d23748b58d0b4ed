// Warns about a transaction's callback that writes through `orm` or `sql` instead of `tx`.
//
//     transaction    read orders ───────────────── COMMIT: conflict, so the callback runs again
//     outer write                  insert order
//
// The outer write commits by itself, so each retry repeats it. It cannot be rejected, because it
// looks like the write of an unrelated caller. The warning therefore needs a streak of attempts:
//
// 1. They have the same first and last statement, and each starts after the previous one conflicted.
// 2. Each conflicts, and encloses a write through the same `sqlDatabase`.
// 3. No attempt with those statements commits in between, as one would under ordinary contention.

import { warnOnce } from '../../api/arguments.ts';
import type { Attempt } from '../../api/transaction-attempt.ts';

const WARNING_CONFLICTS = 5;
/** Bounds the memory for transactions that are never retried. */
const STREAKS_MAX = 64;

export class OuterWrites {
  /** A logical clock, which advances when an attempt or a write starts. */
  #now = 0;
  /** The latest start of a single write, or of a transaction that has committed writes. */
  #writeStart = 0;
  readonly #lastStatements = new WeakMap<Attempt, string>();
  readonly #streaks = new Map<string, { conflicts: number; end: number }>();

  /** Records a statement that writes in its own transaction. */
  onWrite(): void {
    this.#writeStart = ++this.#now;
  }

  /** Records a statement of a longer transaction. */
  onStatement(attempt: Attempt, text: string): void {
    const isFirst = !this.#lastStatements.has(attempt);
    this.#lastStatements.set(attempt, text);
    if (!isFirst) return;
    const start = ++this.#now;
    const key = (): string => `${text};${this.#lastStatements.get(attempt)}`;
    attempt.onConflict ??= [];
    attempt.onConflict.push(() => this.#onConflict(key(), start));
    attempt.onCommit.push(() => {
      if (attempt.state.writes.count > 0) this.#writeStart = Math.max(this.#writeStart, start);
      if (this.#streaks.size > 0) this.#streaks.delete(key());
    });
  }

  #onConflict(key: string, start: number): void {
    const streak = this.#streaks.get(key) ?? { conflicts: 0, end: 0 };
    if (start <= streak.end) return;
    const conflicts = this.#writeStart > start ? streak.conflicts + 1 : 0;
    if (this.#streaks.size === STREAKS_MAX) this.#streaks.clear();
    this.#streaks.set(key, { conflicts, end: this.#now });
    if (conflicts === WARNING_CONFLICTS)
      warnOnce(
        `a transaction conflicted ${WARNING_CONFLICTS} times in a row while the same orm or sql object wrote outside it; if its callback makes that write, each retry stores it again, so write through tx (or sql.in(tx)) instead`,
      );
  }
}
