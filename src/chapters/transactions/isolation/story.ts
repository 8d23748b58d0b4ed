// The steps of a schedule, and the descriptions of its events.

import { type Recorded, text } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { listText } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { exampleOf } from './examples.ts';
import type { IsolationState } from './projection.ts';
import { partOf } from './schedule.ts';
import type { End, IsolationAction, IsolationEvent, ScheduleEvent } from './world.ts';

type IsolationPassage = Passage<IsolationAction, IsolationState, IsolationEvent>;

/** Narrates the write skew example in the doctors' terms. */
export function narrateDoctors(passage: IsolationPassage): StepDrafts {
  const [firstEnd, secondEnd] = passage.all('client.end');
  const reads = passage.all('client.step').filter(({ event }) => event.at.step === 0);
  const lastRead = reads.at(-1);
  if (!firstEnd || !secondEnd || !lastRead) return [];
  const [first, second] = [firstEnd, secondEnd].map(clientOf);
  const legs = [...passage.all('client.step'), firstEnd, secondEnd];
  const read = { name: 'Read', legs, motionMs: 2800, at: lastRead };
  const commit = { name: 'Commit', legs, motionMs: 4200, at: firstEnd };
  const check = {
    name: 'Check',
    legs,
    motionMs: 1800,
    phrase: `${second} tries to commit too`,
    at: passage.find('rule.check'),
    code: { name: 'conflict set', at: secondEnd },
    focus: partOf(secondEnd.event.at),
  };
  if (lastRead.index > firstEnd.index)
    return [
      {
        ...commit,
        from: reads[0],
        phrase: `${first} counts, signs off and commits`,
        caption: `${first} sees two doctors on call, signs off and commits.`,
        focus: partOf(firstEnd.event.at),
      },
      {
        ...read,
        phrase: `${second} counts the doctors on call`,
        caption: `${second} checks after ${first} has committed, finds only one doctor on call, and stays.`,
        focus: [partOf(lastRead.event.at), 'rule'],
        code: lastRead,
      },
    ];
  const signOffs = passage.slice(lastRead.index + 1, firstEnd.index).all('client.step');
  const [checked, result] = verdictOf(passage);
  const breakpoint = secondEnd.event.end === 'refused' ? secondEnd : 'summary';
  return [
    {
      ...read,
      from: reads[0],
      phrase: 'Both count the doctors on call',
      caption: 'Both transactions read before either commits, so each sees two doctors on call.',
      focus: reads.map(({ event }) => partOf(event.at)),
    },
    {
      ...commit,
      phrase: signOffs[1] ? `Both sign off, and ${first} commits` : `${first} commits first`,
      caption: `${first} signs off and commits, so ${second}’s count is out of date.`,
      focus: [partOf(firstEnd.event.at), partOf({ ...secondEnd.event.at, step: 0 })],
    },
    { ...check, caption: checked },
    { name: 'Result', caption: result, code: breakpoint, focus: 'rule' },
  ];
}

/** Returns the sentences about the second commit's check, and about its result. */
function verdictOf(passage: IsolationPassage): [checked: string, result: Caption | string] {
  const [first, second] = passage.all('client.end').map(clientOf);
  if (passage.after.finding?.holds)
    return [
      `${second}’s commit checks both keys that ${second} read, including ${first}’s.`,
      `${second} read ${first}’s key, which has changed, so serializable isolation aborts ${second}’s transaction. ${second} stays on call.`,
    ];
  const why =
    passage.action.isolation === 'snapshot'
      ? 'They wrote different keys, so snapshot isolation finds no conflict.'
      : 'Read committed does not check for conflicts.';
  return [
    `${second} commits too. ${why}`,
    sentence`Each saw the other on call, and no commit checked that again, so both went home: this is ${{ concept: 'corrupt', text: 'write skew' }}.`,
  ];
}

/** Narrates each transaction when it ends, and then the invariant. */
export function narrateSchedule(passage: IsolationPassage): StepDrafts {
  const { action, after } = passage;
  const { clients } = exampleOf(action.story);
  const transactions = passage.all('client.end').map((ended, nth, ends) => {
    const { at, end } = ended.event;
    const steps = passage.all('client.step').filter(({ node }) => node === ended.node);
    const program = clients[at.client]?.program() ?? [];
    const ran = steps.map(({ event }) => `“${program[event.at.step]?.text}” (${event.result})`);
    const conflict = passage.find('transaction.conflict', ({ node }) => node === ended.node);
    const name = clientOf(ended) ?? '';
    const runsSteps = passage
      .slice(ends[nth - 1]?.index ?? passage.first, ended.index)
      .find('client.step');
    const phrase = `Steps run until ${name}’s transaction ends`;
    return {
      ...(runsSteps && !conflict ? { phrase } : { motionMs: 0 }),
      caption: conflict
        ? sentence`${name}’s transaction aborts, because another has written ${code(text(conflict.event.key))}, which ${name} ${action.isolation === 'snapshot' ? 'also writes' : 'read'}.`
        : `${name} runs ${listText(ran)}, and then ${end === 'committed' ? 'commits' : 'rolls back'}.`,
      at: nth === clients.length - 1 ? passage.find('rule.check') : ended,
      focus: [...steps, ended].map(({ event }) => partOf(event.at)),
    };
  });
  const anomaly = after.verdict?.anomaly?.name;
  const outcome = `The rule ${after.finding?.holds ? 'holds' : 'is broken'}: ${after.finding?.found}. `;
  const caption: Caption = anomaly
    ? [outcome, 'No serial order explains this ', { concept: 'corrupt', text: anomaly }, '.']
    : [outcome, 'A serial order gives the same result.'];
  return [...transactions, { caption, focus: 'rule' }];
}

/** Returns the name of the client that emitted an event. Every example has them in this order. */
export function clientOf({ node }: Recorded<IsolationEvent>): string | undefined {
  return ['Ann', 'Bob', 'Cy'][node - 1];
}

const ENDS: Readonly<Record<End, string>> = {
  committed: 'The commit is complete, so other transactions can see its writes.',
  refused: 'The aborted transaction’s writes are discarded, and the program can retry.',
  'rolled back': 'The transaction rolls back. Its writes were never visible to other transactions.',
};

export const ISOLATION_EVENTS: Descriptions<ScheduleEvent, IsolationState> = {
  'schedule.begin': ({ plan }) =>
    sentence`${plan.order.length} steps run in this order, at isolation level ${code(plan.isolation)}.`,
  'client.step'({ at, result }, { state }) {
    const step = exampleOf(state.plan.story).clients[at.client]?.program()[at.step];
    return sentence`${code(step?.text ?? '')} → ${result}.`;
  },
  'client.end': ({ end }) => ENDS[end],
  'rule.check': ({ holds, found }) => `The rule ${holds ? 'holds' : 'is broken'}: ${found}.`,
  'check.verdict': ({ verdict: { verdict, anomaly } }) =>
    verdict === 'not serializable'
      ? sentence`${{ concept: 'corrupt', text: `Not serializable: ${anomaly?.name}` }}. ${anomaly?.reasons.join('; ') ?? ''}.`
      : 'This order is serializable, because running the committed transactions one at a time gives the same result.',
};
