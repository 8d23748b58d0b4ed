// The worker that computes the block read sweeps.

import { serveSweep } from '../../../kit/sweep/serve.ts';
import { readsByBits, readsByCache } from './sweeps.ts';

serveSweep(readsByCache, readsByBits);
