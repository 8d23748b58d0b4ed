// The check for the "Meet a p99" exercise, which trades latency against the number of syncs.

import type { Verdict } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect } from '../../../kit/exercise/verdicts.ts';
import { type GroupState, longestWait, syncsDone } from './projection.ts';
import { loadUnder, meetP99 } from './scenario.ts';
import { GROUPED, type GroupAction, type GroupEvent, msText } from './world.ts';

export const P99_TICKS_MAX = 65;
export const SYNCS_MAX = 14;

/** Reports whether the history uses the exercise's disk and load. An easier load must not pass. */
function isTask({ history }: HistoryResult<GroupAction, GroupState, GroupEvent>): boolean {
  const [rules, load, ...rest] = history.actions;
  const [taskRules, taskLoad] = meetP99.script;
  if (rules?.do !== 'rules' || taskRules?.do !== 'rules' || rest.length > 0) return false;
  return rules.logBytes === taskRules.logBytes && JSON.stringify(load) === JSON.stringify(taskLoad);
}

export function meetsP99(result: HistoryResult<GroupAction, GroupState, GroupEvent>): Verdict {
  if (!isTask(result))
    return incorrect('The disk or the workload differs from the exercise. Start over.');
  // The p99 of fewer than 100 writes is the longest wait.
  const p99 = longestWait(result.state.lanes[GROUPED]);
  const syncs = syncsDone(result.state.lanes[GROUPED]);
  const found = `The p99 is ${msText(p99)}, with ${syncs} syncs.`;
  const slow = p99 > P99_TICKS_MAX;
  const costly = syncs > SYNCS_MAX;
  if (!slow && !costly) return correct(found);
  const faults = [
    ...(slow ? [`the p99 must be at most ${msText(P99_TICKS_MAX)}`] : []),
    ...(costly ? [`you may use at most ${SYNCS_MAX} syncs`] : []),
  ];
  return incorrect(`${found} However, ${faults.join(', and ')}.`);
}

/** Settings that meet both limits. */
export const SOLUTION = loadUnder({ groupMax: 8, waitTicks: 40 }, { clients: 60, everyTicks: 10 });
