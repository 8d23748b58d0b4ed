// The write skew story in the doctors' terms: where each doctor is, and why.

import type { Caption } from '../../../kit/play/caption.ts';
import type { IsolationState } from './scenario.ts';
import { placed } from './schedule.ts';
import { displayName, STORIES } from './stories.ts';

interface Doctor {
  readonly name: string;
  /** The doctor's departure has been written but not yet committed. */
  readonly isLeaving: boolean;
  /** The doctor's departure has been committed. */
  readonly isHome: boolean;
  readonly isAborted: boolean;
}

export function doctorsOf({ plan, said, ends }: IsolationState): Doctor[] {
  const steps = placed(plan.order);
  return STORIES['Write skew'].clients.map(({ name }, client) => {
    const hasWritten = said.some(
      (one, i) => steps[i]?.client === client && one.endsWith('at home'),
    );
    const end = ends[client];
    return {
      name: displayName(name),
      isLeaving: hasWritten && end === undefined,
      isHome: hasWritten && end === 'committed',
      isAborted: end === 'refused',
    };
  });
}

/** Explains the outcome of a finished run. */
export function doctorsOutcome(state: IsolationState): Caption {
  const doctors = doctorsOf(state);
  const gone = doctors.find(({ isHome }) => isHome)?.name;
  const staying = doctors.find(({ isHome }) => !isHome);
  if (staying === undefined)
    return [
      'Each doctor saw the other on call, so both went home. This anomaly is ',
      { concept: 'corrupt', text: 'write skew' },
      '.',
    ];
  const { name, isAborted } = staying;
  return isAborted
    ? [
        `${name}’s transaction aborts, because ${gone} changed a key that it read. ${name} stays on call.`,
      ]
    : [`${name} checks after ${gone} has committed, finds only one doctor on call, and stays.`];
}
