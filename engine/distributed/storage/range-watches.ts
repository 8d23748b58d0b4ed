// The range watches on a storage server (see client/range-watch.ts).
//
//     watch a..g after 43    applied 41: waits until version 43 is applied
//                            applied 45: searches the store for writes to a..g in 44 and 45
//                            from then on: matches each applied write against a..g
//
// A watch also fires when a value in its range expires, and when the server no longer has the
// version and so cannot tell. A renewal costs no read. Only a watch that starts inside the change
// log sees the writes to it.

import { copyOf } from '../../base/bytes.ts';
import type { NodeId } from '../../env/program.ts';
import { walkBatch } from '../../lsm/batch.ts';
import { KIND_DELETE_RANGE } from '../../lsm/entry.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { nextExpiryMs } from '../../lsm/next-expiry.ts';
import { SpanIndex } from '../../lsm/span-index.ts';
import type { Store } from '../../lsm/store.ts';
import type { Sender } from '../../wire/outbox.ts';
import { isLogKey, outsideLog, startsInsideLog } from '../change-log/keys.ts';
import type { TailEntry, TailWrites } from '../coordinator/tail.ts';
import type { DatabaseMessage, MessageOf, ReadPoint } from '../messages.ts';
import { userSpan } from './keys.ts';
import type { RangeReplicas } from './range-replicas.ts';
import type { Versions } from './versions.ts';

interface Parts {
  readonly store: Store;
  readonly replicas: RangeReplicas;
  readonly versions: Versions;
  readonly outbox: Sender<DatabaseMessage>;
  /** The store's clock. Values that expired before its time may already be gone. */
  readonly clock: { readonly ms: number };
  /** Returns the cluster time at the newest applied version. */
  readonly nowMs: () => number;
  /** Runs `read` with the store's clock at `timeMs`. Returns undefined if it finds corruption. */
  readonly readAt: <T>(timeMs: number, read: () => T) => T | undefined;
}

interface RangeWatch extends KeySpan, ReadPoint {
  readonly from: NodeId;
  readonly request: number;
  readonly ignoresExpiry: boolean;
  renewedTicks: number;
  /** When the first value in the range expires. Undefined until the version has been applied. */
  expiresMs: number | undefined;
}

export class RangeWatches {
  /** True if the store may hold a change log, which searches for other watches must skip. */
  retainsChanges = false;
  readonly #parts: Parts;
  readonly #lapseTicks: number;
  /** Keyed by node ID and request ID. */
  readonly #watches = new Map<string, RangeWatch>();
  /** The watches whose versions have been applied. */
  readonly #index = new SpanIndex<RangeWatch>();

  /** @param lapseTicks the time after which a watch that was not renewed is dropped */
  constructor(parts: Parts, lapseTicks: number) {
    this.#parts = parts;
    this.#lapseTicks = lapseTicks;
  }

  get count(): number {
    return this.#watches.size;
  }

  /** Registers or renews a watch. */
  watch(nowTicks: number, from: NodeId, message: MessageOf<'watch range' | 'watch writes'>): void {
    const { request, version, timeMs, start, end } = message;
    const name = nameOf(from, request);
    const watch: RangeWatch = this.#watches.get(name) ?? {
      from,
      request,
      version,
      timeMs,
      start: copyOf(start),
      end: end && copyOf(end),
      ignoresExpiry: message.type === 'watch writes',
      renewedTicks: nowTicks,
      expiresMs: undefined,
    };
    watch.renewedTicks = nowTicks;
    this.#watches.set(name, watch);
    this.#check(watch, true);
    if (this.#watches.has(name)) this.#parts.outbox.send(from, { type: 'watching', request });
  }

  unwatch(from: NodeId, request: number): void {
    const watch = this.#watches.get(nameOf(from, request));
    if (watch !== undefined) this.#remove(watch);
  }

  /** Fires the watches whose ranges were written, moved or expired once `entries` were applied. */
  advance(nowTicks: number, entries: readonly TailEntry[]): void {
    if (this.#watches.size === 0) return;
    for (const { writes } of entries) if (writes !== undefined) this.#match(writes);
    const mayHaveMoved = entries.some(({ roles }) => roles.length > 0);
    for (const watch of this.#watches.values()) {
      if (nowTicks - watch.renewedTicks >= this.#lapseTicks) this.#remove(watch);
      else this.#check(watch, mayHaveMoved);
    }
  }

  #match({ batch, openEnded }: TailWrites): void {
    let index = -1;
    walkBatch(batch, (kind, keyAt, keyEnd, valueAt, valueEnd) => {
      index++;
      const start = batch.subarray(keyAt, keyEnd);
      let touched: RangeWatch[];
      if (kind === KIND_DELETE_RANGE) {
        const end = openEnded.includes(index) ? undefined : batch.subarray(valueAt, valueEnd);
        touched = this.#index.overlapping({ start, end });
      } else touched = this.#index.containing(start);
      if (isLogKey(start)) touched = touched.filter(startsInsideLog);
      for (const watch of touched) this.#fire(watch, 'changed');
    });
  }

  #check(watch: RangeWatch, mayHaveMoved: boolean): void {
    const { replicas, versions, nowMs, readAt } = this.#parts;
    if (versions.applied < watch.version) return;
    const isNew = watch.expiresMs === undefined;
    const isAway =
      (isNew || mayHaveMoved) && typeof replicas.findServing(watch, versions.applied) === 'string';
    if (isNew && !isAway) {
      watch.expiresMs = readAt(watch.timeMs, this.#searchOf(watch));
      this.#index.add(watch);
    }
    if (isAway || watch.expiresMs === undefined) this.#fire(watch, 'moved');
    else if (watch.expiresMs <= nowMs()) this.#fire(watch, 'changed');
  }

  /**
   * Returns a read that finds when the range next changes without a write. Its result is negative
   * infinity if the range may already have changed since the watch's version.
   */
  #searchOf(watch: RangeWatch): () => number {
    const { store, replicas, versions, clock } = this.#parts;
    const hasVersion =
      typeof replicas.findServing(watch, watch.version) !== 'string' && watch.timeMs >= clock.ms;
    const sequence = hasVersion ? versions.sequenceAt(watch.version) : undefined;
    const skipsLog = this.retainsChanges && !startsInsideLog(watch);
    const spans = (skipsLog ? outsideLog(watch) : [watch]).map(userSpan);
    return () => {
      if (sequence === undefined || spans.some((span) => wasWritten(store, span, sequence)))
        return Number.NEGATIVE_INFINITY;
      if (watch.ignoresExpiry) return Number.POSITIVE_INFINITY;
      return Math.min(...spans.map((span) => nextExpiryMs(store, span)));
    };
  }

  #fire(watch: RangeWatch, outcome: MessageOf<'changed'>['outcome']): void {
    this.#remove(watch);
    this.#parts.outbox.send(watch.from, { type: 'changed', request: watch.request, outcome });
  }

  #remove(watch: RangeWatch): void {
    this.#watches.delete(nameOf(watch.from, watch.request));
    this.#index.delete(watch);
  }
}

/** Reports whether a key in the span was written after `sequence`. */
function wasWritten(store: Store, span: KeySpan, sequence: number): boolean {
  if (sequence === store.lastSequence) return false;
  const snapshot = store.snapshot(sequence);
  try {
    return snapshot.changeIn(span) !== undefined;
  } finally {
    snapshot.release();
  }
}

function nameOf(from: NodeId, request: number): string {
  return `${from} ${request}`;
}
