// Scenarios for the rebalancing figures: the load on each range per second, and the operator's
// splits and moves.

import { letterOf } from '../../../kit/draw/nodes.ts';
import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, oneOf } from '../../../kit/play/action-schema.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Mark, Scenario } from '../../../kit/play/scenario.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped, listText } from '../../../kit/ui/format.ts';
import { rangeAt } from '../../../kit/worlds/database/key-line.ts';
import { STORAGE } from '../../../kit/worlds/database/small-world.ts';
import { LOADS, type LoadName, ORDER_KEYS, PRODUCT_KEYS } from './load.ts';
import { type BusyRange, type MovingAction, type MovingEvent, MovingWorld } from './world.ts';

export interface MovingState {
  readonly load: LoadName;
  readonly seconds: readonly (readonly BusyRange[])[];
  /** The range map, which changes before the next second's report. */
  readonly ranges: readonly Pick<BusyRange, 'start' | 'end' | 'node'>[];
  readonly splits: number;
  readonly moves: number;
}

export type MovingScenario = Scenario<MovingWorld, MovingAction, MovingState, MovingEvent>;

/** The keys at which a range can be split, which are also the rows of the figure. */
export const ROW_KEYS: readonly string[] = [...PRODUCT_KEYS, ...ORDER_KEYS];

type Variant = Pick<MovingScenario, 'id' | 'opening' | 'script' | 'buttons' | 'prompt'>;

const movingScenario = (variant: Variant) =>
  ({
    ...variant,
    version: 1,
    seed: 1,
    create: (context) => new MovingWorld(context),
    apply: (world, action) => world.apply(action),
    initial: { load: 'products', seconds: [], ranges: [], splits: 0, moves: 0 },
    project,
    narrate,
    caption,
    mark,
    label,
    parse: actionParser<MovingAction>({
      wait: {},
      split: { key: oneOf(ROW_KEYS) },
      move: { key: oneOf(ROW_KEYS), to: oneOf(STORAGE) },
      load: { load: oneOf(LOADS) },
    }),
  }) satisfies MovingScenario;

/** Starts with one range on one server, and two idle servers. */
export const moving: MovingScenario = movingScenario({
  id: 'moving',
  opening: ['There are three storage servers, but all keys are in one range on S1.'],
  script: [{ do: 'wait' }, { do: 'wait' }, { do: 'wait' }],
  prompt: () => [
    'S1 gets every request, because all the keys are in one range. Split the range, and then move one part to an idle server.',
  ],
  buttons: () => [], // they depend on the tab; see rebalance.ts
});

/** The exercise's variant, in which the workload can switch to increasing keys. */
export const balance: MovingScenario = movingScenario({
  id: 'balance',
  opening: ['All keys are in one range again, on S1.'],
  script: [{ do: 'wait' }, { do: 'wait' }, { do: 'wait' }],
  buttons: ({ load }) => [
    { action: { do: 'wait' } },
    {
      action: { do: 'load', load: 'orders' },
      ...(load === 'orders' && { unavailable: 'This workload is already running.' }),
    },
  ],
});

/** Returns each storage server's requests in the last second. */
export function requestRates({ seconds }: Pick<MovingState, 'seconds'>): readonly number[] {
  const ranges = seconds.at(-1) ?? [];
  return STORAGE.map((node) =>
    ranges.reduce((sum, range) => sum + (range.node === node ? (range.perSecond ?? 0) : 0), 0),
  );
}

/** Returns the latest second for which the load of every range is known. */
export function lastReport({ seconds }: MovingState): readonly BusyRange[] {
  return seconds.findLast(isComplete) ?? [];
}

const isComplete = (ranges: readonly BusyRange[]) =>
  ranges.every(({ perSecond }) => perSecond !== undefined);

