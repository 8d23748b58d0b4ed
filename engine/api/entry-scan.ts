// The result of `scan`: an async iterable of [key, value] pairs that is read page by page.
//
// A scan sees one consistent snapshot. The backend keeps it open between pages and closes it when
// the loop finishes, exits early or is aborted.

import { FerrisError } from '../base/errors.ts';
import type { ScanRange } from '../lsm/scan.ts';
import type { Backend, ScanId, SnapshotId } from './backend.ts';
import type { BytesLike, Encoding } from './encoding.ts';
import { EntryIterator, type ScanEntry } from './entry-iterator.ts';
import type { KnownOptions } from './known-options.ts';
import { boundOf, KEY_RANGE } from './operations.ts';

/** The range, order and encoding of a scan. */
export interface ScanOptions<E extends Encoding = 'bytes'> {
  /** Inclusive lower bound. */
  readonly gte?: BytesLike | undefined;
  /** Exclusive lower bound. */
  readonly gt?: BytesLike | undefined;
  /** Inclusive upper bound. */
  readonly lte?: BytesLike | undefined;
  /** Exclusive upper bound. */
  readonly lt?: BytesLike | undefined;
  /** Selects only keys that start with this prefix. */
  readonly prefix?: BytesLike | undefined;
  /** Returns entries in descending key order. Default false. */
  readonly reverse?: boolean | undefined;
  /** The maximum number of entries to return. Default: no limit. */
  readonly limit?: number | undefined;
  /** The encoding of the returned keys and values. Default: the database's encoding. */
  readonly encoding?: E | undefined;
  /** Cancels the scan when aborted. The loop then throws the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

export const SCAN_OPTIONS: KnownOptions<ScanOptions<Encoding>> = {
  ...KEY_RANGE,
  reverse: true,
  limit: true,
  encoding: true,
  signal: true,
};

export type { ScanEntry };

/** The entries of a range, which can be iterated or collected into an array. */
export interface Entries<E extends Encoding> extends AsyncIterable<ScanEntry<E>> {
  /** Collects all entries into an array. */
  all(): Promise<ScanEntry<E>[]>;
}

export class EntryScan<E extends Encoding> implements Entries<E> {
  readonly #backend: Backend;
  readonly #snapshot: SnapshotId | undefined;
  readonly #range: ScanRange;
  readonly #encoding: E;
  readonly #signal: AbortSignal | undefined;

  constructor(
    backend: Backend,
    snapshot: SnapshotId | undefined,
    options: ScanOptions<E>,
    encoding: E,
  ) {
    this.#backend = backend;
    this.#snapshot = snapshot;
    this.#range = rangeOf(options);
    this.#encoding = encoding;
    this.#signal = checkSignal(options.signal);
  }

  async all(): Promise<ScanEntry<E>[]> {
    const entries: ScanEntry<E>[] = [];
    for await (const entry of this) entries.push(entry);
    return entries;
  }

  [Symbol.asyncIterator](): AsyncGenerator<ScanEntry<E>, void, void> {
    const backend = this.#backend;
    const source = {
      open: () => backend.openScan(this.#range, this.#snapshot),
      next: (scan: ScanId) => backend.nextPage(scan),
      close: (scan: ScanId) => backend.closeScan(scan),
    };
    return new EntryIterator(source, this.#encoding, this.#signal);
  }
}

/** @throws FERRIS_INVALID_ARGUMENT for anything but an AbortSignal */
export function checkSignal(signal: AbortSignal | undefined): AbortSignal | undefined {
  if (signal === undefined || typeof signal?.throwIfAborted === 'function') return signal;
  const message = 'signal must be an AbortSignal';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Converts scan options to a range with byte bounds. @throws FERRIS_INVALID_ARGUMENT */
export function rangeOf(options: ScanOptions<Encoding>): ScanRange {
  const bound = (given: BytesLike | undefined) =>
    given === undefined ? undefined : boundOf(given);
  return {
    gte: bound(options.gte),
    gt: bound(options.gt),
    lte: bound(options.lte),
    lt: bound(options.lt),
    prefix: bound(options.prefix),
    reverse: options.reverse,
    limit: options.limit,
  };
}
