import { describe, expect, test } from 'vitest';
import {
  reachesOnePercent,
  SOLUTION,
} from '../../../../src/chapters/tree/bloom-and-compression/check.ts';
import { KNOWN_RATES } from '../../../../src/chapters/tree/bloom-and-compression/facts.ts';
import { isSet, setCount } from '../../../../src/chapters/tree/bloom-and-compression/projection.ts';
import {
  bloom,
  FIND,
  filterAsked,
} from '../../../../src/chapters/tree/bloom-and-compression/scenario.ts';
import { percentText } from '../../../../src/chapters/tree/bloom-and-compression/story.ts';
import {
  ASKED,
  expectedPercent,
  falsePositives,
} from '../../../../src/chapters/tree/bloom-and-compression/sweep.ts';
import type { FilterAction } from '../../../../src/chapters/tree/bloom-and-compression/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { historyAt, placesOf } from '../../../../src/kit/sweep/sweep.ts';
import { sentencesOf } from './suggested-press.ts';

const history = (actions: readonly FilterAction[]) => ({ ...scriptOf(bloom), actions });
const stateOf = (actions: readonly FilterAction[]) => resultOfRun(bloom, actions).state;

describe('the figure of a filter', () => {
  test('rewinds a large filter, many queries, and typed keys', () => {
    checkRewind(
      bloom,
      history([...filterAsked(300, 3, 200), { do: 'ask', key: 'crab' }, { do: 'ask', key: '' }]),
    );
  });

  test('the bits shown for each key add up to the real filter', () => {
    for (const keys of [1, 16, 64]) {
      const { entries } = run(bloom, history([{ do: 'build', keys, bitsPerKey: 9 }]));
      const built = entries[0]?.event;
      expect(built?.type).toBe('filter.build');
      if (built?.type !== 'filter.build') return;
      expect(stateOf([{ do: 'build', keys, bitsPerKey: 9 }]).bits).toEqual(built.bits);
    }
  });

  test('a filter has no false negatives', () => {
    const { entries } = run(
      bloom,
      history([
        { do: 'build', keys: 500, bitsPerKey: 1 },
        { do: 'ask-many', there: true, count: 500 },
      ]),
    );
    const asked = entries.at(-1)?.event;
    expect(asked).toMatchObject({ type: 'filter.asked', count: 500, maybe: 500 });
    expect(entries).toHaveLength(2);
  });

  test('a batch of queries reports false positives, with the same totals as single queries', () => {
    const build: FilterAction = { do: 'build', keys: 16, bitsPerKey: 4 };
    const many = stateOf([build, { do: 'ask-many', there: false, count: 120 }]);
    const few: FilterAction = { do: 'ask-many', there: false, count: 60 };
    const single = stateOf([build, few, few]);
    expect(single.falsePositives).toBeGreaterThan(0);
    expect(many.missingAsked).toBe(single.missingAsked);
    expect(many.falsePositives).toBe(single.falsePositives);
  });

  test('partway through a batch, the false positive rate covers all queries so far', () => {
    const { entries } = run(bloom, history(filterAsked(1000, 4, 10_000)));
    const middle = entries.slice(0, entries.length / 2).reduce(bloom.project, bloom.initial);
    expect(middle.missingAsked).toBeGreaterThan(4000);
    expect(middle.falsePositives / middle.missingAsked).toBeCloseTo(0.14, 1);
  });

  test('an answer is no exactly where one of the key’s bits is 0', () => {
    const { entries } = run(
      bloom,
      history([...filterAsked(15, 8, 50), { do: 'ask', key: 'order 7' }]),
    );
    let state = bloom.initial;
    for (const entry of entries) {
      state = bloom.project(state, entry);
      if (entry.event.type === 'filter.ask')
        expect(entry.event.places.every((place) => isSet(state, place))).toBe(
          entry.event.verdict === 'maybe',
        );
    }
    expect(setCount(state)).toBeGreaterThan(state.bitCount / 3);
  });

  test('the poster shows the last key being added', () => {
    const { entries } = run(bloom, scriptOf(bloom));
    const poster = bloom.poster?.(entries) ?? 0;
    expect(entries[poster - 1]?.event).toMatchObject({ type: 'filter.add', key: 'order 15' });
  });

  test('links that ask for too much are refused', () => {
    expect(bloom.parse({ do: 'build', keys: 1e9, bitsPerKey: 8 })).toBeUndefined();
    expect(bloom.parse({ do: 'build', keys: 8, bitsPerKey: 0.5 })).toBeUndefined();
    expect(bloom.parse({ do: 'ask', key: 'x'.repeat(1000) })).toBeUndefined();
    expect(bloom.parse({ do: 'ask-many', there: false, count: 1e9 })).toBeUndefined();
  });

  test('percentages have two significant digits', () => {
    expect([percentText(1, 0), percentText(0, 9), percentText(82, 10_000)]).toEqual([
      '–',
      '0%',
      '0.82%',
    ]);
  });
});

