// The store of a stopped storage server, opened for recovery.
//
// A storage server writes its progress in the same batch as its data, so after any crash the store
// holds exact ranges at exact versions. That includes the finished part of a range that was moving
// in, and a range that moved out but has not been deleted yet.

import { assert } from '../../base/assert.ts';
import { copyOf, equalBytes } from '../../base/bytes.ts';
import { type FerrisError, isFerrisError } from '../../base/errors.ts';
import type { Files } from '../../env/files.ts';
import { Batch, readBatch } from '../../lsm/batch.ts';
import { addCopy } from '../../lsm/copied-entries.ts';
import { KIND_DELETE, KIND_DELETE_RANGE, KIND_PUT } from '../../lsm/entry.ts';
import { isBefore, type KeySpan, successor } from '../../lsm/key-span.ts';
import type { Scan } from '../../lsm/scan.ts';
import { Store } from '../../lsm/store.ts';
import { outsideLog } from '../change-log/keys.ts';
import type { Version } from '../records.ts';
import { applyWrites } from '../storage/apply-writes.ts';
import { decodeNumbers, keyOfUser, PROGRESS_KEY, userKey, userSpan } from '../storage/keys.ts';
import { assertUnchanged } from '../storage/offline-changes.ts';
import { contains, RangeReplicas } from '../storage/range-replicas.ts';
import type { LoggedCommit } from './history.ts';
import { OverlayFiles } from './overlay-files.ts';

/** A key range that one replica holds completely, as of `version`. */
export interface Fragment extends KeySpan {
  readonly replica: Replica;
  readonly version: Version;
}

const BATCH_BYTES = 1 << 18;

export class Replica {
  /** The last version that the server applied, and the cluster time that it had seen. */
  readonly version: Version;
  readonly timeMs: number;
  /** True if `repair` or another program has changed the store, so any key may be wrong. */
  readonly isModified: boolean = false;
  readonly fragments: Fragment[] = [];
  /** The errors that made parts of its ranges unreadable or untrustworthy. */
  readonly damage: FerrisError[] = [];
  readonly #store: Store;
  #nowMs = 0;

  /** Opens the store and reads all of it. @throws FERRIS_CORRUPTION, FERRIS_IO */
  constructor(files: Files) {
    this.#store = Store.open({
      files: new OverlayFiles(files),
      clock: { nowMs: () => this.#nowMs },
      compaction: 'none', // a compaction would copy the tables into memory
    });
    [this.version = 0, this.timeMs = 0] = decodeNumbers(this.#store.get(PROGRESS_KEY));
    try {
      assertUnchanged(this.#store);
    } catch (error) {
      if (!isFerrisError(error, 'FERRIS_CORRUPTION')) throw error;
      this.isModified = true;
      this.damage.push(error);
    }
    const replicas = new RangeReplicas();
    replicas.recover(this.#store, this.version);
    for (const { start, end, copiedTo, until } of replicas.all) {
      const version = Math.min(until, this.version);
      for (const span of this.#readableParts({ start, end: copiedTo ?? end }))
        this.fragments.push({ ...span, version, replica: this });
    }
  }

  /** Checks that the store shows the puts and deletes of `commits`, which end at its version. */
  reflects(commits: readonly LoggedCommit[]): boolean {
    const expected = new Map<string, { key: Uint8Array; value?: Uint8Array }>();
    for (const { writes, gap } of commits)
      readBatch(writes.batch, (kind, key, value) => {
        if (kind === KIND_DELETE_RANGE) expected.clear();
        else if (gap !== undefined) expected.delete(key.toHex());
        else if (kind === KIND_PUT) expected.set(key.toHex(), { key, value });
        else if (kind === KIND_DELETE) expected.set(key.toHex(), { key });
        else expected.delete(key.toHex()); // the result depends on the old value or on the time
      });
    const current = this.fragments.filter(({ version }) => version === this.version);
    return [...expected.values()].every(({ key, value }) => {
      const span = { start: key, end: successor(key) };
      if (!current.some((fragment) => contains(fragment, span))) return true;
      const stored = this.#store.get(userKey(key));
      return stored && value ? equalBytes(stored, value) : stored === value;
    });
  }

  /** Applies the writes that fall within `span`, in memory. */
  apply(commits: readonly LoggedCommit[], span: KeySpan): void {
    const batch = new Batch();
    for (const { writes, gap } of commits) {
      batch.clear();
      applyWrites(writes, [span], batch);
      assert(gap === undefined || batch.count === 0, 'a replica must not be rolled across a gap');
      this.#store.write(batch, 'none');
    }
  }

  /** Yields the application's entries in `span` that are alive at `timeMs`, as encoded batches. */
  *batches(span: KeySpan, timeMs: number): Generator<Uint8Array, void, void> {
    this.#nowMs = timeMs;
    let batch = new Batch();
    for (const part of outsideLog(span))
      for (const scan = this.#scan(part, false); scan.next();) {
        addCopy(batch, keyOfUser(scan.key), scan);
        if (batch.size < BATCH_BYTES) continue;
        yield batch.bytes;
        batch = new Batch();
      }
    yield batch.bytes;
  }

  /** Returns `span`, or if it is damaged, the parts before the first and after the last error. */
  #readableParts(span: KeySpan): KeySpan[] {
    if (!isBefore(span.start, span.end)) return [];
    const forward = this.#probe(span, false);
    if (forward.error === undefined) return [span];
    this.damage.push(forward.error);
    const backward = this.#probe(span, true);
    const parts: KeySpan[] = [];
    // The last readable key is excluded because a scan reads one key past the end of its range.
    if (forward.lastKey) parts.push({ start: span.start, end: forward.lastKey });
    if (backward.lastKey) parts.push({ start: successor(backward.lastKey), end: span.end });
    return parts.filter(
      (part) => isBefore(part.start, part.end) && !this.#probe(part, false).error,
    );
  }

  /** Scans `span` and returns the first error, if there is one, with the key that preceded it. */
  #probe(
    span: KeySpan,
    reverse: boolean,
  ): { error?: FerrisError; lastKey?: Uint8Array | undefined } {
    let lastKey: Uint8Array | undefined;
    try {
      for (const scan = this.#scan(span, reverse); scan.next();)
        lastKey = copyOf(keyOfUser(scan.key));
      return {};
    } catch (error) {
      if (!isFerrisError(error)) throw error;
      return { error, lastKey };
    }
  }

  #scan(span: KeySpan, reverse: boolean): Scan {
    const { start, end } = userSpan(span);
    return this.#store.scan({ gte: start, lt: end, reverse });
  }
}
