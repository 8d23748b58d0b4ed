// The registry of a store's open snapshots and scans.
//
// A scan keeps its position between pages, so the next page needs no seek. It has its own
// consistent view and needs no snapshot. It also pins the sorted runs that it reads
// (docs/decisions/0006), so a caller that stops early must close it.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { BATCH_BYTES_MAX, Batch } from '../../lsm/batch.ts';
import type { Scan } from '../../lsm/scan.ts';
import type { Snapshot } from '../../lsm/snapshots.ts';
import type { Store } from '../../lsm/store.ts';
import {
  PAGE_BYTES,
  type PageRange,
  type ScanId,
  type ScanPage,
  type SnapshotId,
} from '../backend.ts';
import { closed } from './store-driver.ts';

/** The page buffer is replaced if large values have grown it beyond this size. */
const PAGE_KEPT_BYTES_MAX = 4 * PAGE_BYTES;

/** The factor by which each page of a scan exceeds the previous one, up to `PAGE_BYTES`. */
const PAGE_GROWTH = 4;

function newPage(): Batch {
  return new Batch(undefined, BATCH_BYTES_MAX);
}

/** A scan positioned at the first entry of its next page. */
interface OpenScan {
  readonly scan: Scan;
  readonly range: PageRange;
  /** The target size of the next page. */
  pageBytes: number;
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

  /** Returns the first page of a range. With `keep`, an unfinished scan stays open under an ID. */
  firstPage(range: PageRange, snapshot: SnapshotId | undefined, keep: boolean): ScanPage {
    const scan = this.#store.scan(range, this.snapshot(snapshot));
    const open = { scan, range, pageBytes: range.firstPageBytes ?? PAGE_BYTES };
    const more = this.#fill(open, scan.next());
    const entries = this.#page.bytes.slice();
    if (!more || !keep) {
      scan.close();
      return { entries, more, scan: undefined };
    }
    const id = this.#nextId++;
    this.#scans.set(id, open);
    return { entries, more, scan: id };
  }

  /** Returns a scan's next page, and closes the scan after the last. @throws FERRIS_CLOSED */
  nextPage(id: ScanId): ScanPage {
    const open = this.#scans.get(id);
    if (open === undefined)
      throw new FerrisError('FERRIS_CLOSED', 'this scan has ended; start a new one');
    try {
      const more = this.#fill(open, true);
      if (!more) this.closeScan(id);
      return { entries: this.#page.bytes.slice(), more, scan: more ? id : undefined };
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
  #fill(open: OpenScan, hasEntry: boolean): boolean {
    const { scan, range, pageBytes } = open;
    open.pageBytes = Math.min(pageBytes * PAGE_GROWTH, PAGE_BYTES);
    if (this.#page.size > PAGE_KEPT_BYTES_MAX) this.#page = newPage();
    const page = this.#page;
    page.clear();
    let more = hasEntry;
    while (more) {
      const { expiresMs } = scan;
      if (expiresMs !== undefined && range.expiries)
        page.putExpiring(scan.key, scan.value, expiresMs);
      else page.put(scan.key, range.keysOnly ? EMPTY_BYTES : scan.value);
      more = scan.next();
      if (page.size >= pageBytes) break;
    }
    return more;
  }
}
