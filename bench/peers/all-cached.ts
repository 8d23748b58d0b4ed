// FerrisDB with a block cache large enough for all records. Memory-mapped stores read from the OS
// page cache regardless of their own cache size, and this peer shows FerrisDB with the same
// advantage. It is excluded from ratios.

import type { FilesSource } from '../../engine/index.ts';
import type { Footprint } from '../peer.ts';
import { skipsAllBut } from '../workloads.ts';
import { Ferris } from './ferris.ts';

const CACHE_BYTES = 256 << 20;

export class AllCached extends Ferris {
  readonly skips = skipsAllBut(['readrandom', 'seek'], 'it is as without');

  constructor(source: FilesSource, footprint: () => Promise<Footprint>) {
    super(source, footprint, CACHE_BYTES);
  }
}
