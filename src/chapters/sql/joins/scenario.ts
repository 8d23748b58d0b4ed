// Scenario: the round trips of a loop, a batch and a join that return the same list. The methods
// run one after another on one cluster, and are shown from a common starting time.

import { type Recorded, TICKS_PER_MS } from '../../../kit/engine.ts';
import { actionParser, oneOf } from '../../../kit/play/action-schema.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Context, Scenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { listText, plural } from '../../../kit/ui/format.ts';
import { METHOD_NAMES, METHODS, type MethodName } from './methods.ts';
import { type RoundTrip, ShopCluster } from './shop-cluster.ts';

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

export interface Lane {
  readonly trips: readonly RoundTrip[];
  /** Undefined until the method has finished. */
  readonly keyCount: number | undefined;
}

export interface ListState {
  readonly orders: number;
  readonly spanTicks: number;
  readonly lanes: Readonly<Record<MethodName, Lane>>;
}

const IDLE: Lane = { trips: [], keyCount: undefined };
const INITIAL: ListState = {
  orders: 10,
  spanTicks: 1,
  lanes: { loop: IDLE, batch: IDLE, join: IDLE },
};

export const list = (orders: number): ListAction => ({ do: 'list', orders });

export const roundTrips: Scenario<ListWorld, ListAction, ListState, ListEvent> = {
  id: 'round-trips',
  version: 1,
  seed: 1,
  script: [list(INITIAL.orders)],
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
  opening: ['A page lists the latest orders, each with the name of its customer.'],
  narrate,
  caption,
  mark: ({ event }) =>
    event.type === 'list.end' ? { kind: 'sync', label: `the ${event.method} finishes` } : undefined,
  label: ({ orders }) => plural(orders, 'order'),
  // The figure supplies the controls, because they replace the whole run.
  buttons: () => [],
  parse: actionParser<ListAction>({ list: { orders: oneOf(ORDER_COUNTS) } }),
  prompt: ({ orders }) => [
    `All three return the same ${orders} rows, but the loop waits for the network after every order. Press “List 100 orders”, and compare.`,
  ],
};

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
    METHODS[method].list((text) => cluster.query(text).rows, orders);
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
  const lane = state.lanes[event.method];
  const changed: Lane =
    event.type === 'list.trip'
      ? { ...lane, trips: [...lane.trips, event.trip] }
      : { ...lane, keyCount: event.keyCount };
  return { ...state, lanes: { ...state.lanes, [event.method]: changed } };
}

function narrate(passage: Passage<ListAction, ListState, ListEvent>): StepDrafts {
  const { orders, lanes } = passage.after;
  const { loop, batch, join } = lanes;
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

const RECEIVED: Readonly<Record<RoundTrip['reads'], string>> = {
  version: 'the version of the database that it will read',
  schema: 'the definition of a table',
  rows: 'rows',
};

function caption({ event }: Recorded<ListEvent>, { lanes }: ListState): Caption {
  switch (event.type) {
    case 'list.begin':
      return [`Each method starts to load ${plural(event.orders, 'order')} with customer names.`];
    case 'list.trip':
      return [
        `Query ${event.trip.query} of the ${event.method} receives ${RECEIVED[event.trip.reads]}.`,
      ];
    case 'list.end': {
      const { trips } = lanes[event.method];
      return [
        `The ${event.method} finishes after ${elapsedMs(trips)} ms. It read ${plural(event.keyCount, 'row')} in ${trips.length} round trips.`,
      ];
    }
  }
}
