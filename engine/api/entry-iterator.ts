// The loop over a scan: one entry a step, and a page of them at a time.
//
//     next()  ──> the page has one more ──> it, at once
//        └──────> the page is at its end ──> the next page, then as above
//
// An async generator does the same in fewer lines, but makes each entry wait for three promises:
// that takes longer than to read it.
//
// 1. Steps that are asked for while a page is on its way wait for their turn.
// 2. The scan is closed where the store is when the loop ends, is left early, or fails.

import { walkBatch } from '../lsm/batch.ts';
import type { ScanId, ScanPage } from './backend.ts';
import { type Encoded, type Encoding, encode } from './encoding.ts';
import type { ScanEntry } from './entry-scan.ts';

/** Where pages come from. */
export interface PageSource {
  open(): Promise<ScanPage>;
  next(scan: ScanId): Promise<ScanPage>;
  close(scan: ScanId): Promise<void>;
}

type Step<E extends Encoding> = IteratorResult<ScanEntry<E>, void>;

const END = { done: true, value: undefined } as const;

/** Numbers that say where an entry lies in its page: its key's start and end, its value's. */
const PLACES = 4;

export class EntryIterator<E extends Encoding> implements AsyncGenerator<ScanEntry<E>, void, void> {
  readonly #source: PageSource;
  readonly #encoding: E;
  readonly #signal: AbortSignal | undefined;
  #page: ScanPage | undefined;
  #places: number[] = [];
  #at = 0;
  #isOver = false;
  /** Settles when everything that was asked for is done; undefined: nothing is under way. */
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
    const isAtHand = this.#busy === undefined && this.#at < this.#places.length;
    if (isAtHand && this.#signal?.aborted !== true) return Promise.resolve(this.#take());
    return this.#inTurn(() => this.#advance());
  }

  return(): Promise<Step<E>> {
    return this.#inTurn(() => this.#end());
  }

  throw(error: unknown): Promise<Step<E>> {
    return this.#inTurn(async () => {
      await this.#end();
      throw error;
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.return();
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#busy === undefined ? work() : this.#busy.then(work);
    const settled = () => {
      if (this.#busy === busy) this.#busy = undefined;
    };
    const busy = done.then(settled, settled);
    this.#busy = busy;
    return done;
  }

  async #advance(): Promise<Step<E>> {
    if (this.#isOver) return END;
    try {
      this.#signal?.throwIfAborted();
      while (this.#at >= this.#places.length) {
        if (this.#page !== undefined && this.#page.scan === undefined) return await this.#end();
        await this.#turn();
        this.#signal?.throwIfAborted();
      }
      return this.#take();
    } catch (error) {
      await this.#end();
      throw error;
    }
  }

  async #turn(): Promise<void> {
    const scan = this.#page?.scan;
    const page = await (scan === undefined ? this.#source.open() : this.#source.next(scan));
    this.#page = page;
    this.#at = 0;
    this.#places = [];
    walkBatch(page.entries, (_kind, keyAt, keyEnd, valueAt, valueEnd) => {
      this.#places.push(keyAt, keyEnd, valueAt, valueEnd);
    });
  }

  #take(): Step<E> {
    const at = this.#at;
    this.#at = at + PLACES;
    const value: ScanEntry<E> = [this.#own(at), this.#own(at + 2)];
    return { done: false, value };
  }

  /** What lies between two places, in memory of its own. */
  #own(at: number): Encoded<E> {
    const { entries } = this.#page as ScanPage;
    const from = this.#places[at];
    const to = this.#places[at + 1];
    const isText = this.#encoding === 'utf8';
    return encode(isText ? entries.subarray(from, to) : entries.slice(from, to), this.#encoding);
  }

  async #end(): Promise<Step<E>> {
    const scan = this.#page?.scan;
    this.#isOver = true;
    this.#page = undefined;
    this.#places = [];
    this.#at = 0;
    if (scan !== undefined) await this.#source.close(scan);
    return END;
  }
}
