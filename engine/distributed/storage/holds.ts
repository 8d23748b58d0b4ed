// Versions that clients hold: they can be read as of for as long as that goes on.
//
//     version    118 ─── 121 ─── 130 ─── ...      each is forgotten after five seconds
//                         └── held by client 100 ──────────────────────> it hasn't asked for a while
//
// 1. A hold is a snapshot of the store where the version ends, and a list of what this server could
//    answer for then. Whatever becomes of its copies later is written behind that snapshot: a range
//    may leave, come back and leave again, and the hold still reads it as it was.
// 2. While there is one, nothing expires on the disk that was alive at its time.
// 3. It is in memory alone. A server that starts again has lost it, and says so when it is asked the
//    next time; the client goes on with another copy. So a disk that is full frees what was held,
//    because its server starts again (replication/full-disk.ts).
// 4. Who doesn't ask again loses it: a client that is gone keeps nothing on a disk.

import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import type { Snapshot } from '../../lsm/snapshots.ts';
import type { Store } from '../../lsm/store.ts';
import type { Message } from '../../raft/message.ts';
import type { Outbox } from '../../wire/outbox.ts';
import type { Calls } from '../client/calls.ts';
import type { DatabaseMessage, MessageOf, Moment } from '../messages.ts';
import type { Version } from '../records.ts';
import { type Copies, contains } from './range-replicas.ts';
import type { Versions } from './versions.ts';

interface Parts {
  readonly store: Store;
  readonly copies: Copies;
  readonly versions: Versions;
  readonly outbox: Outbox<Message | DatabaseMessage>;
  /** What had expired by then may be gone from the store. */
  readonly clock: { readonly ms: number };
  /** Its timers. */
  readonly calls: Pick<Calls, 'later'>;
}

interface Hold extends Moment {
  readonly snapshot: Snapshot;
  readonly parts: readonly KeySpan[];
  readonly sinceTicks: number;
  lapsesAtTicks: number;
}

/** Each costs what is overwritten until the next one. */
const HOLDS_MAX = 1000;
/** Hidden tabs are woken once a minute. */
const HOLD_TICKS = 120_000 * TICKS_PER_MS;

export class Holds {
  readonly #parts: Parts;
  readonly #holdTicks: number;
  /** By who holds it and the number that it has there. */
  readonly #holds = new Map<string, Hold>();
  #isWaiting = false;

  constructor(parts: Parts, holdTicks = HOLD_TICKS) {
    this.#parts = parts;
    this.#holdTicks = holdTicks;
  }

  /** A client wants one, still wants it, or doesn't any more. */
  hear(nowTicks: number, from: NodeId, message: MessageOf<'hold'>): void {
    const { request, isWanted } = message;
    const name = `${from} ${message.hold}`;
    if (!isWanted) this.#end(name);
    const hold = isWanted ? (this.#holds.get(name) ?? this.#take(nowTicks, message)) : undefined;
    if (hold === 'later') {
      this.#parts.outbox.send(from, { type: 'refused', request, reason: 'busy', leader: 0 });
      return;
    }
    if (hold !== undefined) {
      this.#holds.set(name, hold);
      hold.lapsesAtTicks = nowTicks + this.#holdTicks;
      if (!this.#isWaiting) this.#lapseAfter(nowTicks, this.#holdTicks);
    }
    const lapseMs = this.#holdTicks / TICKS_PER_MS;
    this.#parts.outbox.send(from, { type: 'held', request, lapseMs, parts: hold?.parts ?? [] });
  }

  /** What a reader as of `version` sees in the store; undefined when nobody holds that for it. */
  sequenceAt(version: Version, span: KeySpan): number | undefined {
    for (const hold of this.#holds.values())
      if (hold.version === version && hold.parts.some((part) => contains(part, span)))
        return hold.snapshot.sequence;
    return undefined;
  }

  /** The time of the oldest moment that is held. */
  get oldestMs(): number {
    let oldest = Number.POSITIVE_INFINITY;
    for (const { timeMs } of this.#holds.values()) oldest = Math.min(oldest, timeMs);
    return oldest;
  }

  metrics(nowTicks: number): { versionsHeld: number; versionHeldSeconds: number } {
    let sinceTicks = nowTicks;
    for (const hold of this.#holds.values()) sinceTicks = Math.min(sinceTicks, hold.sinceTicks);
    const versionHeldSeconds = Math.floor((nowTicks - sinceTicks) / (1000 * TICKS_PER_MS));
    return { versionsHeld: this.#holds.size, versionHeldSeconds };
  }

  /** Forgets those that nobody has asked for again, as soon as they have lapsed. */
  #lapseAfter(nowTicks: number, pauseTicks: number): void {
    this.#isWaiting = true;
    const dueTicks = nowTicks + pauseTicks;
    const lapse = () => {
      this.#isWaiting = false;
      let nextTicks = Number.POSITIVE_INFINITY;
      for (const [name, { lapsesAtTicks }] of this.#holds)
        if (lapsesAtTicks <= dueTicks) this.#end(name);
        else nextTicks = Math.min(nextTicks, lapsesAtTicks);
      if (this.#holds.size > 0) this.#lapseAfter(dueTicks, nextTicks - dueTicks);
    };
    this.#parts.calls.later(nowTicks, lapse, pauseTicks);
  }

  /** Undefined: it can answer for nothing as of that version. */
  #take(nowTicks: number, { version, timeMs }: Moment): Hold | 'later' | undefined {
    const { store, copies, versions, clock } = this.#parts;
    if (version > versions.applied || this.#holds.size >= HOLDS_MAX) return 'later';
    const sequence = timeMs < clock.ms ? undefined : versions.sequenceAt(version);
    const parts = copies.allAt(version);
    if (sequence === undefined || parts.length === 0) return undefined;
    const snapshot = store.snapshot(sequence);
    return { version, timeMs, snapshot, parts, sinceTicks: nowTicks, lapsesAtTicks: nowTicks };
  }

  #end(name: string): void {
    this.#holds.get(name)?.snapshot.release();
    this.#holds.delete(name);
  }
}
