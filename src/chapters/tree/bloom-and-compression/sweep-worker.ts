// The worker that computes the false positive sweeps.

import { serveSweep } from '../../../kit/sweep/serve.ts';
import { falsePositiveMap, falsePositives } from './sweeps.ts';

serveSweep(falsePositives, falsePositiveMap);
