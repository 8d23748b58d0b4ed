// The worker that runs the failure detector's parameter sweep.

import { serveSweep } from '../../../kit/sweep/serve.ts';
import { falseSuspicions } from './sweeps.ts';

serveSweep(falseSuspicions);
