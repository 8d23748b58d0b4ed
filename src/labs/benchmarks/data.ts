// The run that is kept, as the benchmark wrote it. Only pages built ahead import this: what
// runs in the reader's browser gets the few numbers that it needs.

import recorded from '../../../bench/results/recorded.json';
import type { Results } from '../../../bench/results.ts';

export const results = recorded as unknown as Results;
