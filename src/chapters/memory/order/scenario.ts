// The scenario of the order figure: twelve inserts, a lookup and a range scan, each performed on
// both a hash table and a sorted list.

import { matching, oneOf } from '../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import { grouped } from '../../../kit/text/format.ts';
import { NAMES, RANGE, SEED } from './keys.ts';
import { SIZES } from './large-scan.ts';
import { NO_ORDER, type OrderState, projectOrder } from './projection.ts';
import { events, narrate, systemOf } from './story.ts';
import {
  callText,
  KEY_CHARACTERS_MAX,
  type OrderAction,
  type OrderEvent,
  OrderWorld,
} from './world.ts';

const isKey = matching(new RegExp(`^.{0,${KEY_CHARACTERS_MAX}}$`, 's'));

export const order = defineScenario<OrderWorld, OrderAction, OrderState, OrderEvent>({
  id: 'order',
  seed: SEED,
  script: [
    ...NAMES.map((key): OrderAction => ({ do: 'put', key })),
    { do: 'get', key: 'jon' },
    { do: 'scan', ...RANGE },
  ],
  actions: {
    put: { label: callText, fields: { key: isKey } },
    get: { label: callText, fields: { key: isKey } },
    scan: { label: callText, fields: { from: isKey, to: isKey } },
    back: { label: callText, fields: { from: isKey, to: isKey } },
    scale: { label: callText, fields: { size: oneOf(SIZES) } },
  },

  create: (context) => new OrderWorld(context),

  initial: NO_ORDER,
  project: projectOrder,

  opening: 'Both structures start empty and receive the same requests.',
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'client.call') + 1,
  atOnce: () => true, // the opening only announces a scan, which a press need not narrate
  prompt: `The client wants the highlighted keys, from ${RANGE.from} up to but not including ${RANGE.to}. Scan them. To choose your own range, use the Console tab.`,
  narrate,
  events,
  systemOf,

  buttons({ large, costs, sorted }) {
    const size = SIZES.find((one) => one !== large?.size) ?? SIZES[0];
    const direction = costs.sorted.answer?.[0]?.startsWith(RANGE.from) ? 'back' : 'scan';
    const label = direction === 'back' ? 'Scan backward' : `Scan ${RANGE.from} to ${RANGE.to}`;
    return [
      {
        action: { do: direction, ...RANGE },
        label: large ? `Back to ${sorted.length} keys` : label,
      },
      {
        action: { do: 'scale', size },
        label: `Try ${grouped(size)} keys`,
        isSuggested: large !== undefined && large.size < size,
      },
    ];
  },
});
