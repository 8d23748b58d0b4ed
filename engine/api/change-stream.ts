// The result of `db.changes` and `sql.changes`: commits for a `for await` loop.
//
//     read-log.ts ──> a decoder of keys or of rows ──> ChangeStream ──> the loop
//
// The stream drops the commits that have no changes for its consumer. The consumer's saved position
// would then expire if its range were idle, so the stream occasionally yields an empty commit.

import { FerrisError, isFerrisError } from '../base/errors.ts';
import { describeType, type KnownOptions } from '../base/options.ts';
import { type Position, parsePosition } from '../lsm/change-log.ts';
import { checkSignal } from './arguments.ts';
import { ASYNC_DISPOSE } from './dispose.ts';
import { Handle } from './handle.ts';
import type { SubscriptionHome } from './subscription.ts';

/** The options of every change stream. */
export interface ChangeStreamOptions {
  /**
   * The position of the last commit that was processed. Without one, the stream starts with a copy
   * of the current data.
   */
  readonly after?: string | null | undefined;
  /** If false, the loop ends after the commits that precede its start. Default true. */
  readonly follow?: boolean | undefined;
  /** The interval between empty commits, which report progress past other keys. Default 30,000. */
  readonly progressMs?: number | undefined;
  /** Cancels the stream when aborted. The loop then throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

export const CHANGE_STREAM_OPTIONS: KnownOptions<ChangeStreamOptions> = {
  after: true,
  follow: true,
  progressMs: true,
  signal: true,
};

/** A committed transaction, or a part of a copy or an import. `C` is the type of a change. */
export interface ChangeCommit<C> {
  /** Pass it as `after` to continue with the next commit. */
  readonly position: string;
  /** The commit time, in milliseconds since 1970. */
  readonly timeMs: number;
  /** The changes in the order in which they apply. */
  readonly changes: C[];
  /** True for every part of a copy or an import except the last. */
  readonly isPartial: boolean;
}

/** A commit, or undefined after a wait. A commit that ends parts is never dropped. */
type Decoded<C> = (ChangeCommit<C> & { readonly endsParts: boolean }) | undefined;

export type DecodedCommits<C> = AsyncGenerator<Decoded<C>, void, void>;

/** The position of an unfinished copy. */
export const COPYING = 'copying';

/** Returns undefined for a copy. @throws FERRIS_INVALID_ARGUMENT */
export function positionIn(text: string): Position | undefined {
  const position = typeof text === 'string' ? parsePosition(text) : undefined;
  if (position !== undefined || text === COPYING) return position;
  const given = typeof text === 'string' ? JSON.stringify(text.slice(0, 50)) : describeType(text);
  throw invalid(`after must be the position of a commit or a snapshot, not ${given}`);
}

/** The commits after a position, in commit order. It can be iterated once. */
export class ChangeStream<C> extends Handle implements AsyncIterable<ChangeCommit<C>> {
  readonly #source: DecodedCommits<C>;
  readonly #signal: AbortSignal | undefined;
  readonly #progressMs: number;
  /** Reports whether FERRIS_CLOSED is the normal end of the stream. */
  readonly #endsWithDatabase: () => boolean;
  #position: string;
  #isUsed = false;
  #isClosed = false;
  /** Ends the wait for the source. Undefined unless the loop is waiting. */
  #wake: (() => void) | undefined;

  /** @internal */
  constructor(
    { isClosed }: SubscriptionHome,
    { after, follow = true, progressMs = 30_000, signal }: ChangeStreamOptions,
    open: (after: string, follow: boolean) => DecodedCommits<C>,
  ) {
    super();
    if (typeof follow !== 'boolean') throw invalid('follow must be true or false');
    if (typeof progressMs !== 'number' || !(progressMs >= 0))
      throw invalid(`progressMs must be a non-negative number, not ${String(progressMs)}`);
    this.#signal = checkSignal(signal);
    this.#progressMs = progressMs;
    this.#position = after ?? COPYING;
    this.#source = open(this.#position, follow);
    this.#endsWithDatabase = follow && isClosed?.() === false ? isClosed : () => false;
  }

  /**
   * The position of the last commit that was yielded, or skipped because it had no changes in the
   * range. Save it only between iterations, or after the loop has ended without an error.
   */
  get position(): string {
    return this.self().#position;
  }

  [Symbol.asyncIterator](): AsyncGenerator<ChangeCommit<C>, void, void> {
    const self = this.self();
    const message = 'a change stream can be read only once; call changes({ after }) again';
    if (self.#isUsed) throw new FerrisError('FERRIS_CLOSED', message);
    self.#isUsed = true;
    return self.#commits();
  }

  /** Ends the loop without an error, even if it is waiting for a commit. */
  async close(): Promise<void> {
    const self = this.self();
    const wasClosed = self.#isClosed;
    const isWaiting = self.#wake !== undefined;
    self.#isClosed = true;
    self.#wake?.();
    if (wasClosed) return;
    // A source that is waiting for the backend returns only after the response.
    const returned = self.#source.return();
    if (!isWaiting) await returned;
  }

  [ASYNC_DISPOSE](): Promise<void> {
    return this.close();
  }

  async *#commits(): AsyncGenerator<ChangeCommit<C>, void, void> {
    const abort = (): void => void this.close();
    this.#signal?.addEventListener('abort', abort);
    let unreported: ChangeCommit<C> | undefined;
    let reportedMs = performance.now();
    try {
      for (let step = await this.#next(); !step.done; step = await this.#next()) {
        if (step.value !== undefined) {
          const { position, timeMs, changes, isPartial } = step.value;
          unreported = { position, timeMs, changes, isPartial };
          this.#position = position;
        }
        if (unreported === undefined) continue;
        const isNeeded = unreported.changes.length > 0 || step.value?.endsParts;
        if (!isNeeded && performance.now() - reportedMs < this.#progressMs) continue;
        yield unreported;
        unreported = undefined;
        reportedMs = performance.now();
      }
      this.#signal?.throwIfAborted();
    } catch (error) {
      if (!isFerrisError(error, 'FERRIS_CLOSED') || !this.#endsWithDatabase()) throw error;
    } finally {
      this.#signal?.removeEventListener('abort', abort);
      await this.close();
    }
  }

  /** Returns the source's next step, or the end as soon as the stream is closed or aborted. */
  #next(): Promise<IteratorResult<Decoded<C>, void>> {
    return new Promise<IteratorResult<Decoded<C>, void>>((resolve, reject) => {
      this.#wake = () => resolve({ done: true, value: undefined });
      if (this.#isClosed || this.#signal?.aborted) this.#wake();
      else this.#source.next().then(resolve, reject);
    }).finally(() => {
      this.#wake = undefined;
    });
  }
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
