// The write skew example in the doctors' terms: where each doctor is, and why.

import type { StepDrafts } from '../../../kit/play/steps.ts';
import { capitalize } from '../../../kit/ui/format.ts';
import { EXAMPLES } from './examples.ts';
import type { IsolationState } from './projection.ts';
import { partOf, placed } from './schedule.ts';
import type { IsolationPassage } from './story.ts';

interface Doctor {
  readonly name: string;
  /** The doctor's departure has been written but not yet committed. */
  readonly isLeaving: boolean;
  /** The doctor's departure has been committed. */
  readonly isHome: boolean;
}

export function doctorsOf({ plan, results, ends }: IsolationState): Doctor[] {
  const steps = placed(plan.order);
  return EXAMPLES['Write skew'].clients.map(({ name }, client) => {
    const hasWritten = results.some(
      (one, i) => steps[i]?.client === client && one.endsWith('at home'),
    );
    const end = ends[client];
    return {
      name: capitalize(name),
      isLeaving: hasWritten && end === undefined,
      isHome: hasWritten && end === 'committed',
    };
  });
}

export function narrateDoctors(passage: IsolationPassage): StepDrafts {
  const [firstEnd, secondEnd] = passage.all('client.end');
  const reads = passage.all('client.step').filter(({ event }) => event.at.step === 0);
  const lastRead = reads.at(-1);
  if (!firstEnd || !secondEnd || !lastRead) return [];
  const doctors = doctorsOf(passage.after);
  const [first, second] = [firstEnd, secondEnd].map(({ event }) => doctors[event.at.client]?.name);
  const firstCommit = { at: firstEnd, focus: partOf(firstEnd.event.at) };
  const secondCommit = { at: secondEnd, focus: partOf(secondEnd.event.at) };
  if (lastRead.index > firstEnd.index)
    return [
      { caption: `${first} sees two doctors on call, signs off and commits.`, ...firstCommit },
      {
        caption: `${second} checks after ${first} has committed, finds only one doctor on call, and stays.`,
        focus: [partOf(lastRead.event.at), 'rule'],
      },
    ];
  const overlap = [
    {
      caption: 'Both transactions read before either commits, so each sees two doctors on call.',
      at: lastRead,
      focus: reads.map(({ event }) => partOf(event.at)),
    },
    {
      caption: `${first} signs off and commits, so ${second}’s count is out of date.`,
      at: firstEnd,
      focus: [firstCommit.focus, partOf({ ...secondEnd.event.at, step: 0 })],
    },
  ];
  if (secondEnd.event.end === 'refused')
    return [
      ...overlap,
      {
        caption: `At commit, the database finds that ${first} changed a key that ${second} read.`,
        ...secondCommit,
      },
      {
        caption: `Serializable isolation aborts ${second}’s transaction, so ${second} stays on call.`,
        focus: 'rule',
      },
    ];
  const why =
    passage.action.isolation === 'snapshot'
      ? 'They wrote different keys, so snapshot isolation finds no conflict.'
      : 'Read committed does not check for conflicts.';
  return [
    ...overlap,
    {
      caption: `${second} signs off and commits too. ${why}`,
      at: passage.find('rule.check') ?? secondEnd,
      focus: secondCommit.focus,
    },
    {
      caption: [
        'Each saw the other on call, so both went home: this is ',
        { concept: 'corrupt', text: 'write skew' },
        '. Try the same order under ',
        { code: 'serializable' },
        '.',
      ],
      focus: 'rule',
    },
  ];
}
