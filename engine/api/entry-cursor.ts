// A position in the pages of a scan. It decodes an entry only when the entry is taken, because
// many scans stop early.
//
//     PageSource ──> encoded pages ──> EntryCursor ──> all(), pages() or the async iterator
//
// The source is either a backend's scan (entry-scan.ts) or a transaction's (transaction-scan.ts).

import { EMPTY_BYTES } from '../base/bytes.ts';
import { walkBatch } from '../lsm/batch.ts';
import type { Coder } from './encoding-coders.ts';
import type { EncodingPair } from './encoding-pair.ts';

/** Supplies the pages of one scan, each encoded as a `Batch` of puts. */
export interface PageSource {
  /** False once `next` has returned the last page. */
  readonly hasMore: boolean;
  /** Returns the next page, which may be empty. It is valid until the following call. */
  next(): Promise<Uint8Array>;
  /** Called with the position of each entry's key as the entry is consumed. May throw. */
  onEntry?(page: Uint8Array, keyAt: number, keyEnd: number): void;
  /** Called once. @param isExhausted whether the caller asked for an entry after the last one */
  close(isExhausted: boolean): Promise<void> | undefined;
}

/** Each entry has four offsets into its page: the start and end of its key and of its value. */
export const OFFSETS_PER_ENTRY = 4;

/** Returns the offsets of all entries of a page. */
export function offsetsOf(page: Uint8Array): number[] {
  const offsets: number[] = [];
  walkBatch(page, (_kind, keyAt, keyEnd, valueAt, valueEnd) => {
    offsets.push(keyAt, keyEnd, valueAt, valueEnd);
  });
  return offsets;
}

/** `T` is the type of a decoded entry. */
export class EntryCursor<T> {
  readonly #source: PageSource;
  readonly #encodings: EncodingPair;
  readonly #signal: AbortSignal | undefined;
  #page: Uint8Array = EMPTY_BYTES;
  #offsets: number[] = [];
  #at = 0;
  #isClosed = false;
  #closing: Promise<void> | undefined;

  constructor(source: PageSource, encodings: EncodingPair, signal: AbortSignal | undefined) {
    this.#source = source;
    this.#encodings = encodings;
    this.#signal = signal;
  }

  /** Whether the current page has another entry to `take`. */
  get hasEntry(): boolean {
    return this.#at < this.#offsets.length;
  }

  /**
   * Fetches pages until there is an entry to take. At the end of the range, it closes the cursor
   * and returns false. The caller must close the cursor if this throws.
   */
  async fill(): Promise<boolean> {
    if (this.#isClosed) return false;
    this.#signal?.throwIfAborted();
    while (!this.hasEntry) {
      if (!this.#source.hasMore) {
        const closing = this.close(true);
        if (closing !== undefined) await closing;
        return false;
      }
      this.#signal?.removeEventListener('abort', this.#onAbort);
      this.#load(await this.#source.next());
      this.#signal?.throwIfAborted();
      if (this.#source.hasMore) this.#signal?.addEventListener('abort', this.#onAbort);
    }
    return true;
  }

  /** Consumes and decodes the next entry. The caller must close the cursor if this throws. */
  take(): T {
    const at = this.#consume();
    const encodings = this.#encodings;
    const key = encodings.decodeKey(this.#bytesFor(encodings.keys, at));
    const value = this.#bytesFor(encodings.values, at + 2);
    try {
      return [key, encodings.values.decode(value)] as T;
    } catch (error) {
      const storedKey = this.#page.subarray(this.#offsets[at], this.#offsets[at + 1]);
      throw encodings.undecodableValue(value, storedKey, error);
    }
  }

  /** Consumes the rest of the current page without decoding it. */
  skipPage(): void {
    while (this.hasEntry) this.#consume();
  }

  /** Ends the scan. Calling it again has no effect. */
  close(isExhausted = false): Promise<void> | undefined {
    if (this.#isClosed) return undefined;
    this.#isClosed = true;
    this.#page = EMPTY_BYTES;
    this.#offsets = [];
    this.#signal?.removeEventListener('abort', this.#onAbort);
    return this.#closing ?? this.#source.close(isExhausted);
  }

  /** Releases the source between two pages, because the caller may never ask for another entry. */
  readonly #onAbort = (): void => {
    this.#closing = Promise.resolve(this.#source.close(false)).catch(() => {});
  };

  #load(page: Uint8Array): void {
    this.#page = page;
    this.#offsets = offsetsOf(page);
    this.#at = 0;
  }

  /** Advances past the next entry, and returns the index of its first offset. */
  #consume(): number {
    const at = this.#at;
    this.#signal?.throwIfAborted();
    this.#source.onEntry?.(
      this.#page,
      this.#offsets[at] as number,
      this.#offsets[at + 1] as number,
    );
    this.#at = at + OFFSETS_PER_ENTRY;
    return at;
  }

  /** Returns the bytes between the offsets at `at` and `at + 1`, copied if the coder keeps them. */
  #bytesFor(coder: Coder, at: number): Uint8Array {
    const from = this.#offsets[at];
    const to = this.#offsets[at + 1];
    return coder.keepsBytes ? this.#page.slice(from, to) : this.#page.subarray(from, to);
  }
}
