// The steps and event descriptions of the Bloom filter figure.

import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { grouped, plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { type FilterState, type KeyShown, setCount } from './projection.ts';
import type { FilterAction, FilterEvent, KeyPlaces } from './world.ts';

type FilterPassage = Passage<FilterAction, FilterState, FilterEvent>;

/** A step in which a key's lines travel to its bits. */
const PROBING = { isContinuous: true, motionMs: 2400, focus: 'probe' } as const;
/** The time in which many keys are added or queried. */
const SERIES_MS = 3000;

export function narrate(passage: FilterPassage): StepDrafts {
  const { action, before, after, end } = passage;
  if (action.do === 'build') return built(passage);
  const count = action.do === 'ask-many' ? action.count : 1;
  const { shown } = after;
  if (!shown || count > 1) return askedMany(passage, count);
  if (action.do === 'add') return added(end, shown);
  const distinct = new Set(shown.places).size;
  const ruledOut = after.missingAsked - before.missingAsked - 1;
  return [
    ruledOut > 0 && {
      at: end - 1,
      name: 'Search',
      code: 'no',
      focus: 'unfiltered',
      phrase: 'Missing keys are queried until one passes',
      caption: `The search queries one missing key after another. The filter rules out ${plural(ruledOut, 'key')} before one passes.`,
    },
    {
      ...PROBING,
      at: end,
      name: 'Probes',
      code: 'hash',
      phrase: 'The query tests the key’s bits',
      caption: sentence`The key ${code(shown.key)} hashes to ${plural(distinct, 'bit')}. If the key was added, ${distinct === 1 ? 'that bit' : 'all of them'} must be 1.`,
    },
    {
      name: 'Answer',
      focus: shown.verdict === 'no' ? 'zero' : 'probe',
      code: shown.verdict,
      caption: answered(shown),
    },
  ];
}

function adding({ key, places }: KeyPlaces): StepDraft {
  return {
    ...PROBING,
    phrase: 'The key sets its bits to 1',
    caption: sentence`Adding ${code(key)} sets the ${plural(new Set(places).size, 'bit')} that its hash selects.`,
  };
}

function added(end: number, shown: KeyShown): StepDrafts {
  const changed = new Set(shown.zeros).size;
  const key = code(shown.key);
  return [
    { ...adding(shown), at: end, name: 'Hash', code: 'places' },
    {
      name: 'Result',
      focus: changed > 0 ? 'zero' : 'probe',
      code: 'added',
      caption:
        changed > 0
          ? sentence`Adding ${key} changed ${plural(changed, 'bit')} from 0 to 1. The filter does not store the key itself.`
          : sentence`Adding ${key} changed nothing, because all of its bits were already 1.`,
    },
  ];
}

function built(passage: FilterPassage): StepDrafts {
  const { keys, probes, bitCount } = passage.after;
  const [first, second] = passage.all('filter.add');
  return [
    first && { ...adding(first.event), at: first, name: 'First key', code: 'firstKey' },
    second && {
      name: 'Other keys',
      at: passage.end,
      code: 'lastKey',
      phrase: 'Every other key sets its bits too',
      motionMs: SERIES_MS,
      focus: 'memory',
      caption: 'Every other key sets its bits in the same way, and some bits are shared.',
    },
    {
      focus: 'memory',
      name: 'Result',
      code: 'built',
      caption: `With ${plural(probes, 'probe')} per key, ${grouped(setCount(passage.after))} of ${grouped(bitCount)} bits are set to cover ${grouped(keys)} ${keys === 1 ? 'key' : 'keys'}.`,
    },
  ];
}

function askedMany({ before, after, end }: FilterPassage, count: number): StepDrafts {
  const missing = after.missingAsked - before.missingAsked;
  const wrong = after.falsePositives - before.falsePositives;
  if (missing === 0)
    return [
      {
        focus: 'memory',
        name: 'Answers',
        code: 'maybe',
        motionMs: 0,
        caption: `All ${grouped(count)} stored keys get a “maybe.” The filter never gives a false negative.`,
      },
    ];
  return [
    {
      at: end,
      focus: 'unfiltered',
      name: 'Queries',
      code: 'unfiltered',
      phrase: 'Only a “maybe” costs a disk read',
      motionMs: SERIES_MS,
      caption: `Without a filter, each of these ${grouped(missing)} missing keys would cost a disk read.`,
    },
    {
      focus: 'filtered',
      name: 'Rate',
      code: 'summary',
      caption: `With ${plural(after.probes, 'probe')} per key, the ${grouped(after.bits.length)}-byte filter ruled out ${grouped(missing - wrong)} missing keys and let ${grouped(wrong)} through, a false positive rate of ${percentText(wrong, missing)}.`,
    },
  ];
}

export const events: Descriptions<FilterEvent, FilterState> = {
  'filter.build': ({ keys, bitsPerKey, bitCount, probes }) =>
    sentence`${keys} keys at ${bitsPerKey} bits per key give a filter of ${bitCount} bits, with ${probes} probes per key.`,
  'filter.add': ({ key, places }, { state }) =>
    sentence`${code(key)} sets ${new Set(places).size} bits, so ${setCount(state)} of ${state.bitCount} are now set.`,
  'filter.ask': (event) => sentence`${code(event.key)}: ${answered(event)}`,
  'filter.asked': ({ maybe, count, there }) =>
    sentence`The filter answers “maybe” for ${maybe} of ${count} ${there ? 'stored' : 'missing'} keys.`,
};

function answered({ verdict, there }: Pick<KeyShown, 'verdict' | 'there'>): Caption {
  if (verdict === 'no')
    return [
      'At least one of the key’s bits is 0, so it was never added. The filter answers “no,” which saves a disk read.',
    ];
  return there
    ? [
        'All of the key’s bits are 1, so the filter answers “maybe.” A disk read then finds the key.',
      ]
    : [
        'Other keys have set all of this key’s bits, so the filter’s “maybe” is a false positive that wastes a disk read.',
      ];
}

/** Formats a percentage with two significant digits (`0.82%`), or three from 10% up. */
export function percentText(part: number, whole: number): string {
  if (whole === 0) return '–';
  const percent = (part * 100) / whole;
  return `${percent === 0 ? '0' : percent.toPrecision(percent < 10 ? 2 : 3)}%`;
}
