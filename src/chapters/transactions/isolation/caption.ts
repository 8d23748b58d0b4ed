// One-sentence captions for the events of the isolation figures.

import { type Isolation, type Recorded, text } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { IsolationState } from './scenario.ts';
import { placed } from './schedule.ts';
import { displayName, storyOf } from './stories.ts';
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

export function isolationCaption(
  { event, node }: Recorded<IsolationEvent>,
  { plan, ends }: IsolationState,
): Caption {
  const { clients, rule } = storyOf(plan.story);
  const name = displayName(clients[node - 1]?.name ?? '');
  switch (event.type) {
    case 'schedule.begin':
      return [
        `${plan.order.length} steps run in this order, at isolation level `,
        { code: plan.isolation },
        '.',
      ];
    case 'client.step': {
      const step = clients[event.at.client]?.program()[event.at.step];
      return [`${name}: `, { code: step?.text ?? '' }, ` → ${event.said}.`];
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
        const committed = placed(plan.order).filter(({ client }) => ends[client] === 'committed');
        const isOne = new Set(committed.map(({ client }) => client)).size < 2;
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
