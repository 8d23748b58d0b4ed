// A reusable buffer for the current key of a cursor or writer.
//
//    keys of one length        the buffer itself is the key
//    keys of several lengths   views of a larger buffer, cached by length
//
// Creating a view costs more than decoding an entry. Most databases use one key length or a few, so
// views are created lazily, which keeps short scans cheap.

import { EMPTY_BYTES } from '../../base/bytes.ts';

/** Views are cached for keys up to this length. */
const VIEW_BYTES_MAX = 256;

/** Minimum capacity once the buffer has had to grow. */
const BUFFER_BYTES_MIN = 64;

/** Holds the most recently written key. */
export class KeyBuffer {
  /** The key. The view is valid until the next change. */
  bytes: Uint8Array = EMPTY_BYTES;
  #buffer: Uint8Array = EMPTY_BYTES;
  /** Views of the buffer by their length. */
  #views: (Uint8Array | undefined)[] | undefined;

  /** Copies `key`. */
  take(key: Uint8Array): void {
    if (this.bytes.length !== key.length) this.resize(key.length);
    this.bytes.set(key);
  }

  /**
   * Keeps the first `kept` bytes, and appends `count` bytes of `from`, starting at `at`. Returns
   * true if this changed the key.
   */
  extend(kept: number, from: Uint8Array, at: number, count: number): boolean {
    const length = kept + count;
    let differences = this.bytes.length ^ length;
    if (differences !== 0) this.resize(length);
    const { bytes } = this;
    for (let i = 0; i < count; i++) {
      const byte = from[at + i] as number;
      differences |= (bytes[kept + i] as number) ^ byte;
      bytes[kept + i] = byte;
    }
    return differences !== 0;
  }

  /** Sets the length of `bytes`, keeping existing contents. The caller must write any new bytes. */
  resize(length: number): void {
    if (length > this.#buffer.length) this.#grow(length);
    this.bytes = length === this.#buffer.length ? this.#buffer : this.#view(length);
  }

  #view(length: number): Uint8Array {
    if (length > VIEW_BYTES_MAX) return this.#buffer.subarray(0, length);
    this.#views ??= [];
    this.#views[length] ??= this.#buffer.subarray(0, length);
    return this.#views[length];
  }

  #grow(length: number): void {
    const isFirst = this.#buffer.length === 0;
    const grown = new Uint8Array(isFirst ? length : Math.max(length * 2, BUFFER_BYTES_MIN));
    if (!isFirst) grown.set(this.#buffer);
    this.#buffer = grown;
    this.#views = undefined; // they refer to the old buffer
  }
}