function project(state: MovingState, { event }: Recorded<MovingEvent>): MovingState {
  switch (event.type) {
    case 'load.begin':
      return { ...state, load: event.load };
    case 'load.second':
      return { ...state, ranges: event.ranges, seconds: [...state.seconds, event.ranges] };
    case 'range.split': {
      const { key } = event;
      const ranges = state.ranges.flatMap((range) =>
        rangeAt([range], key) && range.start !== key
          ? [
              { ...range, end: key },
              { ...range, start: key },
            ]
          : [range],
      );
      return { ...state, ranges, splits: state.splits + 1 };
    }
    case 'range.move': {
      const ranges = state.ranges.map((range) =>
        rangeAt([range], event.key) ? { ...range, node: event.to } : range,
      );
      return { ...state, ranges, moves: state.moves + 1 };
    }
  }
}

const LOAD_NAMES: Readonly<Record<LoadName, string>> = {
  products: 'reads and writes of products',
  orders: 'new orders, sequential keys',
  'hashed orders': 'new orders, with a hash prefix',
  'one key': 'reads of dab only',
};

/** A change is one step, and the load that the servers report afterward is the other. */
function narrate(passage: Passage<MovingAction, MovingState, MovingEvent>): StepDrafts {
  const { entries, after } = passage;
  const change = entries.find(({ event }) => event.type !== 'load.second');
  const last = entries.at(-1);
  const key = change && 'key' in change.event ? change.event.key : '';
  const range = rangeAt(after.ranges, key);
  const isSplit = change?.event.type === 'range.split';
  const changed = after.ranges.filter((one) => one === range || (isSplit && one.end === key));
  const rates = requestRates(after);
  return [
    change && {
      caption: caption(change, passage.stateAfter(change)),
      at: change,
      focus: key ? changed.map(({ start }) => `range-${start}`) : 'heat',
    },
    last && {
      caption: caption(last, after),
      focus: STORAGE.filter((_, i) => rates[i]).map((node) => `load-${node}`),
    },
  ];
}

function caption({ event }: Recorded<MovingEvent>, state: MovingState): Caption {
  switch (event.type) {
    case 'load.begin':
      return [`The workload is ${LOAD_NAMES[event.load]}.`];
    case 'load.second': {
      if (!isComplete(event.ranges)) return ['The servers are measuring the load on their ranges.'];
      const busy = requestRates(state);
      const most = Math.max(...busy);
      const who = letterOf(STORAGE[busy.indexOf(most)] as number);
      const isAlone = busy.filter((rate) => rate > 0).length === 1;
      const hasRanges =
        state.ranges.length > 1 && state.ranges.every(({ node }) => letterOf(node) === who);
      if (hasRanges)
        return [
          `${who} still gets every request, because it has every range. Move one of them to an idle server.`,
        ];
      if (isAlone)
        return [`${who} gets all ${most} requests per second, while the other servers are idle.`];
      const shares = STORAGE.map((node, i) => `${letterOf(node)} gets ${busy[i]}`);
      return [`Requests follow their ranges, so ${listText(shares)} per second.`];
    }
    case 'range.split':
      return sentence`The range is split before ${code(event.key)}, which takes one log entry and copies ${event.bytes} bytes.`;
    case 'range.move':
      return sentence`The range of ${code(event.key)} moves from ${letterOf(event.from)} to ${letterOf(event.to)}, which copies ${grouped(event.bytes)} bytes.`;
  }
}

function mark({ event }: Recorded<MovingEvent>): Mark | undefined {
  if (event.type === 'range.split') return { kind: 'fork', label: `split before ${event.key}` };
  if (event.type === 'range.move')
    return { kind: 'sync', label: `${event.key} moves to ${letterOf(event.to)}` };
  return undefined;
}

function label(action: MovingAction): string {
  switch (action.do) {
    case 'wait':
      return 'Wait';
    case 'split':
      return `Split before ${action.key}`;
    case 'move':
      return `Move ${action.key} to ${letterOf(action.to)}`;
    case 'load':
      return `Load: ${LOAD_NAMES[action.load]}`;
  }
}
