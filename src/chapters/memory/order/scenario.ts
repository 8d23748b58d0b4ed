// The scenario of the order figure: twelve inserts, a lookup and a range scan, each performed on
// both a hash table and a sorted list.

import type { Recorded } from '../../../kit/engine.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { caption, OPENING } from './caption.ts';
import { NO_ORDER, type OrderState, projectOrder } from './projection.ts';
import {
  callText,
  KEY_CHARACTERS_MAX,
  KEYS_MAX,
  type OrderAction,
  type OrderEvent,
  OrderWorld,
} from './world.ts';

/** The keys, in insertion order. */
export const NAMES = 'hal cy kim ann gus lou dee jon bob flo ida eve'.split(' ');
export const RANGE = { from: 'd', to: 'h' } as const;

export const order: Scenario<OrderWorld, OrderAction, OrderState, OrderEvent> = {
  id: 'order',
  version: 1,
  seed: 5,
  script: [
    ...NAMES.map((key): OrderAction => ({ do: 'put', key })),
    { do: 'get', key: 'jon' },
    { do: 'scan', ...RANGE },
  ],

  create: (context) => new OrderWorld(context),
  apply: (world, action) => world.apply(action),

  initial: NO_ORDER,
  project: projectOrder,
  opening: OPENING,
  caption,
  mark,
  label: callText,
  buttons,
  parse,
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'client.call') + 1,
  posed: () => [
    `The client wants every key from ${RANGE.from} up to ${RANGE.to}, highlighted in both structures. Scan the range to see how many entries each one checks.`,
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

function buttons({ sorted }: OrderState): ActionButton<OrderAction>[] {
  const full = sorted.length >= KEYS_MAX;
  return [
    {
      action: { do: 'put', key: 'fay' },
      ...(full && { unavailable: 'The figure can’t hold more keys.' }),
    },
    { action: { do: 'get', key: 'gus' } },
    { action: { do: 'scan', ...RANGE } },
    { action: { do: 'back', ...RANGE } },
  ];
}

function parse(given: unknown): OrderAction | undefined {
  const { do: name, key, from, to } = given as Record<string, unknown>;
  switch (name) {
    case 'put':
    case 'get':
      return isKey(key) ? { do: name, key } : undefined;
    case 'scan':
    case 'back':
      return isKey(from) && isKey(to) ? { do: name, from, to } : undefined;
    default:
      return undefined;
  }
}

function isKey(given: unknown): given is string {
  return typeof given === 'string' && given.length <= KEY_CHARACTERS_MAX;
}
