// The worker that computes the group commit sweep.

import { serveSweep } from '../../../kit/sweep/serve.ts';
import { latencyAgainstGroup } from './sweeps.ts';

serveSweep(latencyAgainstGroup);
