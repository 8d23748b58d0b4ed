// Holds: leases with which clients keep a version readable beyond the five-second window.
//
//     version    118 ─── 121 ─── 130 ─── ...      each is dropped after five seconds
//                         └── held by client 100 ──────────────────────> until renewals stop
//
// 1. A hold is a store snapshot at the end of the version, with the ranges that this server could
//    serve at that version. Later changes to the replicas are invisible to the snapshot, so a held
//    range stays readable even if it leaves the server, returns and leaves again.
// 2. Values that were live at the held time are not expired from the disk during the hold.
// 3. Holds exist only in memory. A restarted server reports the loss at the next renewal, and the
//    client continues with another replica. A full disk therefore releases all holds, because it
//    restarts the server (replication/full-disk.ts).
// 4. A hold that is not renewed expires, so a dead client cannot pin disk space.

import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import type { Snapshot } from '../../lsm/snapshots.ts';
import type { Store } from '../../lsm/store.ts';
import type { Message } from '../../raft/message.ts';
import type { Outbox } from '../../wire/outbox.ts';
import type { Calls } from '../client/calls.ts';
import type { DatabaseMessage, MessageOf, ReadPoint } from '../messages.ts';
import type { Version } from '../records.ts';
import { contains, type RangeReplicas } from './range-replicas.ts';
import type { Versions } from './versions.ts';

interface Parts {
  readonly store: Store;
  readonly replicas: RangeReplicas;
  readonly versions: Versions;
  readonly outbox: Outbox<Message | DatabaseMessage>;
  /** The store's clock. Values that had expired by this time may be gone from the store. */
  readonly clock: { readonly ms: number };
  /** Schedules timers. */
  readonly calls: Pick<Calls, 'later'>;
}

interface Hold extends ReadPoint {
  readonly snapshot: Snapshot;
  readonly parts: readonly KeySpan[];
  readonly sinceTicks: number;
  lapsesAtTicks: number;
}

/** Each hold retains the data that is overwritten between it and the next one. */
const HOLDS_MAX = 1000;
/** The lease duration. Browsers run the timers of hidden tabs only once a minute. */
const HOLD_TICKS = 120_000 * TICKS_PER_MS;

export class Holds {
  readonly #parts: Parts;
  readonly #holdTicks: number;
  /** Keyed by the client's node ID and its hold ID. */
  readonly #holds = new Map<string, Hold>();
  #isWaiting = false;

  constructor(parts: Parts, holdTicks = HOLD_TICKS) {
    this.#parts = parts;
    this.#holdTicks = holdTicks;
  }

  /** Handles a request to acquire, renew or release a hold. */
  handle(nowTicks: number, from: NodeId, message: MessageOf<'hold'>): void {
    const { request, isWanted } = message;
    const name = `${from} ${message.hold}`;
    if (!isWanted) this.#release(name);
    const hold = isWanted ? (this.#holds.get(name) ?? this.#acquire(nowTicks, message)) : undefined;
    if (hold === 'later') {
      this.#parts.outbox.send(from, { type: 'refused', request, reason: 'busy', leader: 0 });
      return;
    }
    if (hold !== undefined) {
      this.#holds.set(name, hold);
      hold.lapsesAtTicks = nowTicks + this.#holdTicks;
      if (!this.#isWaiting) this.#scheduleExpiry(nowTicks, this.#holdTicks);
    }
    const lapseMs = this.#holdTicks / TICKS_PER_MS;
    this.#parts.outbox.send(from, { type: 'held', request, lapseMs, parts: hold?.parts ?? [] });
  }

  /** Returns the store sequence number for a read of `span` at `version`, if a hold covers it. */
  sequenceAt(version: Version, span: KeySpan): number | undefined {
    for (const hold of this.#holds.values())
      if (hold.version === version && hold.parts.some((part) => contains(part, span)))
        return hold.snapshot.sequence;
    return undefined;
  }

  /** The cluster time of the oldest held version, or Infinity if there is none. */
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

  /** Sets a timer that releases expired holds and then waits for the next expiry. */
  #scheduleExpiry(nowTicks: number, pauseTicks: number): void {
    this.#isWaiting = true;
    const dueTicks = nowTicks + pauseTicks;
    const lapse = () => {
      this.#isWaiting = false;
      let nextTicks = Number.POSITIVE_INFINITY;
      for (const [name, { lapsesAtTicks }] of this.#holds)
        if (lapsesAtTicks <= dueTicks) this.#release(name);
        else nextTicks = Math.min(nextTicks, lapsesAtTicks);
      if (this.#holds.size > 0) this.#scheduleExpiry(dueTicks, nextTicks - dueTicks);
    };
    this.#parts.calls.later(nowTicks, lapse, pauseTicks);
  }

  /** Returns 'later' if the client should retry, or undefined if the version cannot be served. */
  #acquire(nowTicks: number, { version, timeMs }: ReadPoint): Hold | 'later' | undefined {
    const { store, replicas, versions, clock } = this.#parts;
    if (version > versions.applied || this.#holds.size >= HOLDS_MAX) return 'later';
    const sequence = timeMs < clock.ms ? undefined : versions.sequenceAt(version);
    const parts = replicas.spansAt(version);
    if (sequence === undefined || parts.length === 0) return undefined;
    const snapshot = store.snapshot(sequence);
    return { version, timeMs, snapshot, parts, sinceTicks: nowTicks, lapsesAtTicks: nowTicks };
  }

  #release(name: string): void {
    this.#holds.get(name)?.snapshot.release();
    this.#holds.delete(name);
  }
}
