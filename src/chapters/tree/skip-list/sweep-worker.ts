// The worker that computes the search cost sweep.

import { serveSweep } from '../../../kit/sweep/serve.ts';
import { costSweep } from './sweep.ts';

serveSweep(costSweep);
