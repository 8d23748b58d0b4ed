// Synchronous reads, which decode entries straight from a store in this thread.
//
//     a view of the store's memory ─┬─> decoded in place              strings, tuples and JSON
//                                   ├─> copied to a new buffer        bytes
//                                   └─> copied to a reused buffer     bytes, with `borrow`
//
// Allocating a buffer costs several times as much as finding the next entry, and filling one costs
// little. Borrowed bytes are therefore still a copy, so that a caller who modifies or transfers them
// cannot damage the store (docs/decisions/0053).

import { copyOf, EMPTY_BYTES } from '../base/bytes.ts';
import { FerrisError } from '../base/errors.ts';
import type { Backend, DirectAccess, DirectCursor } from './backend.ts';
import type { Coder, EncodingPair } from './encoding.ts';

/** The option that `getSync` and `scanSync` add to those of `get` and `scan`. */
export interface BorrowOptions {
  /**
   * Returns bytes in a reused buffer, which is faster than allocating one. A scan's next step
   * overwrites its entry, and the next borrowing `getSync` overwrites a value. Copy whatever you
   * keep, with `slice()`. Default false.
   */
  readonly borrow?: boolean | undefined;
}

/** @throws FERRIS_UNSUPPORTED unless the store runs in this thread */
export function directAccess(backend: Backend, call: 'get' | 'scan' | 'transact'): DirectAccess {
  if (backend.direct !== undefined) return backend.direct;
  const remedy = call === 'scan' ? 'for await with scan()' : `await ${call}()`;
  const reason =
    'needs a store in this thread, not one in a worker, shared between tabs or on a cluster';
  throw new FerrisError('FERRIS_UNSUPPORTED', `${call}Sync ${reason}; use ${remedy}`);
}

/** Returns the bytes for `coder` to decode as the result of `getSync`. */
export function bytesToDecode(view: Uint8Array, coder: Coder, borrow = false): Uint8Array {
  return handOver(view, coder, borrow ? getBuffer : undefined);
}

/** Implements `scanSync`. The cursor is opened at the first step, and closed when the loop ends. */
export function* decodeEntries(
  direct: DirectAccess,
  openCursor: () => DirectCursor,
  encodings: EncodingPair,
  borrow: boolean | undefined,
  signal: AbortSignal | undefined,
): Generator<[unknown, unknown], void, void> {
  const cursor = openCursor();
  const buffers = borrow ? takeEntryBuffers() : undefined;
  try {
    signal?.throwIfAborted();
    while (cursor.next()) {
      const { key, value } = cursor;
      yield [
        encodings.decodeKey(handOver(key, encodings.keys, buffers?.key)),
        encodings.decodeValue(handOver(value, encodings.values, buffers?.value), key),
      ];
      direct.assertOpen();
      signal?.throwIfAborted();
    }
  } finally {
    cursor.close();
    spareBuffers ??= buffers;
  }
}

function handOver(view: Uint8Array, coder: Coder, buffer: ReusedBuffer | undefined): Uint8Array {
  if (!coder.keepsBytes) return view;
  return buffer === undefined ? copyOf(view) : buffer.copy(view);
}

/** A larger value gets its own buffer, which bounds the memory that is kept between calls. */
const REUSED_BYTES_MAX = 1 << 20;

class ReusedBuffer {
  #buffer: Uint8Array = EMPTY_BYTES;
  #view: Uint8Array = EMPTY_BYTES;

  /** Returns a copy that is valid until the next call. A transferred buffer is replaced. */
  copy(bytes: Uint8Array): Uint8Array {
    const { length } = bytes;
    if (length === 0 || length > REUSED_BYTES_MAX) return copyOf(bytes);
    if (length !== this.#view.length) {
      if (length > this.#buffer.length)
        this.#buffer = new Uint8Array(Math.max(length, 2 * this.#buffer.length));
      this.#view = this.#buffer.subarray(0, length);
    }
    this.#view.set(bytes);
    return this.#view;
  }
}

type EntryBuffers = Readonly<Record<'key' | 'value', ReusedBuffer>>;

const getBuffer = /* @__PURE__ */ new ReusedBuffer();
/** The buffers of a finished scan. Scans that overlap each have their own. */
let spareBuffers: EntryBuffers | undefined;

function takeEntryBuffers(): EntryBuffers {
  const buffers = spareBuffers ?? { key: new ReusedBuffer(), value: new ReusedBuffer() };
  spareBuffers = undefined;
  return buffers;
}
