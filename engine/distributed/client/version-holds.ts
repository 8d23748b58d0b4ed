// The versions that a client holds for its application, so that they stay readable beyond the
// five-second version window. The application identifies each hold by an ID of its own choosing.

import { TICKS_PER_MS } from '../../env/program.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import type { ReadPoint } from '../messages.ts';
import type { Done } from './context.ts';
import type { DatabaseClient } from './database-client.ts';
import { HeldVersion, type HoldResult } from './held-version.ts';
import { rethrow, runSteps, type Steps, waitFor } from './steps.ts';

/** Most scans finish within this time, and their version stays readable for three more seconds. */
const LATER_TICKS = 2_000 * TICKS_PER_MS;

export class VersionHolds {
  readonly #client: DatabaseClient;
  readonly #holds = new Map<number, HeldVersion>();
  /** The deferred holds and the times at which to take them, earliest first. */
  readonly #later = new Map<HeldVersion, number>();
  #isWaiting = false;

  constructor(client: DatabaseClient) {
    this.#client = client;
  }

  /** Holds the latest version. The result is undefined if no version could be held. */
  hold(hold: number, span: KeySpan, done: Done<ReadPoint | undefined>): void {
    runSteps(this.#hold(hold, span), done, rethrow);
  }

  /** Holds a version that is already being read, unless it is released within two seconds. */
  holdLater(hold: number, span: KeySpan, readPoint: ReadPoint): void {
    const held = new HeldVersion(this.#client, readPoint, span);
    this.#holds.set(hold, held);
    this.#later.set(held, this.#client.nowTicks + LATER_TICKS);
    if (!this.#isWaiting) this.#wait(LATER_TICKS);
  }

  /**
   * Takes a deferred hold at once. It waits for at most two timeouts and then continues in the
   * background, so that an unavailable range does not block the reads of other ranges.
   */
  holdNow(hold: number, done: () => void): void {
    const held = this.#holds.get(hold);
    if (held === undefined || !this.#later.delete(held)) {
      done();
      return;
    }
    const { calls, nowTicks, timeoutTicks } = this.#client;
    let isDone = false;
    const finish = (): void => {
      if (isDone) return;
      isDone = true;
      calls.cancelLater(timeout);
      done();
    };
    const timeout = calls.later(nowTicks, finish, 2 * timeoutTicks);
    runSteps(held.take(), finish, rethrow);
  }

  get(hold: number | undefined): HeldVersion | undefined {
    return hold === undefined ? undefined : this.#holds.get(hold);
  }

  release(hold: number): void {
    const held = this.#holds.get(hold);
    if (held === undefined) return;
    this.#holds.delete(hold);
    this.#later.delete(held);
    held.release();
  }

  #wait(ticks: number): void {
    this.#isWaiting = true;
    this.#client.calls.later(this.#client.nowTicks, () => this.#holdDue(), ticks);
  }

  #holdDue(): void {
    this.#isWaiting = false;
    const { nowTicks } = this.#client;
    for (const [held, atTicks] of this.#later) {
      if (atTicks > nowTicks) {
        this.#wait(atTicks - nowTicks);
        return;
      }
      this.#later.delete(held);
      runSteps(held.take(), () => {}, rethrow);
    }
  }

  /** Any recent version will do, so if one expires before it is held, this tries a newer one. */
  *#hold(hold: number, span: KeySpan): Steps<ReadPoint | undefined> {
    const client = this.#client;
    const giveUpAtTicks = client.nowTicks + client.totalTimeoutTicks;
    let result: HoldResult = 'too old';
    while (result === 'too old' && client.nowTicks < giveUpAtTicks) {
      const readPoint = yield* waitFor<ReadPoint | undefined>((resume) => client.begin(resume));
      if (readPoint === undefined) return undefined;
      const held = new HeldVersion(client, readPoint, span);
      this.#holds.set(hold, held);
      result = yield* held.take();
      if (result === 'held') return readPoint;
      if (this.#holds.get(hold) !== held) return undefined; // released in the meantime
    }
    this.#holds.delete(hold);
    return undefined;
  }
}
