// Versions that a program outside of a simulation wants to read as of for longer than five seconds.

import { fromHex } from '../../base/bytes.ts';
import type { DatabaseClient } from '../../distributed/client/database-client.ts';
import { HeldVersion, type HoldResult } from '../../distributed/client/held-version.ts';
import { rethrow, runSteps, type Steps, waitFor } from '../../distributed/client/steps.ts';
import type { Moment } from '../../distributed/messages.ts';
import { TICKS_PER_MS } from '../../env/program.ts';
import type { KeySpan } from '../../lsm/key-span.ts';

export type HoldCall =
  /** Its answer is the moment that is held now; undefined: none could be. */
  | {
      readonly ask: 'hold';
      /** The program's own number for it. */
      readonly hold: number;
      readonly start: string;
      readonly end: string | null;
    }
  /** The same of a moment that is read as of already, and only if it still is after two seconds. */
  | {
      readonly ask: 'hold later';
      readonly hold: number;
      readonly start: string;
      readonly end: string | null;
      readonly moment: Moment;
    }
  /** Nobody reads as of it any more. */
  | { readonly ask: 'release'; readonly hold: number };

/** Most scans are over by then, and what they read is remembered for three seconds more. */
const LATER_TICKS = 2_000 * TICKS_PER_MS;

export class GuestHolds {
  readonly #client: DatabaseClient;
  readonly #holds = new Map<number, HeldVersion>();
  /** Those that aren't held yet, and when they are to be: the first to come first. */
  readonly #later = new Map<HeldVersion, number>();
  #isWaiting = false;

  constructor(client: DatabaseClient) {
    this.#client = client;
  }

  do(call: HoldCall, answer: (value: unknown) => void): void {
    if (call.ask === 'release') {
      this.#release(call.hold);
      answer('released');
      return;
    }
    const span = {
      start: fromHex(call.start),
      end: call.end === null ? undefined : fromHex(call.end),
    };
    if (call.ask === 'hold') {
      runSteps(this.#hold(call.hold, span), answer, rethrow);
      return;
    }
    const held = new HeldVersion(this.#client, call.moment, span);
    this.#holds.set(call.hold, held);
    this.#later.set(held, this.#client.nowTicks + LATER_TICKS);
    if (!this.#isWaiting) this.#wait(LATER_TICKS);
    answer('later');
  }

  get(hold: number | undefined): HeldVersion | undefined {
    return hold === undefined ? undefined : this.#holds.get(hold);
  }

  #release(hold: number): void {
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

  /** A version is as good as the next one, so when one is gone before it is held, that is tried. */
  *#hold(hold: number, span: KeySpan): Steps<Moment | undefined> {
    const client = this.#client;
    const giveUpAtTicks = client.nowTicks + client.patienceTicks;
    let result: HoldResult = 'too old';
    while (result === 'too old' && client.nowTicks < giveUpAtTicks) {
      const moment = yield* waitFor<Moment | undefined>((resume) => client.begin(resume));
      if (moment === undefined) return undefined;
      const held = new HeldVersion(client, moment, span);
      this.#holds.set(hold, held);
      result = yield* held.take();
      if (result === 'held') return moment;
      if (this.#holds.get(hold) !== held) return undefined; // released meanwhile
    }
    this.#holds.delete(hold);
    return undefined;
  }
}
