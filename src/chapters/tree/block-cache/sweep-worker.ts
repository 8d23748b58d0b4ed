// The worker that computes the block read sweep.

import { serveSweep } from '../../../kit/sweep/serve.ts';
import { readsByCache } from './sweep.ts';

serveSweep(readsByCache);
