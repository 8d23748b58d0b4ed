// One-sentence captions for the events of the isolation figures.

import { type Isolation, type Recorded, text } from '../../../../engine/index.ts';
import type { Caption } from '../../../player/caption.ts';
import type { IsolationState } from './scenario.ts';
import { placed } from './schedule.ts';
import { storyOf } from './stories.ts';
import type { IsolationEvent } from './world.ts';

/** Explains what each isolation level validated before a successful commit. */
const COMPARED: Readonly<Record<Isolation, string>> = {
  'read committed': 'At this level nothing is compared.',
  snapshot: 'No other transaction has written the same keys since it began.',
  serializable: 'Nothing that it read has changed.',
};

const IN_THE_WAY: Readonly<Record<Isolation, string>> = {
  'read committed': '',
  snapshot: ', which it wants to write, was written by another transaction since it began.',
  serializable: ', which it has read, was written by another transaction since.',
};

export function isolationCaption(
  { event, node }: Recorded<IsolationEvent>,
  { plan, ends }: IsolationState,
): Caption {
  const { clients, rule } = storyOf(plan.story);
  const name = clients[node - 1]?.name ?? '';
  switch (event.type) {
    case 'schedule.begin':
      return [
        `${plan.order.length} steps, in this order, with isolation `,
        { code: plan.isolation },
        '.',
      ];
    case 'client.step': {
      const step = clients[event.at.client]?.program()[event.at.step];
      return [`${name}: `, { code: step?.text ?? '' }, ` → ${event.said}.`];
    }
    case 'transaction.commit':
      return [`${name} may commit. ${COMPARED[plan.isolation]}`];
    case 'transaction.conflict':
      return [`${name} may not commit: `, { code: text(event.key) }, IN_THE_WAY[plan.isolation]];
    case 'client.end':
      if (event.end === 'committed') return [`${name} is `, { concept: 'committed' }, '.'];
      if (event.end === 'refused')
        return [`${name} is refused: none of its writes count, and the program may start over.`];
      return [`${name} rolls back. Its writes never left the transaction.`];
    case 'rule.check': {
      const broken: Caption = [{ concept: 'corrupt', text: 'The rule is broken' }];
      return [...(event.holds ? ['The rule holds'] : broken), `: ${event.found}. (${rule})`];
    }
    case 'check.verdict': {
      const { verdict, anomaly } = event.verdict;
      if (verdict !== 'not serializable') {
        const committed = placed(plan.order).filter(({ client }) => ends[client] === 'committed');
        const isOne = new Set(committed.map(({ client }) => client)).size < 2;
        return [
          { concept: 'committed', text: 'Serializable' },
          isOne
            ? ': only one transaction has committed.'
            : ': running the transactions one after the other gives the same result.',
        ];
      }
      return [
        { concept: 'corrupt', text: `Not serializable: ${anomaly?.name}` },
        `. ${anomaly?.reasons.join('; ')}.`,
      ];
    }
  }
}
