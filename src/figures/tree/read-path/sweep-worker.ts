// The worker that computes the block read sweeps.

import { serveSweep } from '../../../sweep/serve.ts';
import { readsByBits, readsByCache } from './sweeps.ts';

serveSweep(readsByCache, readsByBits);
