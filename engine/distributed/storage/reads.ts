// Serves versioned reads and watches on a storage server.
//
//     read at 43         applied 41: waits until version 43 is applied
//                        applied 45: reads the replica as it was at version 43
//     watch k, seen 1    responds when k has another value, or when its value expires
//
// Watches on ranges are in range-watches.ts.

import { equalBytes, text } from '../../base/bytes.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import { Batch, walkBatch } from '../../lsm/batch.ts';
import { addCopy } from '../../lsm/copied-entries.ts';
import { KIND_DELETE_RANGE } from '../../lsm/entry.ts';
import { isBefore, isOneKey, successor } from '../../lsm/key-span.ts';
import type { Store } from '../../lsm/store.ts';
import type { Message } from '../../raft/message.ts';
import type { WorldTrace } from '../../trace/events.ts';
import type { Outbox } from '../../wire/outbox.ts';
import { isLogKey, LOG_SPAN } from '../change-log/keys.ts';
import type { TailEntry } from '../coordinator/tail.ts';
import type { DatabaseMessage, MessageOf, ReadRequest } from '../messages.ts';
import type { Holds } from './holds.ts';
import { keyOfUser, userKey, userSpan } from './keys.ts';
import type { Loads } from './loads.ts';
import type { RangeReplicas } from './range-replicas.ts';
import { RangeWatches } from './range-watches.ts';
import type { Versions } from './versions.ts';
import type { Supervision } from './view.ts';

interface Parts {
  readonly store: Store;
  readonly replicas: RangeReplicas;
  readonly versions: Versions;
  readonly holds: Holds;
  readonly outbox: Outbox<Message | DatabaseMessage>;
  /** The store's clock, which determines which values have expired. */
  readonly clock: { ms: number };
  /** Returns the cluster time at the newest applied version. */
  readonly nowMs: () => number;
  readonly loads: Loads;
  readonly trace: WorldTrace | undefined;
  readonly report: Supervision['report'];
}

interface Page {
  readonly entries: Uint8Array;
  readonly more: boolean;
}

interface QueuedRead {
  readonly from: NodeId;
  readonly message: MessageOf<'read'>;
  /** When the read arrived, or was last acknowledged. */
  sinceTicks: number;
  isAcknowledged?: boolean;
}

interface Watch {
  readonly from: NodeId;
  readonly message: MessageOf<'watch'>;
  readonly sinceTicks: number;
  /** The time at which the watched value expires. */
  expiresMs: number;
}

/** A read that has waited this long is dropped, because its client has tried another server. */
const QUEUED_TICKS_MAX = 1_000 * TICKS_PER_MS;
/** A live client renews its watch within this time (client/watch.ts). */
const WATCH_TICKS_MAX = 5_000 * TICKS_PER_MS;
/** A page ends once it reaches this size. */
const PAGE_BYTES = 64 << 10;
/** Backups and replica copies read whole ranges, so larger pages save them round trips. */
const LONG_PAGE_BYTES = 512 << 10;
/** Merges can grow a value beyond the limit for a put. */
const VALUE_BYTES_MAX = 64 << 20;

export class Reads {
  readonly counts = { readsAnswered: 0, readBytes: 0, readsTurnedAway: 0 };
  readonly rangeWatches: RangeWatches;
  readonly #parts: Parts;
  #queued: QueuedRead[] = [];
  /** Keyed by node ID and request ID, oldest first. */
  readonly #watches = new Map<string, Watch>();
  /** Reused for single-key responses. */
  readonly #value = new Batch(256, VALUE_BYTES_MAX);

  constructor(parts: Parts) {
    this.#parts = parts;
    const readAt = this.#readAt.bind(this);
    this.rangeWatches = new RangeWatches({ ...parts, readAt }, WATCH_TICKS_MAX);
  }

