// The recorded benchmark results. Import this only at build time, and pass browser code just the
// numbers that it needs.

import recorded from '../../../bench/results/recorded.json';
import type { RecordedResults } from './results.ts';

export const results = recorded as unknown as RecordedResults;
