// Numbers of the page, each from a run that the figure can open.

import { madeBy } from '../../../exercise/history.ts';
import { measureAll } from '../../../sweep/sweep.ts';
import { type CrowdSetup, type Program, REQUEST_MS } from './crowd.ts';
import { type CrowdAction, crowd } from './scenario.ts';
import { againstThinking, measureCrowd } from './sweeps.ts';

/** What the plot shows before it is measured anew. */
export const KNOWN_THINKING = measureAll(againstThinking);

export interface Second {
  readonly actions: readonly CrowdAction[];
  readonly committed: number;
  readonly refused: number;
  /** Of the store's time, in percent. */
  readonly busy: number;
}

function secondOf(setup: CrowdSetup): Second {
  const actions: readonly CrowdAction[] = [{ do: 'run', ...setup }];
  const { committed = 0, refused = 0, busy = 0 } = measureCrowd(madeBy(crowd, actions).entries);
  return { actions, committed, refused, busy };
}

export const second = (thinkMs: number, program: Program = 'pauses'): Second =>
  secondOf({ thinkMs, program });

/** Of a store half as fast. */
export const slowSecond = (thinkMs: number, program: Program): Second =>
  secondOf({ thinkMs, program, requestMs: REQUEST_MS[1] });

const LONG = { thinkMs: 1, longMs: 50, program: 'pauses' } as const;

/** One client's long transactions among short ones. */
export function longAmongShort(): Second & typeof LONG & { tries: number; made: number } {
  const whole = secondOf(LONG);
  const tries = madeBy(crowd, whole.actions).entries.flatMap(({ event }) =>
    event.type === 'client.try' && event.client === 0 ? [event.isCommitted] : [],
  );
  return { ...whole, ...LONG, tries: tries.length, made: tries.filter(Boolean).length };
}
