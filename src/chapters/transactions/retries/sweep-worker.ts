// The worker that runs the think time sweep.

import { serveSweep } from '../../../kit/sweep/serve.ts';
import { againstThinking } from './sweeps.ts';

serveSweep(againstThinking);
