// The exercise's check, which runs the reader's settings through four trials.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { A, B, type Call, NEW, type Settings, type Trial, TrialCluster } from './trial.ts';

const TRIALS = [
  { story: 'reload' },
  { story: 'failover' },
  { story: 'outage' },
  { story: 'failover', slow: B },
] as const;

export const seesUpdate = ({ response }: Call): boolean =>
  response?.type === 'value' && response.value === NEW;

function faultOf(trial: Trial): string | undefined {
  const call = new TrialCluster(trial).run();
  if (trial.story === 'outage')
    return call.response ? undefined : 'With one follower down, the leader acknowledges no write.';
  if (call.server === A) return 'Ann sees her update, but the leader had to serve the read.';
  if (seesUpdate(call)) return undefined;
  if (trial.story === 'reload') return 'Ann reloads before C has her write, and does not see it.';
  return trial.replicas === 1
    ? 'The failover loses an acknowledged write, which only the old leader had stored.'
    : 'The failover loses an acknowledged write, because it promotes the follower that lacks it.';
}

/** Returns the first trial that the settings fail, or else the last trial. */
export function decisiveTrial({ read, replicas, promote }: Settings): Trial {
  const trials = TRIALS.map((trial): Trial => ({ read, replicas, promote, ...trial }));
  return trials.find(faultOf) ?? (trials.at(-1) as Trial);
}

export function checkSettings(settings: Settings | undefined): Verdict {
  if (!settings) return { verdict: 'open', message: 'Run the trials to test these settings.' };
  const fault = faultOf(decisiveTrial(settings));
  if (fault) return { verdict: 'wrong', message: fault };
  const message = `All ${TRIALS.length} trials pass: Ann reads her write on a follower, and any one server can fail.`;
  return { verdict: 'right', message };
}
