// The worker that computes the compaction sweeps.

import { serveSweep } from '../../../kit/sweep/serve.ts';
import { againstFanout, againstRuns } from './sweeps.ts';

serveSweep(againstRuns, againstFanout);
