// The worker that runs the failure detector's parameter sweeps.

import { serveSweep } from '../../../kit/sweep/serve.ts';
import { detectionTime, falseSuspicions } from './sweeps.ts';

serveSweep(detectionTime, falseSuspicions);
