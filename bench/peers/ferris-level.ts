// FerrisDB through the Level API, in the calling thread. It is excluded from ratios, because much
// of its cost is in the Level layer.

import { FerrisLevel, type LevelLocation } from '../../engine/level.ts';
import type { Mode } from '../../src/labs/benchmarks/results.ts';
import { CACHE_BYTES } from '../cache.ts';
import type { Footprint } from '../peer.ts';
import { REFERENCE_SKIPS } from '../workloads.ts';
import { AbstractLevelPeer, type Database } from './abstract-level.ts';

export class Level extends AbstractLevelPeer {
  readonly settings = {
    unsynced: `sync: 'none', ${CACHE_BYTES >> 10} KiB cache, behind abstract-level`,
    synced: `sync: 'full', ${CACHE_BYTES >> 10} KiB cache, behind abstract-level`,
  };
  readonly skips = REFERENCE_SKIPS;
  readonly footprint: () => Promise<Footprint>;
  readonly destroy: () => Promise<void>;
  readonly #location: LevelLocation;

  constructor(
    location: LevelLocation,
    footprint: () => Promise<Footprint>,
    destroy: () => Promise<void>,
  ) {
    super();
    this.#location = location;
    this.footprint = footprint;
    this.destroy = destroy;
  }

  async open(mode: Mode): Promise<void> {
    this.db = new FerrisLevel(this.#location, {
      keyEncoding: 'view',
      valueEncoding: 'view',
      sync: mode === 'synced' ? 'full' : 'none',
      blockCacheBytes: CACHE_BYTES,
    }) as unknown as Database;
    await this.db.open();
  }

  override async settle(): Promise<void> {
    await (this.db as unknown as FerrisLevel).flush();
  }
}
