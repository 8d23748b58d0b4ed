// The worker that runs the two-leaders search. It reports its progress and then its result. The
// page terminates it.

import { type Hunt, type HuntReport, reportOf, startHunt } from './hunt.ts';

/** The number of choices explored between progress reports. */
const CHOICES = 50;

interface Port {
  postMessage(report: HuntReport): void;
  onmessage: ((event: MessageEvent<Hunt>) => void) | null;
}

const port = self as unknown as Port;
port.onmessage = ({ data }) => {
  const explorer = startHunt(data);
  while (explorer.work(CHOICES)) port.postMessage(reportOf(explorer));
  port.postMessage(reportOf(explorer));
};
