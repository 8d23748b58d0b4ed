// A transaction on the distributed database: reads as of one version, with its own writes over
// them. What it remembers is the draft that it shares with the database of one machine (txn/).
//
// 1. It begins with its first read: one that only writes needs no version, and can't conflict.
// 2. A page of a scan comes from whoever has that part of the range. What was read of it ends behind
//    the last key that was shown.
// 3. One that wrote nothing needs no commit: it saw one moment, and that is its place in the order.

import type { Batch } from '../../lsm/batch.ts';
import { readBatch } from '../../lsm/batch.ts';
import { type KeySpan, successor } from '../../lsm/key-span.ts';
import type { KeyAndValue } from '../../txn/own-scan.ts';
import { Draft, type Isolation } from '../../txn/transaction-state.ts';
import type { Decision } from '../coordinator/state.ts';
import type { Moment } from '../messages.ts';
import type { DatabaseClient } from './database-client.ts';
import type { PageRange, PageResult } from './range-read.ts';
import { type Steps, waitFor } from './steps.ts';

type Page = Extract<PageResult, { outcome: 'ok' }>;

/** Why a transaction ended before its end. */
export type Failure = 'too old' | 'no answer';

/** Thrown through the code of a transaction, which is then run again, or not. */
export class TransactionFailed extends Error {
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(`the transaction can't go on: ${failure}`);
    this.failure = failure;
  }
}

const NOTHING = new Uint8Array(0);
const PAGE_ENTRIES = 1000;

export class SteppedTransaction {
  readonly draft: Draft;
  /** Told once, when it knows what it reads as of. */
  onBegun: ((version: number) => void) | undefined;
  readonly #client: DatabaseClient;
  #moment: Moment | undefined;

  constructor(client: DatabaseClient, isolation: Isolation = 'serializable') {
    this.#client = client;
    this.draft = new Draft(isolation);
  }

  /** Add to it what is to be written. */
  get writes(): Batch {
    return this.draft.writes.batch;
  }

  /** What it reads as of; undefined while it has read nothing. */
  get version(): number | undefined {
    return this.#moment?.version;
  }

  *get(key: Uint8Array): Steps<Uint8Array | undefined> {
    const { writes } = this.draft;
    const own = writes.find(key);
    if (own?.isWhole) return writes.over(key, own, undefined);
    this.draft.addReadKey(key);
    const [entry] = yield* this.#page({
      start: key,
      end: successor(key),
      reverse: false,
      limit: 1,
    });
    return writes.over(key, own, entry?.[1]);
  }

  /** The entries of a range. */
  *scan(
    span: KeySpan,
    { limit = Number.POSITIVE_INFINITY, reverse = false } = {},
  ): Steps<readonly KeyAndValue[]> {
    const scan = this.draft.scan(span, reverse);
    const found: KeyAndValue[] = [];
    if (limit <= 0) return found;
    let rest: PageRange | undefined = { ...span, reverse, limit: PAGE_ENTRIES };
    while (rest !== undefined) {
      const result: Page = yield* this.#read(rest);
      rest = result.rest && { ...result.rest, limit: PAGE_ENTRIES };
      for (const entry of scan.over(entriesOf(result.entries), rest === undefined)) {
        found.push(entry);
        if (found.length >= limit) return found;
      }
    }
    return found;
  }

  /** Ends it; undefined: nobody knows whether it is committed. */
  *commit(): Steps<Decision | undefined> {
    const { writes, draft } = this;
    const { reads, touched = NOTHING, stamps = [] } = draft.commit;
    if (writes.count === 0) {
      const version = this.#moment?.version ?? 0;
      return { outcome: 'done', version, key: NOTHING };
    }
    const body = {
      readVersion: this.#moment?.version ?? 0,
      reads: this.#moment === undefined ? NOTHING : reads,
      touched,
      stamps,
      openEnded: draft.writes.openEnded,
      writes: writes.bytes.slice(),
    };
    return yield* waitFor<Decision | undefined>((resume) => this.#client.commit(body, resume));
  }

  *#page(range: PageRange): Steps<readonly KeyAndValue[]> {
    return entriesOf((yield* this.#read(range)).entries);
  }

  *#read(range: PageRange): Steps<Page> {
    const moment = this.#moment ?? (yield* this.#begin());
    const result = yield* waitFor<PageResult>((resume) => this.#client.read(range, moment, resume));
    if (result.outcome !== 'ok') throw new TransactionFailed(result.outcome);
    return result;
  }

  *#begin(): Steps<Moment> {
    const moment = yield* waitFor<Moment | undefined>((resume) => this.#client.begin(resume));
    if (moment === undefined) throw new TransactionFailed('no answer');
    this.#moment = moment;
    this.onBegun?.(moment.version);
    return moment;
  }
}

function entriesOf(batch: Uint8Array): KeyAndValue[] {
  const entries: KeyAndValue[] = [];
  readBatch(batch, (_kind, key, value) => {
    entries.push([key, value]);
  });
  return entries;
}