  /** The numbers of queued reads and of registered watches. */
  get waiting(): { readonly readsQueued: number; readonly watches: number } {
    const watches = this.#watches.size + this.rangeWatches.count;
    return { readsQueued: this.#queued.length, watches };
  }

  read(nowTicks: number, from: NodeId, message: MessageOf<'read'>): void {
    if (message.version > this.#parts.versions.applied)
      this.#queued.push({ from, message, sinceTicks: nowTicks });
    else this.#respond(from, message);
  }

  watch(nowTicks: number, from: NodeId, message: MessageOf<'watch'>): void {
    this.#expireWatches(nowTicks);
    const watch = { from, message, sinceTicks: nowTicks, expiresMs: Number.POSITIVE_INFINITY };
    this.#watches.set(nameOf(watch), watch);
    this.#checkWatch(watch);
  }

  /** Tells the queued readers to keep waiting. Call it while a large part of the log is arriving. */
  acknowledgeQueued(nowTicks: number): void {
    for (const read of this.#queued) {
      if (read.isAcknowledged && nowTicks - read.sinceTicks < QUEUED_TICKS_MAX / 2) continue;
      read.isAcknowledged = true;
      read.sinceTicks = nowTicks;
      this.#parts.outbox.send(read.from, { type: 'watching', request: read.message.request });
    }
  }

  /** Serves the queued reads and the watches after `entries` have been applied. */
  advance(nowTicks: number, entries: readonly TailEntry[]): void {
    const { applied } = this.#parts.versions;
    if (this.#queued.length > 0) {
      const queued = this.#queued;
      this.#queued = queued.filter(
        ({ message, sinceTicks }) =>
          message.version > applied && nowTicks - sinceTicks < QUEUED_TICKS_MAX,
      );
      for (const { from, message } of queued)
        if (message.version <= applied) this.#respond(from, message);
    }
    this.rangeWatches.advance(nowTicks, entries);
    if (this.#watches.size === 0) return;
    this.#expireWatches(nowTicks);
    this.#checkWatches(entries);
  }

  #expireWatches(nowTicks: number): void {
    for (const [name, { sinceTicks }] of this.#watches) {
      if (nowTicks - sinceTicks < WATCH_TICKS_MAX) return;
      this.#watches.delete(name);
    }
  }

  #respond(from: NodeId, message: MessageOf<'read'>): void {
    const { replicas, versions, holds, clock, outbox, trace } = this.#parts;
    const { request, version, start, end } = message;
    const replica = replicas.findServing({ start, end }, version);
    // Values that were live before the store's clock time may already be gone.
    const isThere = typeof replica !== 'string' && message.timeMs >= clock.ms;
    const kept = isThere ? versions.sequenceAt(version) : undefined;
    const sequence = kept ?? holds.sequenceAt(version, { start, end });
    const page = sequence === undefined ? undefined : this.#page(message, sequence);
    if (page === undefined) {
      // A client responds to `moved` by trying another replica.
      const outcome = replica === 'moved' || sequence !== undefined ? 'moved' : 'too old';
      this.counts.readsTurnedAway++;
      outbox.send(from, { type: 'page', request, outcome, more: false, entries: NOTHING });
      return;
    }
    const { entries, more } = page;
    this.counts.readsAnswered++;
    this.counts.readBytes += entries.length;
    outbox.send(from, { type: 'page', request, outcome: 'ok', more, entries });
    const { reverse, limit, timeMs } = message;
    trace?.({ type: 'storage.read', version, timeMs, start, end, reverse, limit, more, entries });
  }

