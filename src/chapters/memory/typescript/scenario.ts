// The scenario that runs the engine's `compareBytes`. The second key is wrapped in a proxy that
// traces each byte access, so the figure follows the function's real execution.

import { compareBytes, utf8 } from '../../../kit/engine.ts';
import { oneOf } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { GLANCE_MS } from '../../../kit/text/caption.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';

/** The arguments of `compareBytes` that its ports were also run on, written as `a:b`. */
export const PAIRS = ['crab:crow', 'crab:crabs'] as const;

export interface CompareAction {
  readonly do: 'compare';
  readonly pair: (typeof PAIRS)[number];
}

type CompareEvent =
  | { readonly type: 'compare.call'; readonly pair: CompareAction['pair'] }
  | { readonly type: 'compare.bytes'; readonly at: number }
  | { readonly type: 'compare.return'; readonly result: number };

interface CompareState {
  readonly pair: CompareAction['pair'];
  /** The index of the last pair of bytes that was compared. */
  readonly at?: number;
  readonly result?: number;
}

type Trace = Context<CompareEvent>['trace'];

export const keysOf = (pair: string) => pair.split(':') as [a: string, b: string];

export const comparingKeys = defineScenario<Trace, CompareAction, CompareState, CompareEvent>({
  id: 'compare-keys',
  script: [{ do: 'compare', pair: PAIRS[0] }],
  actions: {
    compare: {
      label: ({ pair }) => `Compare with ${keysOf(pair)[1]}`,
      fields: { pair: oneOf(PAIRS) },
    },
  },

  create: ({ trace }) => trace,
  apply(trace, { pair }) {
    const [a, b] = keysOf(pair);
    trace({ type: 'compare.call', pair });
    const watched = watchReads(utf8(b), (at) => trace({ type: 'compare.bytes', at }));
    trace({ type: 'compare.return', result: compareBytes(utf8(a), watched) });
  },

  initial: { pair: PAIRS[0] },
  project(state, { event }) {
    if (event.type === 'compare.call') return { pair: event.pair };
    return event.type === 'compare.bytes'
      ? { ...state, at: event.at }
      : { ...state, result: event.result };
  },

  opening: [
    'This engine function decides which of two keys sorts first. Choose your language, and press “Compare with crow”, or ',
    { href: '../order/#byte-order-and-key-design', text: 'sort your own keys' },
    '.',
  ],
  poster: () => 0,
  narrate,
  events: {
    'compare.call': ({ pair }) => `The engine compares ${keysOf(pair).join(' with ')}.`,
    'compare.bytes'({ at }, { state }) {
      const [a, b] = keysOf(state.pair);
      return `Byte ${at} is ${a[at]} in one key and ${b[at]} in the other.`;
    },
    'compare.return': ({ result }) => `The function returns ${result}.`,
  },
  buttons: () => PAIRS.map((pair) => ({ action: { do: 'compare', pair } })),
});

/** Returns a proxy for `bytes` that reports the index of each byte that is read. */
function watchReads(bytes: Uint8Array, onRead: (at: number) => void): Uint8Array {
  return new Proxy(bytes, {
    get(_, name) {
      if (name === 'length') return bytes.length;
      onRead(Number(name));
      return bytes[Number(name)];
    },
  });
}

/** Returns the current zero-based lines of the engine's listing. */
export function linesOf(state: CompareState): number[] {
  if (state.result !== undefined) return [bytesDiffer(state) ? 4 : 6];
  return state.at === undefined ? [0] : [2, 3];
}

function bytesDiffer({ pair, at = 0 }: CompareState): boolean {
  const [a, b] = keysOf(pair);
  return a[at] !== b[at];
}

function narrate(passage: Passage<CompareAction, CompareState, CompareEvent>): StepDrafts {
  const { after } = passage;
  const { at = 0, result = 0 } = after;
  const [a, b] = keysOf(after.pair);
  const difference = bytesDiffer(after)
    ? `${utf8(a)[at]} − ${utf8(b)[at]}`
    : `${a.length} − ${b.length}`;
  return [
    {
      caption: sentence`A type follows its name: both keys are byte arrays, or ${code('Uint8Array')}, and the result is a ${code('number')}.`,
      at: passage.entries[0],
      focus: 'code',
    },
    {
      caption: sentence`The loop subtracts each pair of bytes. The cast ${code('as number')} is only for the type checker, and converts nothing.`,
      at: passage.all('compare.bytes').at(-1),
      motionMs: GLANCE_MS, // only the outline moves, from byte to byte
      focus: 'code',
    },
    {
      caption: bytesDiffer(after)
        ? [
            `The letters ${a[at]} and ${b[at]} differ, so the “not equal” test `,
            { code: '!==' },
            ' succeeds, and the function returns.',
          ]
        : `All ${at + 1} pairs are equal, so the function returns the difference of the lengths.`,
      at: passage.end,
      focus: ['code', `byte-${at}`],
    },
    {
      caption: `The result, ${difference}, is ${result < 0 ? 'negative' : 'positive'}, so ${a} sorts ${result < 0 ? 'before' : 'after'} ${b}. Apart from the syntax, the two functions work the same way.`,
      focus: 'result',
    },
  ];
}
