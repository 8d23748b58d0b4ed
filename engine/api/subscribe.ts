// `db.subscribe`, which keeps a listener up to date with the entries of a range.
//
// The range is the source of a subscription (subscription.ts), and each result is one scan. A result
// that reached its `limit` depends only on the keys up to its last one, so only those are watched.

import { compareBytes, copyOf, equalBytes } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import { readBatch } from '../lsm/batch.ts';
import { type KeySpan, successor } from '../lsm/key-span.ts';
import { boundsOf, limitOf, type ScanRange } from '../lsm/scan.ts';
import type { Backend, PageRange } from './backend.ts';
import {
  covers,
  type Reading,
  type SubscribeOptions,
  type SubscriptionHome,
  type SubscriptionSource,
  startSubscription,
} from './subscription.ts';

/** The range of a subscription's scan, which `close` does not have to wait for. */
export interface BackgroundRange extends PageRange {
  readonly isBackground?: boolean;
}

/** Every update reads the whole result, so its size is limited. */
const ENTRIES_MAX = 10_000;
const BYTES_MAX = 16 << 20;

type Decode<T> = (key: Uint8Array, value: Uint8Array) => T;

interface Row<T> {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** The decoded entry, which later results reuse while the row is unchanged. */
  entry?: T;
}

/** See `Database.subscribe`. @throws FERRIS_INVALID_ARGUMENT */
export function subscribe<T>(
  home: SubscriptionHome,
  range: ScanRange,
  decode: Decode<T>,
  listener: (entries: T[]) => void,
  options: SubscribeOptions,
): () => void {
  return startSubscription(home, new LiveRange(home.backend, range, decode), listener, options);
}

class LiveRange<T> implements SubscriptionSource<T[]> {
  readonly usage = 'subscribe(range, listener, { onError })';
  spans: readonly [KeySpan];
  readonly #backend: Backend;
  readonly #span: KeySpan;
  readonly #reverse: boolean;
  readonly #limit: number;
  readonly #decode: Decode<T>;
  /** The latest result. */
  #rows: readonly Row<T>[] | undefined;

  constructor(backend: Backend, range: ScanRange, decode: Decode<T>) {
    this.#backend = backend;
    this.#span = boundsOf(range);
    this.#reverse = range.reverse ?? false;
    this.#limit = limitOf(range);
    this.#decode = decode;
    // A range with a limit may be huge, so nothing is watched until the first result is known.
    this.spans = [range.limit === undefined ? this.#span : this.#neededFor([], 0)];
  }

  async read(hasEnded: () => boolean): Promise<Reading> {
    const [watched] = this.spans;
    const previous = this.#rows;
    const rows = await this.#scan(hasEnded);
    const needed = this.#neededFor(rows, this.#limit);
    this.#rows = rows;
    this.spans = [needed];
    const unchanged = reuseEntries(previous ?? [], rows, this.#reverse);
    const isChanged = unchanged !== rows.length || unchanged !== previous?.length;
    return { isChanged, isWatched: covers(watched, needed) };
  }

  result(): T[] {
    return (this.#rows ?? []).map((row) => {
      // The decoder gets copies, because the caller may modify the bytes that it receives.
      row.entry ??= this.#decode(copyOf(row.key), copyOf(row.value));
      return row.entry;
    });
  }

  /** @throws FERRIS_TOO_LARGE as soon as the result exceeds a limit, and the errors of a scan */
  async #scan(hasEnded: () => boolean): Promise<Row<T>[]> {
    const { start, end } = this.#span;
    const limit = Math.min(this.#limit, ENTRIES_MAX + 1);
    const reverse = this.#reverse;
    const range: BackgroundRange = { gte: start, lt: end, reverse, limit, isBackground: true };
    const rows: Row<T>[] = [];
    let bytes = 0;
    let page = await this.#backend.openScan(range, undefined);
    try {
      for (;;) {
        readBatch(page.entries, (_kind, key, value) => {
          rows.push({ key, value });
          bytes += key.length + value.length;
        });
        if (rows.length > ENTRIES_MAX || bytes > BYTES_MAX) throw tooLarge();
        if (page.scan === undefined || hasEnded()) return rows;
        page = await this.#backend.nextPage(page.scan);
      }
    } finally {
      if (page.scan !== undefined) await this.#backend.closeScan(page.scan).catch(() => {});
    }
  }

  /** Returns the keys in which a write could change this result of a scan with this limit. */
  #neededFor(rows: readonly Row<T>[], limit: number): KeySpan {
    if (rows.length < limit) return this.#span;
    const { start, end } = this.#span;
    const last = rows.at(-1)?.key;
    if (last === undefined) return { start, end: start };
    return this.#reverse ? { start: copyOf(last), end } : { start, end: successor(last) };
  }
}

/** Copies the decoded entry to each row that has not changed. Returns the number of such rows. */
function reuseEntries<T>(
  previous: readonly Row<T>[],
  rows: readonly Row<T>[],
  reverse: boolean,
): number {
  let unchanged = 0;
  let previousIndex = 0;
  let index = 0;
  while (previousIndex < previous.length && index < rows.length) {
    const old = previous[previousIndex] as Row<T>;
    const row = rows[index] as Row<T>;
    const order = reverse ? compareBytes(row.key, old.key) : compareBytes(old.key, row.key);
    if (order <= 0) previousIndex++;
    if (order >= 0) index++;
    if (order !== 0 || !equalBytes(old.value, row.value)) continue;
    if (old.entry !== undefined) row.entry = old.entry;
    unchanged++;
  }
  return unchanged;
}

function tooLarge(): FerrisError {
  const message = `the subscription ended because its result exceeds ${ENTRIES_MAX} entries or ${BYTES_MAX >> 20} MiB; subscribe to a narrower range or set a limit`;
  return new FerrisError('FERRIS_TOO_LARGE', message);
}
