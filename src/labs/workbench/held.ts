// The snapshots and paused scans that the reader keeps open. A snapshot makes compaction retain the
// versions that it sees, and a scan, paused after its first entry, pins the files that it reads.

import type { Database, DatabaseSnapshot } from '../../kit/engine.ts';

type OpenScan = AsyncIterator<unknown, unknown>;

export class Held {
  #snapshots: DatabaseSnapshot<'bytes'>[] = [];
  #scans: OpenScan[] = [];

  get scans(): number {
    return this.#scans.length;
  }

  async takeSnapshot(db: Database): Promise<undefined> {
    this.#snapshots.push(await db.snapshot());
  }

  async releaseSnapshots(): Promise<undefined> {
    for (const snapshot of this.#snapshots.splice(0)) await snapshot.release();
  }

  async holdScan(db: Database): Promise<undefined> {
    const scan = db.scan()[Symbol.asyncIterator]();
    await scan.next();
    this.#scans.push(scan);
  }

  async releaseScans(): Promise<undefined> {
    for (const scan of this.#scans.splice(0)) await scan.return?.();
  }

  async releaseAll(): Promise<void> {
    await this.releaseSnapshots();
    await this.releaseScans();
  }
}
