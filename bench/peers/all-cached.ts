// FerrisDB with a block cache in which all records have room. Stores that map their files into memory
// read them there, however small their own cache is; this shows what the same memory does for ours.
// In no ratio.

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
