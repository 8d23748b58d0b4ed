// The registry of a store's open snapshots and scans.
//
// A scan keeps its position between pages, so the next page needs no seek. It has its own
// consistent view and needs no snapshot. It also pins the sorted runs that it reads
// (docs/decisions/0006), so a caller that stops early must close it.
//
// A page for another thread is encoded as a batch. A page for this thread is a list of views.

import { copyOf, EMPTY_BYTES } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { SlabAllocator } from '../../base/slab-allocator.ts';
import { BATCH_BYTES_MAX, Batch } from '../../lsm/batch.ts';
import { addCopy } from '../../lsm/copied-entries.ts';
import type { Scan, ScanRange } from '../../lsm/scan.ts';
import type { Snapshot } from '../../lsm/snapshots.ts';
import type { Store } from '../../lsm/store.ts';
import type { KeyAndValue } from '../../txn/own-scan.ts';
import {
  PAGE_BYTES,
  type PageRange,
  type PageSource,
  type ScanId,
  type ScanPage,
  type SnapshotId,
} from '../backend.ts';
import { closed } from './store-driver.ts';

/** The page buffer is replaced if large values have grown it beyond this size. */
const PAGE_KEPT_BYTES_MAX = 4 * PAGE_BYTES;

function newPage(): Batch {
  return new Batch(undefined, BATCH_BYTES_MAX);
}

/** A scan positioned at the first entry of its next page. */
interface OpenScan {
  readonly scan: Scan;
  readonly range: PageRange;
}

/** The open snapshots and scans of one store, by ID. */
export class OpenReaders {
  readonly #store: Store;
  readonly #snapshots = new Map<SnapshotId, Snapshot>();
  readonly #scans = new Map<ScanId, OpenScan>();
  #nextId = 1;
  #isClosed = false;
  /** Pages are built in one reusable buffer and copied out, because most are short. */
  #page = newPage();

  constructor(store: Store) {
    this.#store = store;
  }

  /** The number of open snapshots and scans. */
  get count(): number {
    return this.#snapshots.size + this.#scans.size;
  }

  takeSnapshot(id: SnapshotId = this.#nextId++): SnapshotId {
    this.#snapshots.set(id, this.#store.snapshot());
    return id;
  }

  /** @throws FERRIS_CLOSED if the snapshot was released */
  snapshot(id: SnapshotId | undefined): Snapshot | undefined {
    if (id === undefined) return undefined;
    const snapshot = this.#snapshots.get(id);
    if (snapshot !== undefined) return snapshot;
    if (this.#isClosed) throw closed();
    throw new FerrisError('FERRIS_CLOSED', 'this snapshot was released; take a new one');
  }

  releaseSnapshot(id: SnapshotId): void {
    this.#snapshots.get(id)?.release();
    this.#snapshots.delete(id);
  }

  scan(range: ScanRange, snapshot: SnapshotId | undefined): Scan {
    return this.#store.scan(range, this.snapshot(snapshot));
  }

  /** Returns the first page of a range. With `keep`, an unfinished scan stays open under an ID. */
  firstPage(range: PageRange, snapshot: SnapshotId | undefined, keep: boolean): ScanPage {
    const scan = this.scan(range, snapshot);
    const open = { scan, range };
    const more = this.#fill(open, scan.next());
    const entries = copyOf(this.#page.bytes);
    if (!more || !keep) {
      scan.close();
      return { entries, more, scan: undefined };
    }
    return { entries, more, scan: this.keep(open) };
  }

  /** Registers an unfinished scan. */
  keep(open: OpenScan): ScanId {
    const id = this.#nextId++;
    this.#scans.set(id, open);
    return id;
  }

  /** Returns a scan's next page, and closes the scan after the last. @throws FERRIS_CLOSED */
  nextPage(id: ScanId): ScanPage {
    const open = this.#scans.get(id);
    if (open === undefined)
      throw new FerrisError('FERRIS_CLOSED', 'this scan has ended; start a new one');
    try {
      const more = this.#fill(open, true);
      if (!more) this.closeScan(id);
      return { entries: copyOf(this.#page.bytes), more, scan: more ? id : undefined };
    } catch (error) {
      this.closeScan(id);
      throw error;
    }
  }

  /** Closes a scan. Has no effect if it is already closed. */
  closeScan(id: ScanId): void {
    this.#scans.get(id)?.scan.close();
    this.#scans.delete(id);
  }

  /** Closes all scans and releases all snapshots. */
  close(): void {
    this.#isClosed = true;
    for (const id of this.#scans.keys()) this.closeScan(id);
    for (const id of this.#snapshots.keys()) this.releaseSnapshot(id);
  }

  /** Fills the page from the scan's position, if it has one. Returns true if entries remain. */
  #fill({ scan, range }: OpenScan, hasEntry: boolean): boolean {
    if (this.#page.size > PAGE_KEPT_BYTES_MAX) this.#page = newPage();
    const page = this.#page;
    page.clear();
    let more = hasEntry;
    while (more) {
      if (range.expiries) addCopy(page, scan.key, scan);
      else page.put(scan.key, range.keysOnly ? EMPTY_BYTES : scan.value);
      more = scan.next();
      if (page.size >= PAGE_BYTES) break;
    }
    return more;
  }
}

/** A loop without a limit often exits early, so its pages start small and grow to `PAGE_BYTES`. */
const FIRST_PAGE_BYTES = 2 << 10;
const PAGE_GROWTH = 4;
/** Bounds the blocks that a page of small entries keeps in memory. */
const PAGE_ENTRIES_MAX = 1024;

/** A scan overwrites its key at each step, so a page needs copies of the keys. */
const keySlabs = /* @__PURE__ */ new SlabAllocator(1 << 13);

/** Runs the reading of one page, if the database is still open. */
type PageRunner = (read: () => KeyAndValue[]) => Promise<KeyAndValue[]>;

/** The pages of a scan for this thread. A scan that fits in one page never stays open. */
export class LocalPages implements PageSource {
  hasMore = true;
  readonly #readers: OpenReaders;
  readonly #range: ScanRange;
  readonly #snapshot: SnapshotId | undefined;
  readonly #run: PageRunner;
  #scan: Scan | undefined;
  #id: ScanId | undefined;
  #pageBytes: number;

  constructor(
    readers: OpenReaders,
    range: ScanRange,
    snapshot: SnapshotId | undefined,
    run: PageRunner,
  ) {
    this.#readers = readers;
    this.#range = range;
    this.#snapshot = snapshot;
    this.#run = run;
    this.#pageBytes = range.limit === undefined ? FIRST_PAGE_BYTES : PAGE_BYTES;
  }

  next(): Promise<KeyAndValue[]> {
    return this.#run(() => this.#read());
  }

  close(): undefined {
    if (this.#id !== undefined) this.#readers.closeScan(this.#id);
  }

  #read(): KeyAndValue[] {
    if (this.#scan === undefined) {
      this.#scan = this.#readers.scan(this.#range, this.#snapshot);
      this.hasMore = this.#scan.next();
    }
    const scan = this.#scan;
    const page: KeyAndValue[] = [];
    let bytes = 0;
    while (this.hasMore && bytes < this.#pageBytes && page.length < PAGE_ENTRIES_MAX) {
      const { key, value } = scan;
      page.push([keySlabs.copy(key), value]);
      bytes += key.length + value.length;
      this.hasMore = scan.next();
    }
    this.#pageBytes = Math.min(this.#pageBytes * PAGE_GROWTH, PAGE_BYTES);
    if (this.hasMore) this.#id ??= this.#readers.keep({ scan, range: this.#range });
    else this.close();
    return page;
  }
}
