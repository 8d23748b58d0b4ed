// Versions that a cluster keeps for this program for as long as it reads them. A cluster remembers
// five seconds by itself, which is enough for transactions (distributed/client/held-version.ts).
//
//     snapshot, backup, export      held before the first read
//     scan                          held when it still goes on after two seconds

import { EMPTY_BYTES, hex } from '../../base/bytes.ts';
import type { Moment } from '../../distributed/messages.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { SYSTEM_CLOCK } from '../clock.ts';
import type { Question } from './pending-requests.ts';

/** What is read as of. */
export interface ReadMoment extends Moment {
  /** What the clock of this program said then. */
  readonly hereMs: number;
  /** Under which number the cluster holds it, if it does. */
  readonly hold?: number | undefined;
}

export const EVERYTHING: KeySpan = { start: EMPTY_BYTES, end: undefined };

/** Returns a source of hold IDs, which must be unique within one client. */
export function holdIds(): () => number {
  let last = 0;
  return () => ++last;
}

export class ClusterHolds {
  readonly #ask: (question: Question) => Promise<unknown>;
  readonly #held = new Set<number>();
  readonly #nextId: () => number;

  constructor(ask: (question: Question) => Promise<unknown>, nextId: () => number = holdIds()) {
    this.#nextId = nextId;
    this.#ask = ask;
  }

  /** The newest version, held for reads of the span; undefined: the cluster has not answered. */
  async take(span: KeySpan): Promise<ReadMoment | undefined> {
    const hold = this.#begin();
    const moment = await this.#ask({ ask: 'hold', hold, ...inDigits(span) }).catch(
      (error: unknown) => {
        void this.release(hold);
        throw error;
      },
    );
    if (moment !== undefined) return { ...(moment as Moment), hereMs: SYSTEM_CLOCK.nowMs(), hold };
    this.release(hold);
    return undefined;
  }

  /** Holds a moment that is read as of already, if that takes long. */
  later(span: KeySpan, moment: ReadMoment): ReadMoment {
    const hold = this.#begin();
    const { version, timeMs } = moment;
    const question = { ask: 'hold later', hold, moment: { version, timeMs } } as const;
    void this.#tell({ ...question, ...inDigits(span) });
    return { ...moment, hold };
  }

  /** Nobody reads as of it any more. */
  async release(hold: number | undefined): Promise<void> {
    if (hold !== undefined && this.#held.delete(hold)) await this.#tell({ ask: 'release', hold });
  }

  /** Resolves when servers have been told. */
  async releaseAll(): Promise<void> {
    await Promise.all([...this.#held].map((hold) => this.release(hold)));
  }

  #begin(): number {
    const id = this.#nextId();
    this.#held.add(id);
    return id;
  }

  /** If the client has ended, so have its holds. */
  async #tell(question: Question): Promise<void> {
    await this.#ask(question).catch(() => {});
  }
}

function inDigits({ start, end }: KeySpan): { start: string; end: string | null } {
  return { start: hex(start), end: end === undefined ? null : hex(end) };
}
