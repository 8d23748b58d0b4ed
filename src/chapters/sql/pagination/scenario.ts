// Scenario: OFFSET beside a cursor, while new orders arrive.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Scenario } from '../../../kit/play/scenario.ts';
import { plural } from '../../../kit/ui/format.ts';
import type { ShownKey } from '../../../kit/worlds/sql/events.ts';
import {
  type Method,
  ORDERS,
  type PageEvent,
  type PaginationAction,
  type PaginationEvent,
  PaginationWorld,
} from './world.ts';

export interface PaginationState {
  readonly keys: readonly ShownKey[];
  /** The IDs of the orders that were inserted after the first page. */
  readonly inserted: readonly string[];
  /** The pages that each client has received, starting with page 1. */
  readonly pages: Readonly<Record<Method, readonly PageEvent[]>>;
  /** True from an insert until the next page, when the ranges that were read are out of date. */
  readonly hasChanged: boolean;
}

export type PaginationScenario = Scenario<
  PaginationWorld,
  PaginationAction,
  PaginationState,
  PaginationEvent
>;

export const pagination: PaginationScenario = {
  id: 'pagination',
  version: 1,
  seed: 1,
  script: [{ do: 'next' }, { do: 'next' }, { do: 'insert' }, { do: 'next' }],
  create: (context) => new PaginationWorld(context),
  apply: (world, action) => world[action.do](),
  initial: { keys: [], inserted: [], pages: { offset: [], cursor: [] }, hasChanged: false },
  project,
  opening: ['Two clients are about to page through the same orders.'],
  caption,
  mark: ({ event }) =>
    event.type === 'shop.insert' ? { kind: 'write', label: 'new order' } : undefined,
  label: (action) => (action.do === 'next' ? 'Next page' : 'Insert an order'),
  buttons: ({ keys }) => [
    { action: { do: 'next' } },
    {
      action: { do: 'insert' },
      ...(keys.length >= ORDERS.length && { unavailable: 'The figure is full.' }),
    },
  ],
  parse: (given) => {
    const verb = (given as Partial<PaginationAction> | null)?.do;
    return verb === 'next' || verb === 'insert' ? { do: verb } : undefined;
  },
  posed: ({ inserted, pages }) => [
    `Order ${inserted[0]} arrived before page ${pages.offset.length}, so OFFSET showed order ${repeatedIds(pages.offset)[0]} twice. It also read more keys than the cursor.`,
  ],
};

/** Returns the IDs on the last of the pages that an earlier page also had. */
export function repeatedIds(pages: readonly PageEvent[]): string[] {
  const earlier = pages.slice(0, -1).flatMap(({ ids }) => ids);
  return pages.at(-1)?.ids.filter((id) => earlier.includes(id)) ?? [];
}

function project(state: PaginationState, { event }: Recorded<PaginationEvent>): PaginationState {
  if (event.type === 'shop.page') {
    const pages = [...state.pages[event.method].slice(0, event.number - 1), event];
    const inserted = event.number === 1 ? [] : state.inserted;
    return {
      ...state,
      inserted,
      pages: { ...state.pages, [event.method]: pages },
      hasChanged: false,
    };
  }
  if (event.type === 'shop.create') return { ...state, keys: event.keys };
  const id = event.keys.at(-1)?.values[0] ?? '';
  return { ...state, keys: event.keys, inserted: [...state.inserted, id], hasChanged: true };
}

function caption({ event }: Recorded<PaginationEvent>, state: PaginationState): Caption {
  if (event.type === 'shop.create') return [`The table has ${event.keys.length} orders.`];
  if (event.type !== 'shop.page')
    return [
      `Order ${state.inserted.at(-1)} arrives, and every older order moves back one position.`,
    ];
  const { number, keyCount, ids } = event;
  if (event.method === 'offset')
    return [
      `For page ${number}, OFFSET reads ${plural(keyCount, 'key')} and discards ${keyCount - ids.length}.`,
    ];
  if (number === 1) return [`On page 1, both methods read ${plural(keyCount, 'key')}.`];
  const repeated = repeatedIds(state.pages.offset);
  const repeats = repeated.length === 0 ? '' : ` and repeated ${plural(repeated.length, 'order')}`;
  return [
    `For page ${number}, the cursor starts at the right key and reads ${keyCount}. OFFSET read ${state.pages.offset.at(-1)?.keyCount}${repeats}.`,
  ];
}
