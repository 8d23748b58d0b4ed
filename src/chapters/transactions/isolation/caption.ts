// The steps of a schedule, and the captions of its events.

import { type Isolation, type Recorded, text } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { StepDrafts } from '../../../kit/play/steps.ts';
import { capitalize, listText } from '../../../kit/ui/format.ts';
import type { IsolationPassage, IsolationState } from './scenario.ts';
import { partOf } from './schedule.ts';
import { storyOf } from './stories.ts';
import type { IsolationEvent } from './world.ts';

/** Explains what each isolation level validated before a successful commit. */
const COMPARED: Readonly<Record<Isolation, string>> = {
  'read committed': 'This level does not check for conflicts.',
  snapshot: 'No other transaction has written the same keys since it began.',
  serializable: 'No key in its read set has changed.',
};

const IN_THE_WAY: Readonly<Record<Isolation, string>> = {
  'read committed': '',
  snapshot: ', which it writes, was changed by a concurrent transaction.',
  serializable: ', which it read, was changed by a concurrent transaction.',
};

/** Narrates each transaction when it ends, and then the invariant. */
export function narrateSchedule(passage: IsolationPassage): StepDrafts {
  const { action, after } = passage;
  const { clients } = storyOf(action.story);
  const transactions = passage.all('client.end').map((ended) => {
    const { at, end } = ended.event;
    const steps = passage.all('client.step').filter(({ node }) => node === ended.node);
    const program = clients[at.client]?.program() ?? [];
    const ran = steps.map(({ event }) => `“${program[event.at.step]?.text}” (${event.result})`);
    const conflict = passage.find('transaction.conflict', ({ node }) => node === ended.node);
    const name = capitalize(clients[at.client]?.name ?? '');
    return {
      caption: conflict
        ? isolationCaption(conflict, after)
        : `${name} runs ${listText(ran)}, and then ${end === 'committed' ? 'commits' : 'rolls back'}.`,
      at: ended,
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

export function isolationCaption(
  { event, node }: Recorded<IsolationEvent>,
  { plan, ends }: IsolationState,
): Caption {
  const { clients, rule } = storyOf(plan.story);
  const name = capitalize(clients[node - 1]?.name ?? '');
  switch (event.type) {
    case 'schedule.begin':
      return sentence`${plan.order.length} steps run in this order, at isolation level ${code(plan.isolation)}.`;
    case 'client.step': {
      const step = clients[event.at.client]?.program()[event.at.step];
      return [`${name}: `, { code: step?.text ?? '' }, ` → ${event.result}.`];
    }
    case 'transaction.commit':
      return [`${name} can commit. ${COMPARED[plan.isolation]}`];
    case 'transaction.conflict':
      return [`${name} cannot commit: `, { code: text(event.key) }, IN_THE_WAY[plan.isolation]];
    case 'client.end':
      if (event.end === 'committed') return [`${name} has `, { concept: 'committed' }, '.'];
      if (event.end === 'refused')
        return [`${name} aborts. Its writes are discarded, and the program can retry.`];
      return [`${name} rolls back. Its writes were never visible to other transactions.`];
    case 'rule.check': {
      const broken: Caption = [{ concept: 'corrupt', text: 'The rule is broken' }];
      return [...(event.holds ? ['The rule holds'] : broken), `: ${event.found}. (${rule})`];
    }
    case 'check.verdict': {
      const { verdict, anomaly } = event.verdict;
      if (verdict !== 'not serializable') {
        const isOne = Object.values(ends).filter((end) => end === 'committed').length < 2;
        return [
          { concept: 'committed', text: 'This order is serializable' },
          isOne
            ? ': only one transaction has committed.'
            : ': running the transactions one at a time gives the same result.',
        ];
      }
      return [
        { concept: 'corrupt', text: `Not serializable: ${anomaly?.name}` },
        `. ${anomaly?.reasons.join('; ')}.`,
      ];
    }
  }
}