  /** Returns undefined if the page is damaged. */
  #page(message: MessageOf<'read'>, sequence: number): Page | undefined {
    this.#parts.loads.read(message.start);
    const isGet = message.form === 'value' && message.limit > 0 && isOneKey(message);
    return this.#readAt(message.timeMs, () =>
      isGet ? this.#get(message.start, sequence) : this.#scan(message, sequence),
    );
  }

  /** Runs `read` with the store's clock at `timeMs`. Returns undefined if it finds corruption. */
  #readAt<T>(timeMs: number, read: () => T): T | undefined {
    const { clock, report } = this.#parts;
    const previousMs = clock.ms;
    clock.ms = timeMs;
    try {
      return read();
    } catch (error) {
      report(error);
      return undefined;
    } finally {
      clock.ms = previousMs;
    }
  }

  /** Uses a point lookup, because Bloom filters skip most absent keys and a scan loads blocks. */
  #get(key: Uint8Array, sequence: number): Page {
    const value = isLogKey(key) ? undefined : this.#parts.store.get(userKey(key), { sequence });
    if (value === undefined) return { entries: NOTHING, more: false };
    const batch = this.#value;
    batch.clear();
    batch.put(key, value);
    // Sending copies the bytes, but a trace event must outlive the next read.
    const { bytes } = batch;
    return { entries: this.#parts.trace === undefined ? bytes : bytes.slice(), more: false };
  }

  #scan(read: ReadRequest, sequence: number, batch = new Batch(256, VALUE_BYTES_MAX)): Page {
    const { start, end, reverse, limit, form } = read;
    const span = userSpan({ start, end });
    const range = { gte: span.start, lt: span.end, reverse, limit };
    const scan = this.#parts.store.scan(range, { sequence });
    const bytesMax = form === 'value' ? PAGE_BYTES : LONG_PAGE_BYTES;
    try {
      while (scan.next()) {
        if (batch.size >= bytesMax) return { entries: batch.bytes, more: true };
        if (form === 'stored') addCopy(batch, keyOfUser(scan.key), scan);
        else if (isLogKey(scan.key, 1)) return this.#scanPastLog(read, sequence, batch);
        else if (form === 'expiring' && scan.expiresMs !== undefined)
          batch.putExpiring(keyOfUser(scan.key), scan.value, scan.expiresMs);
        else batch.put(keyOfUser(scan.key), scan.value);
      }
      return { entries: batch.bytes, more: false };
    } catch (error) {
      if (batch.count === 0) throw error;
      // A short page lets the reader combine replicas that are damaged in different places.
      this.#parts.report(error);
      return { entries: batch.bytes, more: true };
    } finally {
      scan.close();
    }
  }

  /** Continues a scan that has reached the change log on the other side of it. */
  #scanPastLog(read: ReadRequest, sequence: number, batch: Batch): Page {
    const beyond = read.reverse
      ? { start: read.start, end: LOG_SPAN.start }
      : { start: LOG_SPAN.end, end: read.end };
    if (!isBefore(beyond.start, beyond.end)) return { entries: batch.bytes, more: false };
    return this.#scan({ ...read, ...beyond, limit: read.limit - batch.count }, sequence, batch);
  }

  /** Checks the watches whose keys may have been written, moved or expired. */
  #checkWatches(entries: readonly TailEntry[]): void {
    const written = new Set<string>();
    let isWide = false;
    for (const { writes, roles } of entries) {
      if (roles.length > 0) isWide = true;
      if (writes === undefined) continue;
      const { batch } = writes;
      walkBatch(batch, (kind, keyAt, keyEnd) => {
        if (kind === KIND_DELETE_RANGE) isWide = true;
        else written.add(text(batch.subarray(keyAt, keyEnd)));
      });
    }
    const nowMs = this.#parts.nowMs();
    for (const watch of [...this.#watches.values()])
      if (isWide || watch.expiresMs <= nowMs || written.has(text(watch.message.key)))
        this.#checkWatch(watch);
  }

  #checkWatch(watch: Watch): void {
    const { from, message } = watch;
    const { request, key, version } = message;
    const { replicas, versions, outbox, nowMs } = this.#parts;
    if (versions.applied < version) return;
    const span = { start: key, end: successor(key) };
    const isHere = typeof replicas.findServing(span, versions.applied) !== 'string';
    const hasChanged = isHere ? this.#readAt(nowMs(), () => this.#hasChanged(watch)) : undefined;
    if (hasChanged === false) return;
    this.#watches.delete(nameOf(watch));
    outbox.send(from, { type: 'changed', request, outcome: hasChanged ? 'changed' : 'moved' });
  }

  /** Compares the key's newest value with the one that the client saw, and notes when it expires. */
  #hasChanged(watch: Watch): boolean {
    const { key, seen } = watch.message;
    const { start, end } = userSpan({ start: key, end: successor(key) });
    const scan = this.#parts.store.scan({ gte: start, lt: end });
    try {
      const value = scan.next() ? scan.value : undefined;
      watch.expiresMs = scan.baseExpiresMs ?? Number.POSITIVE_INFINITY;
      return seen === undefined || value === undefined ? seen !== value : !equalBytes(seen, value);
    } finally {
      scan.close();
    }
  }
}

const NOTHING = new Batch().bytes.slice();

function nameOf({ from, message }: Watch): string {
  return `${from} ${message.request}`;
}
