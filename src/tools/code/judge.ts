// Runs a history in the sandbox, and decides whether the edit has a fault or the run breaks a rule.

import { type History, run } from '../../kit/play/history.ts';
import type { AnyAction, AnyScenario } from '../../kit/play/scenario.ts';
import type { AnyTrial, Failure } from '../../kit/play/trial.ts';
import { guard } from './probes.ts';
import type { CheckedRun } from './protocol.ts';

/** A figure's scenario and trial, loaded on the instrumented engine. */
export interface Subject {
  readonly scenario: AnyScenario;
  readonly trial: AnyTrial | undefined;
  readonly isEdited: boolean;
}

/** Returns the scenario of a history. A page that was open during a deployment may be out of date. */
export function scenarioOf({ scenario, trial }: Subject, history: History<AnyAction>): AnyScenario {
  if (history.version !== scenario.version)
    throw new Error('The site has been updated. Reload the page to see its code.');
  return trial?.variants?.find(({ id }) => id === history.scenario) ?? scenario;
}

export function judge(subject: Subject, history: History<AnyAction>): CheckedRun {
  const { trial, isEdited } = subject;
  guard.reset();
  const result = run(scenarioOf(subject, history), history);
  let failure: Failure | undefined;
  try {
    if (!guard.fault) failure = trial?.check(result); // which may run the engine too
  } catch (thrown) {
    if (!isEdited) throw thrown;
    return { run: result, error: guard.fault ?? guard.blame((thrown as Error).message) };
  }
  if (guard.fault) return { run: result, error: guard.fault };
  if (failure) return { run: result, failure };
  const hasThrown = isEdited && result.error?.kind === 'threw';
  return hasThrown ? { run: result, error: guard.blame(result.error.message) } : { run: result };
}