describe('the reader’s keys', () => {
  const BUILD: FilterAction = { do: 'build', keys: 15, bitsPerKey: 8 };
  const add = (key: string): FilterAction => ({ do: 'add', key });
  const ASK: FilterAction = { do: 'ask', key: 'maria' };

  test('an added key sets only its own bits, and the engine then answers maybe', () => {
    const before = stateOf([BUILD, ASK]);
    const after = stateOf([BUILD, ASK, add('maria'), ASK]);
    expect(before.shown?.verdict).toBe('no');
    expect(after.shown).toMatchObject({ verdict: 'maybe', there: true, zeros: [] });
    expect(setCount(after) - setCount(before)).toBe(new Set(before.shown?.zeros).size);
    expect(after).toMatchObject({ bitCount: before.bitCount, missingAsked: 1, falsePositives: 0 });
    checkRewind(bloom, history([BUILD, add('maria'), ASK, FIND]));
  });

  test('a key that the filter already has is not counted again', () => {
    expect(stateOf([BUILD, add('maria'), add('maria'), add('order 3')]).ownKeys).toBe(1);
    expect(sentencesOf(bloom, add('order 3')).at(-1)).toMatchInlineSnapshot(
      `"Adding order 3 changed nothing, because all of its bits were already 1."`,
    );
  });

  test('a query of a missing key skips the keys that the reader has added', () => {
    const { shown } = stateOf([BUILD, add('ghost 1'), { do: 'ask-many', there: false, count: 1 }]);
    expect(shown).toMatchObject({ key: 'ghost 2', there: false });
  });

  test.each([1, 8, 20])('each search ends on a new false positive at %i bits per key', (bits) => {
    const build = { ...BUILD, bitsPerKey: bits };
    const [first, second] = [stateOf([build, FIND]), stateOf([build, FIND, FIND])];
    expect(first).toMatchObject({ falsePositives: 1, shown: { verdict: 'maybe', there: false } });
    expect(second).toMatchObject({ falsePositives: 2, shown: { there: false, zeros: [] } });
    expect(second.shown?.key).toBe(`ghost ${second.missingAsked}`);
  });

  test('a search gives up if the filter rules out 10,000 keys', () => {
    const state = stateOf([{ do: 'build', keys: 1000, bitsPerKey: 32 }, FIND]);
    expect(state).toMatchObject({ missingAsked: 10_000, falsePositives: 0 });
  });

  test('a search counts the keys that it ruled out', () => {
    expect(sentencesOf(bloom, FIND)[0]).toMatchInlineSnapshot(
      `"The search queries one missing key after another. The filter rules out 26 keys before one passes."`,
    );
  });
});

describe('the sweep of false positives', () => {
  test('measured rates match the formula within sampling error', () => {
    for (const [index, { measured = -1, formula = -1 }] of KNOWN_RATES.entries()) {
      // Five standard deviations of a count of ASKED tries, and of the bits that happen to be set.
      const share = formula / 100;
      const allowed = 500 * Math.sqrt((share * (1 - share)) / ASKED) + formula * 0.1;
      expect(Math.abs(measured - formula), `place ${index}`).toBeLessThan(allowed);
    }
  });

  test('every point has a run that terminates and a link that reproduces it', () => {
    for (const place of placesOf(falsePositives, { keys: 1024 })) {
      const opened = historyAt(falsePositives, place);
      for (const action of opened.actions) expect(bloom.parse(action)).toEqual(action);
    }
  });

  test('the formula gives the textbook value at ten bits per key', () => {
    expect(expectedPercent(1000, 7, 10_000)).toBeCloseTo(0.82, 1);
  });
});

describe('the exercise "reach 1%"', () => {
  const judged = (bits: number, keys = 1000, asked = 10_000) =>
    reachesOnePercent(resultOfRun(bloom, filterAsked(keys, bits, asked))).verdict;

  test('only ten bits per key is accepted', () => {
    expect(reachesOnePercent(resultOfRun(bloom, SOLUTION)).verdict).toBe('right');
    for (const bits of [1, 2, 4, 6, 7, 8, 9]) expect(judged(bits), `${bits} bits`).toBe('wrong');
    for (const bits of [11, 12, 16, 20]) expect(judged(bits), `${bits} bits`).toBe('wrong');
  });
});
