// Scenario: the round trips of a loop, a batch and a join that return the same list. The methods
// run one after another on one cluster, and are shown from a common starting time.

import { type Recorded, TICKS_PER_MS } from '../../../kit/engine.ts';
import { oneOf } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { listText, plural } from '../../../kit/ui/format.ts';
import { METHOD_NAMES, METHODS, type MethodName } from './methods.ts';
import { type RoundTrip, ShopCluster, type Traffic } from './shop-cluster.ts';

export const ORDER_COUNTS = [1, 10, 100] as const;
const SHOP = { customers: 100, orders: 100 };

export interface ListAction {
  readonly do: 'list';
  readonly orders: number;
}

type ListEvent =
  /** `spanTicks` is the duration of the slowest method. */
  | { readonly type: 'list.begin'; readonly orders: number; readonly spanTicks: number }
  | { readonly type: 'list.trip'; readonly method: MethodName; readonly trip: RoundTrip }
  | { readonly type: 'list.end'; readonly method: MethodName; readonly keyCount: number };

interface ListWorld {
  readonly context: Context<ListEvent>;
  hasRun: boolean;
}

export interface ListState {
  readonly orders: number;
  readonly spanTicks: number;
  /** A method's `keyCount` is 0 until it has finished. */
  readonly traffic: Readonly<Record<MethodName, Traffic>>;
}

const IDLE: Traffic = { trips: [], keyCount: 0 };
const INITIAL: ListState = {
  orders: 10,
  spanTicks: 1,
  traffic: { loop: IDLE, batch: IDLE, join: IDLE },
};

export const listOrders = (orders: number): ListAction => ({ do: 'list', orders });

const RECEIVED: Readonly<Record<RoundTrip['reads'], string>> = {
  version: 'the version of the database that it will read',
  schema: 'the definition of a table',
  rows: 'rows',
};

export const roundTrips = defineScenario<ListWorld, ListAction, ListState, ListEvent>({
  id: 'round-trips',
  script: [listOrders(INITIAL.orders)],
  actions: {
    list: {
      label: ({ orders }) => plural(orders, 'order'),
      fields: { orders: oneOf(ORDER_COUNTS) },
    },
  },
  create: (context) => ({ context, hasRun: false }),
  apply(world, action) {
    // A run has one time axis, so further actions in a share link are ignored.
    if (world.hasRun) return undefined;
    world.hasRun = true;
    return compare(world.context, action);
  },
  ticksPerMs: 80,
  initial: INITIAL,
  project,
  opening: 'A page lists the latest orders, each with the name of its customer.',
  prompt: ({ orders }) =>
    `All three return the same ${orders} rows, but the loop waits for the network after every order. Press “List 100 orders”, and compare.`,
  narrate,
  events: {
    'list.begin': ({ orders }) =>
      `Each method starts to load ${plural(orders, 'order')} with customer names.`,
    'list.trip': ({ method, trip }) =>
      `Query ${trip.query} of the ${method} receives ${RECEIVED[trip.reads]}.`,
    'list.end'({ method, keyCount }, { state }) {
      const { trips } = state.traffic[method];
      return `The ${method} finishes after ${elapsedMs(trips)} ms. It read ${plural(keyCount, 'row')} in ${trips.length} round trips.`;
    },
  },
});

/** Returns the time at which the last round trip ended, in whole milliseconds. */
export function elapsedMs(trips: readonly RoundTrip[]): number {
  return Math.round((trips.at(-1)?.endTicks ?? 0) / TICKS_PER_MS);
}

/** Counts round trips by purpose: "1 to start the read, 2 for the schema and 2 for rows". */
export function fetchedText(trips: readonly RoundTrip[]): string {
  const count = (reads: RoundTrip['reads']) => trips.filter((trip) => trip.reads === reads).length;
  return listText([
    `${count('version')} to start the read`,
    `${count('schema')} for the schema`,
    `${count('rows')} for rows`,
  ]);
}

function* compare({ seed, trace, stamp }: Context<ListEvent>, { orders }: ListAction) {
  const cluster = new ShopCluster(seed);
  yield* cluster.load(SHOP);
  const timeline: [ticks: number, event: ListEvent][] = [];
  for (const method of METHOD_NAMES) {
    yield;
    const traffic = cluster.measure();
    METHODS[method].fetchOrders((text) => cluster.query(text).rows, orders);
    const { trips, keyCount } = traffic;
    for (const trip of trips) timeline.push([trip.endTicks, { type: 'list.trip', method, trip }]);
    timeline.push([trips.at(-1)?.endTicks ?? 0, { type: 'list.end', method, keyCount }]);
  }
  timeline.sort(([a], [b]) => a - b);
  stamp(0, 0);
  trace({ type: 'list.begin', orders, spanTicks: timeline.at(-1)?.[0] ?? 1 });
  for (const [ticks, event] of timeline) {
    stamp(0, ticks);
    trace(event);
  }
}

function project(state: ListState, { event }: Recorded<ListEvent>): ListState {
  if (event.type === 'list.begin')
    return { ...INITIAL, orders: event.orders, spanTicks: event.spanTicks };
  const earlier = state.traffic[event.method];
  const changed: Traffic =
    event.type === 'list.trip'
      ? { ...earlier, trips: [...earlier.trips, event.trip] }
      : { ...earlier, keyCount: event.keyCount };
  return { ...state, traffic: { ...state.traffic, [event.method]: changed } };
}

function narrate(passage: Passage<ListAction, ListState, ListEvent>): StepDrafts {
  const { orders, traffic } = passage.after;
  const { loop, batch, join } = traffic;
  const endOf = (method: MethodName) =>
    passage.find('list.end', ({ event }) => event.method === method)?.index ?? -1;
  const isLoopLast = endOf('loop') > Math.max(endOf('join'), endOf('batch'));
  const pending = isLoopLast ? ' The loop has not finished yet.' : '';
  return [
    {
      caption: `The join is 1 query, but needs ${join.trips.length} round trips: ${fetchedText(join.trips)}.`,
      at: endOf('join') + 1,
      focus: 'join',
    },
    {
      caption: `The batch asks for all of the customers at once, and needs ${batch.trips.length} round trips.${pending}`,
      at: Math.max(endOf('join'), endOf('batch')) + 1,
      focus: 'batch',
    },
    {
      caption: 'The loop sends another query for each order, and waits for the network every time.',
      until: passage.end,
      focus: 'loop',
    },
    {
      caption: `For the same ${plural(orders, 'order')}, the loop waits for ${loop.trips.length} round trips (${elapsedMs(loop.trips)} ms), and the join for ${join.trips.length} (${elapsedMs(join.trips)} ms).`,
      focus: ['loop-total', 'join-total'],
    },
  ];
}
