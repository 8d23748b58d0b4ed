// Range scans: the visible keys and values of a range, as of one sequence number.
//
// The underlying cursor yields every version of every key, including tombstones. A scan returns
// each key once with its newest visible version, hides deleted keys, and folds a chain of merges
// into one value.
//
// Going forward, the newest version comes first. Going backward, the oldest comes first, so the
// scan reads all versions of a key, tracks the value that the visible ones produce, and stops when
// the key changes. LevelDB's `DBIter` works the same way.
//
// A frequently written key can have thousands of versions. After a few dozen steps on one key, the
// scan seeks past the rest, and gets the value from a point lookup if it does not have it yet.
//
// A scan pins the runs that it started with, and their table files, until it ends or is closed. An
// error ends the scan, because continuing without the failed run could expose older versions or
// deleted keys.

import {
  type ByteRange,
  compareBytes,
  copyOf,
  EMPTY_BYTES,
  equalBytes,
  sharedPrefixBytes,
} from '../base/bytes.ts';
import {
  type Cursor,
  KeyBuffer,
  locateValue,
  seekPast,
  skipVersions,
  toNextKey,
  VERSION_STEPS_MAX,
} from './cursor.ts';
import type { EmptySpans } from './empty-spans.ts';
import { KIND_EXPIRING, KIND_MERGE, KIND_PUT, SEQUENCE_MAX } from './entry.ts';
import { expiresMsOf, expiringValue, isExpired } from './expiry.ts';
import { boundsOf, type KeySpan, limitOf, type ScanRange, successor } from './key-span.ts';
import { fold, type UserMerge } from './operators.ts';
import type { ScanSource } from './scan-runs.ts';

export type { ScanRange };

/** Number of consecutive hidden keys after which a scan skips ahead. */
const HIDDEN_KEYS_MIN = 16;
/** A scan samples a gap of keys without a value at this length, and then each time it doubles. */
const GAP_KEYS_MIN = 8;
/** A report costs a few lookups, which is little compared with this many steps. */
export const SKIPS_PER_REPORT = 256;

/** The inputs of a scan: its data, sequence number and time. */
export interface ScanView extends ScanSource {
  /** Entries with higher sequence numbers are not visible. */
  readonly sequence: number;
  /** The time against which expiry is checked. */
  readonly nowMs: number;
  readonly merge: UserMerge | undefined;
  readonly emptySpans?: EmptySpans | undefined;
  /** Looks up a key in the same view. If absent, the scan resolves every key by stepping. */
  readonly lookUp?: ((key: Uint8Array) => ResolvedKey) | undefined;
  /** Called with one in `SKIPS_PER_REPORT` of the deleted and expired keys that the scan skips. */
  readonly onSkipped?: ((key: Uint8Array) => void) | undefined;
  /** Called once, when the runs are no longer needed. */
  readonly onClose: () => void;
}

/** The value of a key, and what it was computed from. */
export interface ResolvedKey {
  readonly value: Uint8Array | undefined;
  /** The value below any merges, and its expiry time. */
  readonly base: Uint8Array | undefined;
  readonly expiresMs: number | undefined;
  /** Reads the merges, oldest first. Undefined if there are none. */
  readonly merges: (() => readonly Uint8Array[]) | undefined;
}

/** Merges over a value that expires. */
export interface MergedParts {
  readonly base: Uint8Array;
  readonly expiresMs: number;
  /** Oldest first, each with its operator ID. */
  readonly merges: readonly Uint8Array[];
}

/** Iterates over the visible keys of a range in one direction. */
export class Scan {
  readonly #view: ScanView;
  readonly #entries: Cursor;
  readonly #bounds: KeySpan;
  /** The length of the prefix that the previous key shares with the end of the range. */
  #sharedWithEnd = 0;
  /** The number of leading bytes that the last step left unchanged, until `#isPast` has used it. */
  #keptBytes = 0;
  readonly #reverse: boolean;
  #key: Uint8Array = EMPTY_BYTES;
  /**
   * A copy of the current key, for when the cursor moves before the caller is done with the key.
   */
  #copy: KeyBuffer | undefined;
  /** Undefined if the value is the cursor's, whose view is created only on demand. */
  #value: Uint8Array | undefined = EMPTY_BYTES;
  #expiresMs: number | undefined;
  /** Set if the current value is the result of merges. */
  #merged: ResolvedKey | undefined;
  #left: number;
  /** True once the initial seek has been done. */
  #positioned = false;
  /** True when the cursor may still be at a version of the key returned last. */
  #atShown = false;
  /** True when the cursor is at the returned entry itself. Folding merges moves it further. */
  #onShown = false;
  /** Number of consecutive keys hidden by range deletes. */
  #hiddenKeys = 0;
  /** Number of keys so far that had no value. */
  #skippedKeys = 0;
  /** Number of consecutive keys with no value and no newer entry, and the first that was sampled. */
  #gapKeys = 0;
  #gapKey: Uint8Array = EMPTY_BYTES;
  /** The cursors can miss later writes, so the scan adds empty spans only until there is one. */
  readonly #writeCount: number | undefined;
  /** Number of entries so far that were too new to be visible. */
  #newerEntries = 0;
  #failure: unknown;
  #closed = false;

