// The worker that computes the group commit sweeps.

import { serveSweep } from '../../../sweep/serve.ts';
import { commitDelaySweep, latencyAgainstGroup } from './sweeps.ts';

serveSweep(latencyAgainstGroup, commitDelaySweep);
