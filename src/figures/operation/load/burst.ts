// The scenario and check of the burst exercise. The reader chooses the limits, and passes if enough
// requests complete and their p99 latency meets the target.

import type { Verdict } from '../../../exercise/check.ts';
import type { HistoryResult } from '../../../exercise/history.ts';
import {
  type LoadAction,
  type LoadEvent,
  type LoadState,
  loadScenario,
  p99Of,
  shortMs,
} from './scenario.ts';

export const LIMIT_MS = 50;
/** The minimum number of responses. Without it, rejecting nearly everything would pass. */
export const ANSWERED_MIN = 480;

const SCRIPT: LoadAction = {
  do: 'run',
  perSecond: 200,
  burstPerSecond: 1000,
  connections: 8,
  queueMax: null,
};

export const burst = loadScenario('burst', SCRIPT, [
  'For half a second, five times as many requests are about to come.',
]);

export function survives({ state }: HistoryResult<LoadAction, LoadState, LoadEvent>): Verdict {
  const p99 = p99Of(state);
  const { length: answered } = state.answers;
  const numbers = `${answered} requests were answered, 99 of 100 of them within ${shortMs(p99)}`;
  if (p99 > LIMIT_MS)
    return { verdict: 'wrong', say: `${numbers}. That is too slow: accept fewer at a time.` };
  if (answered < ANSWERED_MIN)
    return { verdict: 'wrong', say: `${numbers}. That is quick, but too few were accepted.` };
  return {
    verdict: 'right',
    say: `${numbers}. ${state.refused} were refused, and knew it at once.`,
  };
}

export const SOLUTION: readonly LoadAction[] = [{ ...SCRIPT, queueMax: 5 }];
