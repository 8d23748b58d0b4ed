// A transaction on the distributed database, written with generators (steps.ts) for the simulator.
// It fetches the data that a `TransactionState` needs, at its read version.
//
// 1. The read version is requested at the first read, so a write-only transaction needs none and
//    cannot conflict. At read committed, each get or scan requests a new one.
// 2. Each page of a scan comes from a replica of that part of the range. The scan counts as read up
//    to the last key that it returned.
// 3. A read-only transaction needs no commit, because it is serialized at its read version.

import type { Batch } from '../../lsm/batch.ts';
import { readBatch } from '../../lsm/batch.ts';
import { type KeySpan, successor } from '../../lsm/key-span.ts';
import type { KeyAndValue } from '../../txn/own-scan.ts';
import { type Isolation, TransactionState } from '../../txn/transaction-state.ts';
import type { Decision } from '../coordinator/state.ts';
import type { ReadPoint } from '../messages.ts';
import type { DatabaseClient } from './database-client.ts';
import { type Page, type PageRange, type PageResult, unreadPart } from './range-read.ts';
import { type Steps, waitFor, waitForAll } from './steps.ts';

/** The reason for which a read failed. */
export type Failure = 'too old' | 'no answer';

/** Thrown by a read to unwind the transaction's code. `transact` decides whether to retry. */
export class TransactionFailed extends Error {
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(`the transaction cannot continue: ${failure}`);
    this.failure = failure;
  }
}

const NOTHING = new Uint8Array(0);
const PAGE_ENTRIES = 1000;
/** Up to this many writes, a scan requests one spare entry per write, as share links expect. */
const FEW_WRITES = 16;

export class SteppedTransaction {
  readonly state: TransactionState;
  /** Called once, when the first read version arrives. */
  onBegun: ((version: number) => void) | undefined;
  readonly #client: DatabaseClient;
  #readPoint: ReadPoint | undefined;
  /** The version since which the commit checks for conflicts. */
  #firstVersion: number | undefined;

  constructor(client: DatabaseClient, isolation: Isolation = 'serializable') {
    this.#client = client;
    this.state = new TransactionState(isolation);
  }

  /** The write batch. Append the transaction's writes to it. */
  get writes(): Batch {
    return this.state.writes.batch;
  }

  /** The version of the latest read, or undefined before the first. */
  get version(): number | undefined {
    return this.#readPoint?.version;
  }

  *get(key: Uint8Array): Steps<Uint8Array | undefined> {
    return (yield* this.getMany([key]))[0];
  }

  /**
   * Returns the values of several keys. The reads are concurrent, so they take one round trip.
   * @param isTracked whether a concurrent write to one of the keys is a conflict
   */
  *getMany(keys: readonly Uint8Array[], isTracked = true): Steps<(Uint8Array | undefined)[]> {
    const read = this.state.get(keys, isTracked);
    if (read.storedKeys.length === 0) return read.values([]);
    const pages = yield* this.#read(
      read.storedKeys.map((key) => ({ start: key, end: successor(key), reverse: false, limit: 1 })),
      yield* this.#begin(),
    );
    return read.values(pages.map((page) => entriesOf(page.entries)[0]?.[1]));
  }

  /** Returns the entries of a range. */
  *scan(
    span: KeySpan,
    { limit = Number.POSITIVE_INFINITY, reverse = false, isTracked = true } = {},
  ): Steps<readonly KeyAndValue[]> {
    const { count, deletedMax } = this.state.writes;
    const spare = count <= FEW_WRITES ? Math.max(count, deletedMax) : undefined;
    const scan = this.state.scan(span, reverse, limit, isTracked, spare);
    const found: KeyAndValue[] = [];
    let readPoint: ReadPoint | undefined;
    let rest = scan.read;
    while (rest !== undefined) {
      const { read } = scan;
      readPoint ??= yield* this.#begin();
      const range: PageRange = { ...rest, reverse, limit: Math.min(rest.limit, PAGE_ENTRIES) };
      const [page] = (yield* this.#read([range], readPoint)) as [Page];
      const unread = unreadPart(range, page);
      rest = unread.span && { ...unread.span, limit: rest.limit - unread.count };
      for (const entry of scan.merge(entriesOf(page.entries), rest === undefined))
        found.push(entry);
      if (scan.read !== read) rest = scan.read;
    }
    return found;
  }

  /** Ends the transaction. Returns undefined if the outcome is unknown. */
  *commit(): Steps<Decision | undefined> {
    const { writes, state } = this;
    const { reads, touched = NOTHING, stamps = [] } = state.commit;
    const readVersion = this.#firstVersion ?? 0;
    if (writes.count === 0) return { outcome: 'done', version: readVersion, key: NOTHING };
    const body = {
      readVersion,
      reads: this.#readPoint === undefined ? NOTHING : reads,
      touched,
      stamps,
      openEnded: state.writes.openEnded,
      writes: writes.bytes.slice(),
    };
    return yield* waitFor<Decision | undefined>((resume) => this.#client.commit(body, resume));
  }

  /** Reads the first page of each range. */
  *#read(ranges: readonly PageRange[], readPoint: ReadPoint): Steps<Page[]> {
    const results = yield* waitForAll<PageResult>(
      ranges.map((range) => (resume) => this.#client.read(range, readPoint, resume)),
    );
    return results.map((result) => {
      if (result.outcome !== 'ok') throw new TransactionFailed(result.outcome);
      return result;
    });
  }

  /** Returns the read point for one get or scan. */
  *#begin(): Steps<ReadPoint> {
    if (this.#readPoint && this.state.isolation !== 'read committed') return this.#readPoint;
    const readPoint = yield* waitFor<ReadPoint | undefined>((resume) => this.#client.begin(resume));
    if (readPoint === undefined) throw new TransactionFailed('no answer');
    this.#readPoint = readPoint;
    if (this.#firstVersion === undefined) this.onBegun?.(readPoint.version);
    this.#firstVersion ??= readPoint.version;
    return readPoint;
  }
}

function entriesOf(batch: Uint8Array): KeyAndValue[] {
  const entries: KeyAndValue[] = [];
  readBatch(batch, (_kind, key, value) => {
    entries.push([key, value]);
  });
  return entries;
}
