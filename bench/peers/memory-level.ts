// memory-level: the Level API over an in-memory red-black tree. It writes no files, so it shows
// what persistence costs the other stores. Closing it keeps the tree for verification.

import { MemoryLevel } from 'memory-level';
import type { Maybe } from '../peer.ts';
import { REFERENCE_SKIPS } from '../workloads.ts';
import { AbstractLevelPeer, type Bytes, type Database } from './abstract-level.ts';

export class Memory extends AbstractLevelPeer {
  readonly settings = { unsynced: 'in memory', synced: 'not supported' };
  readonly skips = { ...REFERENCE_SKIPS, synced: 'no files' };
  #tree: Database | undefined;

  async open(): Promise<void> {
    const encoding = { keyEncoding: 'view', valueEncoding: 'view', storeEncoding: 'view' } as const;
    this.#tree ??= new MemoryLevel(encoding) as unknown as Database;
    this.db = this.#tree;
    await this.db.open();
  }

  override get(key: Bytes): Maybe<Bytes | undefined> {
    return this.db.getSync(key);
  }

  async footprint(): Promise<undefined> {}

  async destroy(): Promise<void> {
    this.#tree = undefined;
  }
}
