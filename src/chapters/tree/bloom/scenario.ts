// The scenario of the Bloom filter figure. Its script builds a filter small enough to inspect bit
// by bit, and the sweeps use it with large filters.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { type FilterAction, type FilterEvent, FilterWorld, keyOf } from './filter.ts';
import { type FilterState, NO_FILTER, projectFilter, setCount } from './projection.ts';

export type FilterScenario = Scenario<FilterWorld, FilterAction, FilterState, FilterEvent>;

export const KEYS_MAX = 4096;
export const BITS_MAX = 32;
const ASKED_MAX = 10_000;
const KEY_CHARACTERS_MAX = 40;
/** The number of present keys that the button looks up. No figure's filter has fewer. */
const THERE = 4;
/** Few enough lookups to be traced individually. */
const FEW = 20;
const MANY = 2000;

/** Returns the actions that build a filter and look up `count` missing keys. */
export function filterAsked(keys: number, bitsPerKey: number, count: number): FilterAction[] {
  return [
    { do: 'build', keys, bitsPerKey },
    { do: 'ask-many', there: false, count },
  ];
}

export const bloom: FilterScenario = {
  id: 'bloom',
  version: 1,
  seed: 1,
  script: [
    { do: 'build', keys: 15, bitsPerKey: 8 },
    { do: 'ask', key: keyOf(7) },
    { do: 'ask-many', there: false, count: 50 },
  ],
  create: (context) => new FilterWorld(context),
  apply: (world, action) => world.apply(action),
  initial: NO_FILTER,
  project: projectFilter,
  opening: ['Fifteen keys are about to be added to a filter of a few bytes.'],
  caption,
  mark,
  label,
  buttons,
  parse,
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'filter.add') + 1,
  posed: ({ keys }) => [
    `The filter records each of the table’s ${keys} keys as a few bits. Add more keys, or query the finished filter.`,
  ],
};

/** The exercise's scenario: 1,000 keys in a filter that is too small for them. */
export const reachOnePercent: FilterScenario = {
  ...bloom,
  id: 'reach-one-percent',
  script: filterAsked(1000, 4, ASKED_MAX),
  opening: ['A thousand keys are about to be added to a filter.'],
  poster: ({ length }) => length, // shows the false positive rate that the reader must reduce
  posed: ({ bitsPerKey, falsePositives, missingAsked }) => [
    `At ${bitsPerKey} bits per key, the false positive rate is ${percentText(falsePositives, missingAsked)}.`,
  ],
};

export function isFalsePositive({ event }: Recorded<FilterEvent>): boolean {
  return event.type === 'filter.ask' && event.verdict === 'maybe' && !event.there;
}

function mark(entry: Recorded<FilterEvent>): Mark | undefined {
  const { event } = entry;
  if (event.type === 'filter.build') return { kind: 'write', label: 'a filter is built' };
  const isOne = event.type === 'filter.ask' && !event.many;
  if (isOne && isFalsePositive(entry)) return { kind: 'error', label: 'a false positive' };
  return undefined;
}

function caption({ event }: Recorded<FilterEvent>, state: FilterState): Caption {
  switch (event.type) {
    case 'filter.build':
      return [
        `${event.keys} keys at ${event.bitsPerKey} bits per key give a filter of ${event.bitCount} bits, with ${event.probes} probes per key.`,
      ];
    case 'filter.add':
      return [
        { code: event.key },
        ` sets ${new Set(event.places).size} bits, so ${setCount(state)} of ${state.bitCount} are now set.`,
      ];
    case 'filter.ask':
      return answered(event.key, event.there, state);
    case 'filter.asked':
      return event.there
        ? [
            `The filter answers “maybe” for ${event.maybe} of ${event.count} present keys. It never gives a false negative.`,
          ]
        : [
            `The filter answers “maybe” for ${event.maybe} of ${event.count} missing keys, a false positive rate of ${percentText(event.maybe, event.count)}.`,
          ];
  }
}

function answered(key: string, there: boolean, { shown, probes }: FilterState): Caption {
  if (shown?.verdict === 'no') {
    const looked = shown.firstZero + 1;
    return [
      { code: key },
      `: probe ${looked} of ${probes} finds a 0, so the key was never added. The answer is “no,” which saves a disk read.`,
    ];
  }
  if (there)
    return [
      { code: key },
      `: all ${probes} bits are 1, so the answer is “maybe.” This key is present.`,
    ];
  return [
    { code: key },
    `: other keys have set all ${probes} of its bits, so the filter’s “maybe” is a `,
    { concept: 'corrupt', text: 'false positive' },
    ' that wastes a disk read.',
  ];
}

/** Formats a percentage with two significant digits (`0.82%`), or three from 10% up. */
export function percentText(part: number, whole: number): string {
  if (whole === 0) return '–';
  const percent = (part * 100) / whole;
  return `${percent === 0 ? '0' : percent.toPrecision(percent < 10 ? 2 : 3)}%`;
}

function label(action: FilterAction): string {
  switch (action.do) {
    case 'build':
      return `${action.keys} keys, ${action.bitsPerKey} bits each`;
    case 'ask':
      return `Query ${action.key}`;
    case 'ask-many':
      return `Query ${action.count.toLocaleString('en')} ${action.there ? 'present' : 'missing'} keys`;
  }
}

function buttons({ keys }: FilterState): ActionButton<FilterAction>[] {
  const none = keys === 0 ? { unavailable: 'There is no filter yet.' } : {};
  const asked: FilterAction[] = [
    { do: 'ask-many', there: true, count: THERE },
    { do: 'ask-many', there: false, count: FEW },
    { do: 'ask-many', there: false, count: MANY },
  ];
  return asked.map((action) => ({ action, ...none }));
}

function parse(given: unknown): FilterAction | undefined {
  const action = given as Record<string, unknown>;
  switch (action['do']) {
    case 'build':
      return parseBuild(action);
    case 'ask':
      return parseAsk(action);
    case 'ask-many':
      return parseAskMany(action);
    default:
      return undefined;
  }
}

function parseBuild({ keys, bitsPerKey }: Record<string, unknown>): FilterAction | undefined {
  if (!isCount(keys, 1, KEYS_MAX) || !isCount(bitsPerKey, 1, BITS_MAX)) return undefined;
  return { do: 'build', keys, bitsPerKey };
}

function parseAsk({ key }: Record<string, unknown>): FilterAction | undefined {
  if (typeof key !== 'string' || key.length > KEY_CHARACTERS_MAX) return undefined;
  return { do: 'ask', key };
}

function parseAskMany({ there, count }: Record<string, unknown>): FilterAction | undefined {
  if (typeof there !== 'boolean' || !isCount(count, 1, ASKED_MAX)) return undefined;
  return { do: 'ask-many', there, count };
}

function isCount(value: unknown, low: number, high: number): value is number {
  return Number.isInteger(value) && (value as number) >= low && (value as number) <= high;
}