  /** @throws FERRIS_INVALID_ARGUMENT if the bounds conflict or the limit is invalid */
  constructor(view: ScanView, range: ScanRange) {
    this.#view = view;
    this.#entries = view.entries;
    this.#bounds = boundsOf(range);
    this.#reverse = range.reverse ?? false;
    this.#left = limitOf(range);
    this.#writeCount = view.emptySpans?.writeCount;
  }

  /** The current key. The view is valid until this scan's next call of `next` or `seek`. */
  get key(): Uint8Array {
    return this.#key;
  }

  /** The current value, as a view of immutable memory. Copy it if you keep it for long. */
  get value(): Uint8Array {
    this.#value ??= this.#entries.value;
    return this.#value;
  }

  /** Stores the place of `value` in `into`, which is faster than creating the view. */
  locateValue(into: ByteRange): void {
    if (this.#value === undefined) locateValue(this.#entries, into);
    else into.set(this.#value);
  }

  /** The current value's expiry time. Undefined if it has none, or if merges were applied to it. */
  get expiresMs(): number | undefined {
    return this.#merged === undefined ? this.#expiresMs : undefined;
  }

  /** The time at which the current value, or the value below its merges, expires. */
  get baseExpiresMs(): number | undefined {
    return this.#expiresMs;
  }

  /**
   * The components of the current value, if it consists of merges over an expiring value. Such a
   * value changes when its base expires. Undefined for all other values. This may read
   * the merges from their runs, so use it before the scan is closed.
   */
  get parts(): MergedParts | undefined {
    const { base, expiresMs, merges } = this.#merged ?? {};
    if (base === undefined || expiresMs === undefined || merges === undefined) return undefined;
    return { base, expiresMs, merges: merges() };
  }

  /**
   * Moves to the next visible key. At the end of the range, closes the scan and returns false.
   * @throws FERRIS_CORRUPTION, FERRIS_IO, FERRIS_CLOSED; later calls throw the same error
   */
  next(): boolean {
    if (this.#failure !== undefined) throw this.#failure;
    if (this.#left > 0 && !this.#closed) {
      this.#left--;
      if (this.#advance()) return true;
    }
    this.#value ??= EMPTY_BYTES;
    this.close();
    return false;
  }

  /**
   * Repositions the scan so that `next` finds the first key in the range at or after `target` (in
   * reverse, at or before it). The target can be in either direction, and the limit is not reset.
   * Throws the same errors as `next`.
   */
  seek(target: Uint8Array): void {
    if (this.#failure !== undefined) throw this.#failure;
    if (this.#closed) return;
    this.#value ??= EMPTY_BYTES;
    this.#atShown = false;
    this.#positioned = true;
    try {
      if (this.#reverse) this.#seekBackward(target);
      else this.#seekForward(target);
    } catch (error) {
      throw this.#fail(error);
    }
  }

  /** Unpins the runs. Calling it again has no effect. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#view.onClose();
  }

  #advance(): boolean {
    this.#gapKeys = 0;
    try {
      return this.#reverse ? this.#backward() : this.#forward();
    } catch (error) {
      throw this.#fail(error);
    }
  }

  #fail(error: unknown): unknown {
    this.#failure = error;
    this.#value ??= EMPTY_BYTES;
    this.close();
    return error;
  }

  /** Moves to the next key that has a value in the snapshot. A key's newest version comes first. */
  #forward(): boolean {
    const entries = this.#entries;
    if (!this.#positioned) this.#toStart();
    else if (this.#atShown) this.#skipShown();
    while (entries.valid) {
      const { key } = entries;
      if (this.#isPast(key)) return false;

      // A version that was written after the snapshot is invisible.
      if (entries.sequence > this.#view.sequence) {
        this.#skipNewer();
        continue;
      }

      // This is the key's newest visible version. It hides all the older ones.
      this.#key = key;
      this.#atShown = true;
      this.#onShown = true;
      if (this.#resolveForward()) return true; // unless the key is deleted
      this.#skipDeleted();
      this.#skipShown();
    }
    return false;
  }

  /** Skips an entry that is too new. If two samples of such entries have the same key, it seeks. */
  #skipNewer(): void {
    const entries = this.#entries;
    this.#gapKeys = 0;
    if (++this.#newerEntries % VERSION_STEPS_MAX !== 0) {
      entries.next();
      return;
    }
    const isSameKey = this.#copy !== undefined && equalBytes(entries.key, this.#copy.bytes);
    this.#copyKey(entries.key);
    if (isSameKey) entries.seek(this.#key, this.#view.sequence);
    else entries.next();
  }

  /** Counts a key without a value, and seeks past a deleted range that has hidden enough keys. */
  #skipDeleted(): void {
    const { skipper, sequence } = this.#view;
    if (++this.#skippedKeys % SKIPS_PER_REPORT === 0) this.#view.onSkipped?.(this.#key);
    const count = ++this.#gapKeys;
    if (count >= GAP_KEYS_MIN && (count & (count - 1)) === 0) this.#sampleGap();
    if (skipper === undefined || this.#hiddenKeys < HIDDEN_KEYS_MIN) return;
    this.#hiddenKeys = 0;
    if (this.#key !== this.#copy?.bytes) this.#copyKey(this.#key);
    this.#onShown = false;
    skipper.skip(this.#key, sequence, this.#reverse);
  }

  /** Records the gap so far as an empty span, and seeks past the span that contains `#key`. */
  #sampleGap(): void {
    const view = this.#view;
    const key = copyOf(this.#key);
    if (this.#gapKeys === GAP_KEYS_MIN) this.#gapKey = key;
    else if (view.emptySpans?.writeCount === this.#writeCount) {
      const [first, last] = this.#reverse ? [key, this.#gapKey] : [this.#gapKey, key];
      view.emptySpans?.add(first, last, this.#gapKeys, view);
    }
    const span = view.emptySpans?.find(key, view);
    if (span === undefined) return;
    this.#key = key;
    this.#onShown = false;
    if (this.#reverse) this.#entries.seekBefore(span.start, SEQUENCE_MAX);
    else this.#entries.seek(span.end, SEQUENCE_MAX);
  }

  #toStart(): void {
    const { start } = this.#bounds;
    if (start.length === 0) this.#entries.seekToFirst();
    else this.#entries.seek(start, SEQUENCE_MAX);
    this.#positioned = true;
  }

  /** Skips the remaining versions of the key returned last. */
  #skipShown(): void {
    if (this.#onShown) this.#keptBytes = toNextKey(this.#entries);
    else skipVersions(this.#entries, this.#key, false);
  }

  #copyKey(key: Uint8Array): void {
    this.#copy ??= new KeyBuffer();
    this.#copy.take(key);
    this.#key = this.#copy.bytes;
  }

  /**
   * Resolves `#key` from its newest visible version. If it has a value, sets it and returns true.
   */
  #resolveForward(): boolean {
    const entries = this.#entries;
    const covered = this.#covered();
    if (covered > 0 && entries.sequence < covered) {
      this.#hiddenKeys++;
      return false;
    }
    this.#hiddenKeys = 0;
    const { kind } = entries;
    if (kind === KIND_MERGE) return this.#foldForward(covered);
    if (kind !== KIND_PUT) return this.#show(this.#valueHere());
    this.#value = undefined;
    this.#expiresMs = undefined;
    this.#merged = undefined;
    return true;
  }

  /** Resolves `#key` by stepping over its merges. */
  #foldForward(covered: number): boolean {
    const entries = this.#entries;
    this.#onShown = false;
    this.#copyKey(this.#key);
    const { lookUp } = this.#view;
    const operands: Uint8Array[] = [];
    let base: Uint8Array | undefined;
    while (entries.valid && entries.sequence >= covered && equalBytes(entries.key, this.#key)) {
      if (entries.kind !== KIND_MERGE) {
        base = this.#valueHere();
        break;
      }
      if (operands.length === VERSION_STEPS_MAX && lookUp) return this.#resolveBy(lookUp);
      operands.push(entries.value);
      entries.next();
    }
    return this.#showFolded(base, operands.reverse());
  }

  #backward(): boolean {
    const entries = this.#entries;
    if (!this.#positioned) this.#toEnd();
    this.#positioned = true;
    while (entries.valid && compareBytes(entries.key, this.#bounds.start) >= 0) {
      this.#copyKey(entries.key);
      if (this.#resolveBackward()) return true;
      this.#skipDeleted();
    }
    return false;
  }

  /**
   * Steps back through all versions of `#key`. Returns true if the visible ones produce a value.
   */
  #resolveBackward(): boolean {
    const entries = this.#entries;
    const covered = this.#covered();
    const { lookUp } = this.#view;
    let base: Uint8Array | undefined;
    let operands: Uint8Array[] | undefined;
    for (let steps = 0; entries.valid && equalBytes(entries.key, this.key); steps++) {
      if (steps === VERSION_STEPS_MAX && lookUp) return this.#resolveBy(lookUp);
      const { sequence } = entries;
      if (sequence > this.#view.sequence) this.#gapKeys = 0;
      else if (sequence >= covered) {
        if (entries.kind === KIND_MERGE) {
          operands ??= [];
          operands.push(entries.value);
        } else {
          base = this.#valueHere();
          operands = undefined;
        }
      }
      entries.prev();
    }
    if (operands !== undefined) return this.#showFolded(base, operands);
    this.#hiddenKeys = covered > 0 && base === undefined ? this.#hiddenKeys + 1 : 0;
    return this.#show(base);
  }

  /** Resolves `#key` with a point lookup, and moves the cursor past its versions. */
  #resolveBy(lookUp: (key: Uint8Array) => ResolvedKey): boolean {
    seekPast(this.#entries, this.#key, this.#reverse);
    this.#gapKeys = 0; // the seek may have passed a newer entry
    return this.#showResolved(lookUp(this.#key.slice()));
  }

  #showFolded(base: Uint8Array | undefined, merges: readonly Uint8Array[]): boolean {
    const value = fold(this.key, base, merges, this.#view.merge);
    const expiresMs = base === undefined ? undefined : this.#expiresMs;
    return this.#showResolved({ value, base, expiresMs, merges: () => merges });
  }

  #showResolved(resolved: ResolvedKey): boolean {
    this.#expiresMs = resolved.expiresMs;
    this.#merged = resolved.merges === undefined ? undefined : resolved;
    return this.#show(resolved.value);
  }

  #show(value: Uint8Array | undefined): boolean {
    if (value === undefined) return false;
    this.#value = value;
    return true;
  }

  /** Returns the value of the current entry, which must not be a merge. */
  #valueHere(): Uint8Array | undefined {
    const { kind, value } = this.#entries;
    this.#expiresMs = undefined;
    this.#merged = undefined;
    if (kind === KIND_PUT) return value;
    if (kind !== KIND_EXPIRING || isExpired(value, this.#view.nowMs)) return undefined;
    this.#expiresMs = expiresMsOf(value);
    return expiringValue(value);
  }

  /** Versions of `#key` below this sequence number are deleted by a range delete. */
  #covered(): number {
    return this.#view.rangeDeletes.covering(this.key, this.#view.sequence);
  }

  #toEnd(): void {
    const { end } = this.#bounds;
    if (end === undefined) this.#entries.seekToLast();
    else this.#entries.seekBefore(end, SEQUENCE_MAX);
  }

  #seekForward(target: Uint8Array): void {
    const { start } = this.#bounds;
    this.#entries.seek(compareBytes(target, start) < 0 ? start : target, SEQUENCE_MAX);
  }

  #seekBackward(target: Uint8Array): void {
    const after = successor(target);
    if (this.#isPast(after)) this.#toEnd();
    else this.#entries.seekBefore(after, SEQUENCE_MAX);
  }

  /** A key is before the end if it keeps the byte that put the previous key before the end. */
  #isPast(key: Uint8Array): boolean {
    const { end } = this.#bounds;
    const keptBytes = this.#keptBytes;
    this.#keptBytes = 0;
    if (end === undefined || keptBytes > this.#sharedWithEnd) return false;
    this.#sharedWithEnd = sharedPrefixBytes(key, end);
    return compareBytes(key, end, this.#sharedWithEnd) >= 0;
  }
}
