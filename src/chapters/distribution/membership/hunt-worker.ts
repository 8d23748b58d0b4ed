// The worker that runs the two-leaders search. It reports its progress and then its result. The
// page terminates it.

import { progressPoster, serveCalls } from '../../../kit/play/worker-calls.ts';
import { type Hunt, type HuntReport, reportOf, startHunt } from './hunt.ts';

/** The number of choices explored between progress reports. */
const CHOICES = 50;

const report = progressPoster<HuntReport>();

const calls = {
  search(hunt: Hunt): HuntReport {
    const explorer = startHunt(hunt);
    while (explorer.work(CHOICES)) report(reportOf(explorer));
    return reportOf(explorer);
  },
};
export type Calls = typeof calls;
serveCalls(calls);
