// The worker that computes the compaction sweep.

import { serveSweep } from '../../../kit/sweep/serve.ts';
import { againstRuns } from './sweep.ts';

serveSweep(againstRuns);
