// Checks a measured cluster against the exercise's targets for throughput and latency.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { grouped } from '../../../kit/text/format.ts';
import type { ScalingAction, ScalingState } from './scenario.ts';
import { PATHS } from './series.ts';

export const TARGET = { perSecond: 2_800, idleMs: 9 };

export const SOLUTION: ScalingAction = {
  do: 'measure',
  line: PATHS.findIndex(({ name }) => name === 'proxies'),
  servers: 12,
};

export function meetsTargets({ state }: { readonly state: ScalingState }): Verdict {
  const { result } = state.cluster;
  if (!result) return { verdict: 'open', message: 'Run the load test to measure this cluster.' };
  const throughput = `The cluster commits ${grouped(result.perSecond)} transactions per second`;
  const latency = `a commit takes ${result.idleMs.toFixed(1)} ms when it is idle`;
  if (result.perSecond < TARGET.perSecond)
    return { verdict: 'wrong', message: `${throughput}, short of ${grouped(TARGET.perSecond)}.` };
  if (result.idleMs > TARGET.idleMs)
    return {
      verdict: 'wrong',
      message: `${throughput}, but ${latency}, over the limit of ${TARGET.idleMs} ms.`,
    };
  return { verdict: 'right', message: `${throughput}, and ${latency}.` };
}
