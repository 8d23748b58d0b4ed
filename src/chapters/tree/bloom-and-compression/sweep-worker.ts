// The worker that computes the false positive sweep.

import { serveSweep } from '../../../kit/sweep/serve.ts';
import { falsePositives } from './sweep.ts';

serveSweep(falsePositives);
