// Runs load tests off the main thread.

import { serveCalls } from '../../../kit/play/worker-calls.ts';
import { measure } from './trial.ts';

serveCalls({ measure });
