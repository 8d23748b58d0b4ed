// The async iterator of a scan, which fetches pages and returns one entry per step.
//
//     next()  ──> the page has another entry ──> return it immediately
//        └──────> the page is exhausted ──> fetch the next page, then as above
//
// An async generator would be shorter, but it awaits three promises per entry, which takes longer
// than reading the entry.
//
// 1. Calls made while a page is being fetched are queued and run in order.
// 2. The backend's scan is closed when the loop finishes, exits early or fails.

import { walkBatch } from '../lsm/batch.ts';
import type { ScanId, ScanPage } from './backend.ts';
import { type Encoded, type Encoding, encode } from './encoding.ts';

/** A key and its value, as a scan returns them. */
export type ScanEntry<E extends Encoding> = [key: Encoded<E>, value: Encoded<E>];

/** Fetches the pages of one scan. */
export interface PageSource {
  open(): Promise<ScanPage>;
  next(scan: ScanId): Promise<ScanPage>;
  close(scan: ScanId): Promise<void>;
}

type Step<E extends Encoding> = IteratorResult<ScanEntry<E>, void>;

const END = { done: true, value: undefined } as const;

/** Each entry has four offsets into its page: the start and end of its key and of its value. */
const OFFSETS_PER_ENTRY = 4;

export class EntryIterator<E extends Encoding> implements AsyncGenerator<ScanEntry<E>, void, void> {
  readonly #source: PageSource;
  readonly #encoding: E;
  readonly #signal: AbortSignal | undefined;
  #page: ScanPage | undefined;
  #offsets: number[] = [];
  #at = 0;
  #isDone = false;
  /** Settles when all queued calls have finished. Undefined if none is pending. */
  #busy: Promise<void> | undefined;

  constructor(source: PageSource, encoding: E, signal: AbortSignal | undefined) {
    this.#source = source;
    this.#encoding = encoding;
    this.#signal = signal;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(): Promise<Step<E>> {
    const isBuffered = this.#busy === undefined && this.#at < this.#offsets.length;
    if (isBuffered && this.#signal?.aborted !== true) return Promise.resolve(this.#take());
    return this.#enqueue(() => this.#advance());
  }

  return(): Promise<Step<E>> {
    return this.#enqueue(() => this.#end());
  }

  throw(error: unknown): Promise<Step<E>> {
    return this.#enqueue(async () => {
      await this.#end();
      throw error;
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.return();
  }

  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#busy === undefined ? work() : this.#busy.then(work);
    const settled = () => {
      if (this.#busy === busy) this.#busy = undefined;
    };
    const busy = done.then(settled, settled);
    this.#busy = busy;
    return done;
  }

  async #advance(): Promise<Step<E>> {
    if (this.#isDone) return END;
    try {
      this.#signal?.throwIfAborted();
      while (this.#at >= this.#offsets.length) {
        if (this.#page !== undefined && this.#page.scan === undefined) return await this.#end();
        await this.#fetchPage();
        this.#signal?.throwIfAborted();
      }
      return this.#take();
    } catch (error) {
      await this.#end();
      throw error;
    }
  }

  async #fetchPage(): Promise<void> {
    const scan = this.#page?.scan;
    const page = await (scan === undefined ? this.#source.open() : this.#source.next(scan));
    this.#page = page;
    this.#at = 0;
    this.#offsets = [];
    walkBatch(page.entries, (_kind, keyAt, keyEnd, valueAt, valueEnd) => {
      this.#offsets.push(keyAt, keyEnd, valueAt, valueEnd);
    });
  }

  #take(): Step<E> {
    const at = this.#at;
    this.#at = at + OFFSETS_PER_ENTRY;
    const value: ScanEntry<E> = [this.#decode(at), this.#decode(at + 2)];
    return { done: false, value };
  }

  /** Copies or decodes the bytes between the offsets at index `at` and `at + 1`. */
  #decode(at: number): Encoded<E> {
    const { entries } = this.#page as ScanPage;
    const from = this.#offsets[at];
    const to = this.#offsets[at + 1];
    const isText = this.#encoding === 'utf8';
    return encode(isText ? entries.subarray(from, to) : entries.slice(from, to), this.#encoding);
  }

  async #end(): Promise<Step<E>> {
    const scan = this.#page?.scan;
    this.#isDone = true;
    this.#page = undefined;
    this.#offsets = [];
    this.#at = 0;
    if (scan !== undefined) await this.#source.close(scan);
    return END;
  }
}
