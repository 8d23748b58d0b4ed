// The worker that computes the read share sweep of the B-tree page.

import { serveSweep } from '../../../kit/sweep/serve.ts';
import { readShare } from './sweep.ts';

serveSweep(readShare);
