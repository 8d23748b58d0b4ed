// The worker that computes the group commit sweeps.

import { serveSweep } from '../../../sweep/serve.ts';
import { latencyAgainstGroup, waitingForCompany } from './sweeps.ts';

serveSweep(latencyAgainstGroup, waitingForCompany);
