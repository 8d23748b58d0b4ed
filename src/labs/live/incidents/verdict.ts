// Puts the judge's latest report into words. Every number comes from the reader's own run.

import type { Report } from './incident-driver.ts';
import { TOTAL_BALANCE } from './judge.ts';

export function verdictOf({ alert, resolved, checks, service }: Report): string {
  if (alert === undefined) return 'The alert has not fired yet.';
  if (resolved !== undefined) {
    const from = alert.latencyMs === undefined ? '' : `from ${alert.latencyMs} `;
    return `Resolved. Throughput went from ${alert.throughput} to ${resolved.throughput} per second, and latency ${from}to ${resolved.latencyMs} ms. The total is still $${TOTAL_BALANCE}.`;
  }
  if (service.totals.some((total) => total !== TOTAL_BALANCE))
    return 'Not resolved: an audit found the wrong total balance.';
  if (!checks.throughput) return 'Not resolved: too few requests succeed.';
  if (!checks.latency) return 'Not resolved: requests are too slow.';
  if (!checks.balance) return 'Not resolved: no audit of the total balance has completed.';
  return 'All targets are met. Checking that the recovery lasts…';
}
