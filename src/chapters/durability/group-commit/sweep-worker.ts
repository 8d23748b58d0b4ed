// The worker that computes the group commit sweeps.

import { serveSweep } from '../../../kit/sweep/serve.ts';
import { commitDelaySweep, latencyAgainstGroup } from './sweeps.ts';

serveSweep(latencyAgainstGroup, commitDelaySweep);
