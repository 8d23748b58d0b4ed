// The scenario of the order figure: twelve inserts, a lookup and a range scan, each performed on
// both a hash table and a sorted list.

import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, matching, oneOf } from '../../../kit/play/action-schema.ts';
import type { Mark, Scenario } from '../../../kit/play/scenario.ts';
import { caption, narrate } from './caption.ts';
import { NAMES, RANGE, SEED } from './keys.ts';
import { NO_ORDER, type OrderState, projectOrder } from './projection.ts';
import { SIZES } from './scale.ts';
import {
  callText,
  KEY_CHARACTERS_MAX,
  type OrderAction,
  type OrderEvent,
  OrderWorld,
} from './world.ts';

export { NAMES };

const isKey = matching(new RegExp(`^.{0,${KEY_CHARACTERS_MAX}}$`, 's'));

export const order: Scenario<OrderWorld, OrderAction, OrderState, OrderEvent> = {
  id: 'order',
  version: 1,
  seed: SEED,
  script: [
    ...NAMES.map((key): OrderAction => ({ do: 'put', key })),
    { do: 'get', key: 'jon' },
    { do: 'scan', ...RANGE },
  ],

  create: (context) => new OrderWorld(context),
  apply: (world, action) => world.apply(action),

  initial: NO_ORDER,
  project: projectOrder,
  opening: ['Both structures start empty and receive the same requests.'],
  narrate,
  caption,
  mark,
  label: callText,
  buttons: ({ large }) => [
    {
      action: large ? { do: 'scale', size: large.size } : { do: 'scan', ...RANGE },
      label: `Scan ${RANGE.from} to ${RANGE.to}`,
    },
  ],
  parse: actionParser<OrderAction>({
    put: { key: isKey },
    get: { key: isKey },
    scan: { from: isKey, to: isKey },
    back: { from: isKey, to: isKey },
    scale: { size: oneOf(SIZES) },
  }),
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'client.call') + 1,
  prompt: () => [
    `The client wants the filled keys, from ${RANGE.from} up to but not including ${RANGE.to}. Press “Scan ${RANGE.from} to ${RANGE.to}” to compare the two structures.`,
  ],
};

function mark({ event }: Recorded<OrderEvent>): Mark | undefined {
  if (event.type === 'memtable.insert') return { kind: 'write', label: 'a key is added to both' };
  if (event.type === 'client.call' && !event.call.startsWith('put'))
    return { kind: 'fork', label: event.call };
  if (event.type === 'client.answer')
    return {
      kind: 'fork',
      label: event.side === 'hash' ? 'the hash table returns' : 'the sorted list returns',
    };
  return undefined;
}
