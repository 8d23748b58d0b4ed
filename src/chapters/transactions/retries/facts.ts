// Numbers quoted on the page, each from a run that the figure can open.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { type CrowdSetup, type Program, REQUEST_MS } from './crowd.ts';
import { busyPercent, type CrowdAction, crowd } from './scenario.ts';

export interface Second {
  readonly actions: readonly CrowdAction[];
  readonly committed: number;
  readonly aborted: number;
  /** The store's utilization, in percent. */
  readonly busy: number;
}

function secondOf(setup: CrowdSetup): Second {
  const actions: readonly CrowdAction[] = [{ do: 'run', ...setup }];
  const { state } = resultOfRun(crowd, actions);
  return { actions, committed: state.committed, aborted: state.aborted, busy: busyPercent(state) };
}

export const second = (thinkMs: number, program: Program = 'pauses'): Second =>
  secondOf({ thinkMs, program });

/** Measures one second on a store that is half as fast. */
export const slowSecond = (thinkMs: number, program: Program): Second =>
  secondOf({ thinkMs, program, requestMs: REQUEST_MS[1] });

const LONG = { thinkMs: 1, longMs: 50, program: 'pauses' } as const;

/** Measures one client's long transactions among the other clients' short ones. */
export function longAmongShort(): Second & typeof LONG & { tries: number; made: number } {
  const whole = secondOf(LONG);
  const tries = resultOfRun(crowd, whole.actions).entries.flatMap(({ event }) =>
    event.type === 'client.try' && event.client === 0 ? [event.isCommitted] : [],
  );
  return { ...whole, ...LONG, tries: tries.length, made: tries.filter(Boolean).length };
}
