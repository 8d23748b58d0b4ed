// A tab's snapshots and scans, whose state is in the owner and is lost when the owner changes.
//
// 1. A snapshot cannot be recreated, so reading it fails.
// 2. A transaction whose snapshot is lost runs again, whether its function throws or returns.
// 3. A scan is repeated on the new owner. If the pages that it has already returned are unchanged,
//    it continues, and its entries still come from one consistent view. Otherwise it fails.

import { crc32 } from '../../base/crc32.ts';
import { FerrisError } from '../../base/errors.ts';
import type { Backend, PageRange, ScanId, ScanPage, SnapshotId } from '../backend.ts';
import { lostInTakeover } from './errors.ts';

/** An ID that is valid only on one connection. */
export interface OwnerId {
  readonly backend: Backend;
  readonly id: number;
}

interface Snapshot {
  /** Undefined until a transaction's first read reaches an owner. */
  held: OwnerId | undefined;
}

interface Scan {
  readonly range: PageRange;
  readonly snapshot: SnapshotId | undefined;
  /** The checksum of each page that has been returned. */
  readonly checksums: number[];
  held: OwnerId;
}

export class TabReaders {
  readonly #snapshots = new Map<SnapshotId, Snapshot>();
  readonly #scans = new Map<ScanId, Scan>();
  #lastId = 0;

  async takeSnapshot(backend: Backend): Promise<SnapshotId> {
    const held = { backend, id: await backend.snapshot() };
    this.#snapshots.set(++this.#lastId, { held });
    return this.#lastId;
  }

  /** @param backend the current owner, if there is one */
  beginTransaction(backend: Backend | undefined): SnapshotId {
    const held = backend && { backend, id: backend.snapshotNow() };
    this.#snapshots.set(++this.#lastId, { held });
    return this.#lastId;
  }

  /** Returns the ID under which `backend` holds a snapshot. @throws FERRIS_TOO_OLD (rule 1) */
  snapshotOn(backend: Backend, id: SnapshotId | undefined): SnapshotId | undefined {
    if (id === undefined) return undefined;
    const snapshot = this.#snapshots.get(id);
    if (snapshot === undefined)
      throw new FerrisError('FERRIS_CLOSED', 'this snapshot was released; take a new one');
    snapshot.held ??= { backend, id: backend.snapshotNow() };
    if (snapshot.held.backend === backend) return snapshot.held.id;
    throw lostInTakeover('snapshot');
  }

  /** Returns the connection on which a snapshot was taken, if it has been taken. */
  holderOf(id: SnapshotId): Backend | undefined {
    return this.#snapshots.get(id)?.held?.backend;
  }

  /** Forgets a snapshot, and returns where it is held. */
  removeSnapshot(id: SnapshotId): OwnerId | undefined {
    const snapshot = this.#snapshots.get(id);
    this.#snapshots.delete(id);
    return snapshot?.held;
  }

  async openScan(
    backend: Backend,
    range: PageRange,
    snapshot: SnapshotId | undefined,
  ): Promise<ScanPage> {
    const page = await backend.openScan(range, this.snapshotOn(backend, snapshot));
    if (page.scan === undefined) return page;
    const held = { backend, id: page.scan };
    this.#scans.set(++this.#lastId, { range, snapshot, checksums: [crc32(page.entries)], held });
    return { ...page, scan: this.#lastId };
  }

  /** Reads the next page. Pass it to `pageReturned` before returning it to the caller. */
  async nextPage(backend: Backend, id: ScanId): Promise<ScanPage> {
    const scan = this.#scans.get(id);
    if (scan === undefined)
      throw new FerrisError('FERRIS_CLOSED', 'this scan has ended; start a new one');
    if (scan.held.backend === backend || (await this.#repeat(backend, scan)))
      return backend.nextPage(scan.held.id);
    throw lostInTakeover('scan');
  }

  /** Records a page from `nextPage`, and returns it with this tab's scan ID. */
  pageReturned(id: ScanId, page: ScanPage): ScanPage {
    if (page.scan === undefined) {
      this.#scans.delete(id);
      return page;
    }
    this.#scans.get(id)?.checksums.push(crc32(page.entries));
    return { ...page, scan: id };
  }

  /** Forgets a scan, and returns where it is held. */
  removeScan(id: ScanId): OwnerId | undefined {
    const scan = this.#scans.get(id);
    this.#scans.delete(id);
    return scan?.held;
  }

  /** Brings a scan to the same position on a new owner. Returns false if any page differs. */
  async #repeat(backend: Backend, scan: Scan): Promise<boolean> {
    const { range, snapshot, checksums } = scan;
    let page = await backend.openScan(range, this.snapshotOn(backend, snapshot));
    for (let index = 0; page.scan !== undefined; index++) {
      if (crc32(page.entries) !== checksums[index]) {
        await backend.closeScan(page.scan);
        return false;
      }
      if (index === checksums.length - 1) {
        scan.held = { backend, id: page.scan };
        return true;
      }
      page = await backend.nextPage(page.scan);
    }
    return false;
  }
}
