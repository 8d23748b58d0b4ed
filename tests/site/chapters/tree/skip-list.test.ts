import { describe, expect, test } from 'vitest';
import { spansOf } from '../../../../src/chapters/tree/skip-list/bytes.ts';
import {
  allOf,
  CODES,
  COMPARED,
  PROBE,
  searchWith,
  WITH_COINS,
} from '../../../../src/chapters/tree/skip-list/facts.ts';
import { NEW_NODE, realAnswers } from '../../../../src/chapters/tree/skip-list/insert.ts';
import { LARGE_SIZES, searchLarge } from '../../../../src/chapters/tree/skip-list/large.ts';
import {
  comparisons,
  linksFollowed,
  linksOf,
  listComparisons,
  towersOf,
} from '../../../../src/chapters/tree/skip-list/projection.ts';
import {
  flipCoins,
  HEIGHTS,
  SEARCH,
  skipList,
} from '../../../../src/chapters/tree/skip-list/scenario.ts';
import { BROKEN, threads } from '../../../../src/chapters/tree/skip-list/threads-scenario.ts';
import {
  THREADS,
  type ThreadsAction,
} from '../../../../src/chapters/tree/skip-list/threads-world.ts';
import {
  compareNames,
  KEYS,
  keyOfName,
  LEVELS,
  type ListAction,
} from '../../../../src/chapters/tree/skip-list/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';

const build: ListAction = { do: 'build', heights: HEIGHTS };
const history = (actions: readonly ListAction[]) => ({ ...scriptOf(skipList), actions });

describe('the figure of a skip list', () => {
  test('rewinds an insert of every height', () => {
    for (let height = 1; height <= LEVELS; height++)
      checkRewind(skipList, history([build, { do: 'insert', key: 'z', height }]));
  });

  test('the suggested button moves on after each press', () => {
    const actions: ListAction[] = [build];
    while (actions.length < 6) {
      const { state } = resultOfRun(skipList, actions);
      const available = skipList.buttons(state).filter((one) => !one.unavailable);
      actions.push((available.find((one) => one.isSuggested) ?? available[0]!).action);
    }
    const searches = ['Search 1,000 keys', 'Search 100,000 keys'];
    expect(actions.slice(1).map(skipList.label)).toEqual([
      'Insert u, height 3',
      ...searches,
      expect.stringMatching(/^Insert q/),
      expect.stringMatching(/^Insert e/),
    ]);
  });

  test.each([
    ['', 'Zoe'],
    ['end', 'head'],
    ['end', '“end”'],
    ['ｚ', '𠀀'],
    ['<b> 34567890', '<b> 34567891'],
  ])('inserts “%s” before “%s”, in the engine’s order', (...keys) => {
    const inserts = keys.map((key) => ({ do: 'insert', key, height: LEVELS }) as const);
    const actions: ListAction[] = [build, ...inserts.toReversed(), SEARCH];
    checkRewind(skipList, history(actions));
    const { nodes, memory } = resultOfRun(skipList, actions).state;
    const names = nodes.map(({ key }) => key);
    expect(names.map(keyOfName).filter((key) => !KEYS.includes(key))).toEqual(keys);
    expect(names.toSorted(compareNames)).toEqual(names);
    expect(new Set(['head', ...names, 'end']).size).toBe(names.length + 2);
    for (const node of nodes) {
      const { offset, size } = spansOf(node, memory, node.offsetBytes).at(-1)!;
      expect(offset + size).toBe(node.sizeBytes);
    }
  });

  test.each([
    ['links', linksFollowed, [8, 4, 3]],
    ['comparisons', comparisons, [8, 5, 6]],
  ])('the derivation’s key ranks the lists by %s as the average key does', (_, count, expected) => {
    const lists = [1, 2, LEVELS].map(searchWith);
    const costOf = (...actions: ListAction[]) => count(resultOfRun(skipList, actions).state);
    const ranks = (costs: number[]) =>
      costs.map((cost) => costs.filter((one) => one < cost).length);
    const totals = lists.map(({ given }) =>
      KEYS.reduce((sum, key) => sum + costOf(...given, { do: 'search', key }), 0),
    );
    expect(lists.map(({ given, play }) => costOf(...given, play))).toEqual(expected);
    expect(ranks(totals)).toEqual(ranks(expected));
  });

  test('the cost stated for a linked list is that of a real list without shortcuts', () => {
    for (const key of 'abmpxz') {
      const search = { do: 'search', key } as const;
      const flat = resultOfRun(skipList, [{ do: 'build', heights: KEYS.map(() => 1) }, search]);
      expect(listComparisons(resultOfRun(skipList, [build, search]).state)).toBe(
        comparisons(flat.state),
      );
    }
  });

  test('a search in a large list ends next to its key, far sooner than in a linked list', () => {
    for (const keys of LARGE_SIZES) {
      const { levels, target, walked } = searchLarge(keys);
      expect(levels.at(-1)).toMatchObject({ nodes: keys, to: target - 1 });
      expect(walked).toBe(target);
      checkRewind(
        skipList,
        history([build, { do: 'search-large', keys }, { do: 'search', key: 'a' }]),
      );
    }
  });

  test('rewinds inserts, a duplicate key, and different coin flips', () => {
    const insert = { do: 'insert', key: 'm', height: 3 } as const;
    checkRewind(skipList, history([build, insert, insert, { do: 'search', key: 'z' }]));
    for (let seed = 1; seed < 9; seed++)
      checkRewind(
        skipList,
        history([
          { do: 'build', heights: flipCoins(seed) },
          { do: 'search', key: 'n' },
        ]),
      );
  });

  test('every key is found, and no absent key, for any coin flips', () => {
    for (const heights of [HEIGHTS, flipCoins(3), KEYS.map(() => 1), KEYS.map(() => LEVELS)]) {
      for (const key of 'abcdefghijklmnopqrstuvwxyz') {
        const { state } = resultOfRun(skipList, [
          { do: 'build', heights },
          { do: 'search', key },
        ]);
        expect(state.found, key).toBe(KEYS.includes(key));
      }
    }
  });

  test('the structure degenerates to a list if all heights are 1 or all are the maximum', () => {
    const nth = KEYS.indexOf('p') + 1;
    expect(COMPARED.lowest).toBe(nth);
    expect(COMPARED.highest).toBe(nth + LEVELS - 1);
    expect(COMPARED.coins).toBeLessThan(COMPARED.lowest);
  });

  test('the links that are drawn are the words in memory', () => {
    for (const actions of [
      WITH_COINS,
      allOf(LEVELS),
      [build, { do: 'insert', key: 'm', height: 2 } as const],
    ]) {
      const { state } = resultOfRun(skipList, actions);
      const addressOf = new Map(
        state.nodes.map(({ key, height, offsetBytes }) => [key, offsetBytes / 4 + height]),
      );
      const drawn = linksOf(towersOf(state), LEVELS);
      for (const node of state.nodes) {
        const spans = spansOf(node, state.memory, node.offsetBytes);
        for (let level = 0; level < node.height; level++) {
          const link = drawn.find((one) => one.level === level && one.from === node.key);
          const { value } = spans.find(({ name }) => name === `link ${level}`) ?? {};
          expect(value, `${node.key} ${level}`).toBe(addressOf.get(link?.to ?? '') ?? 0);
        }
        expect(spans.reduce((sum, { size }) => sum + size, 0)).toBe(node.sizeBytes);
        expect(spans.find(({ name }) => name === 'key length')?.value).toBe(1);
      }
    }
  });

  test('an insert links from level 0 up and touches no level above its height', () => {
    const { entries, state } = resultOfRun(skipList, [
      build,
      { do: 'insert', key: 'm', height: 3 },
    ]);
    const linked = entries.flatMap(({ event }) => (event.type === 'list.link' ? [event] : []));
    expect(linked.map(({ level, from, to }) => [level, from, to])).toEqual([
      [0, 'l', 'n'],
      [1, 'h', 'n'],
      [2, 'h', 'r'],
    ]);
    expect(state.nodes.map(({ key }) => key).join('')).toBe('bdfhjlmnprtvx');
    expect(comparisons(state)).toBe(7);
  });

  test('invalid links are refused', () => {
    const bad = [
      { do: 'build', heights: [1] },
      { do: 'build', heights: KEYS.map(() => 9) },
      { do: 'search', key: 'longer than the field' },
      { do: 'insert', key: 'm', height: 0 },
      { do: 'insert', key: 'm', height: 2.5 },
      { do: 'search-large', keys: 1e7 },
      { do: 'x' },
    ];
    for (const action of bad) expect(skipList.parse(action)).toBeUndefined();
  });
});

describe('the exercise "insert by hand"', () => {
  test('the new node is linked on as many levels as its height', () => {
    expect(realAnswers().filter(({ from }) => from !== 'none')).toHaveLength(NEW_NODE.height);
  });
});

describe('the figure of two threads', () => {
  const begin = (swap: 'compare' | 'store'): ThreadsAction => ({ do: 'begin', swap });

  test('rewinds the broken variant', () =>
    checkRewind(threads, { ...scriptOf(threads), actions: BROKEN }));

  test('the suggested presses lead to a failed swap', () => {
    const actions = [begin('compare')];
    const stateNow = () => resultOfRun(threads, actions).state;
    while (!stateNow().failed && !stateNow().lost) {
      const available = threads.buttons(stateNow()).filter((one) => !one.unavailable);
      actions.push((available.find((one) => one.isSuggested) ?? available[0]!).action);
    }
    expect(stateNow().failed).toBe('A');
  });

  test('no interleaving loses a key, but many do in the broken variant', {
    tags: 'extended',
  }, () => {
    const outcomes = { compare: 0, store: 0 };
    for (const swap of ['compare', 'store'] as const) {
      for (let order = 0; order < 1 << 8; order++) {
        const chosen = Array.from({ length: 24 }, (_, i): ThreadsAction => {
          return { do: 'step', thread: THREADS[(order >> (i % 8)) & 1] ?? 'A' };
        });
        const rest = THREADS.flatMap((thread) =>
          Array.from({ length: 20 }, (): ThreadsAction => ({ do: 'step', thread })),
        );
        const { state } = resultOfRun(threads, [begin(swap), ...chosen, ...rest]);
        expect(state.lost).toBeDefined();
        if (state.lost?.length) outcomes[swap]++;
      }
    }
    expect(outcomes.compare).toBe(0);
    expect(outcomes.store).toBeGreaterThan(25);
    expect(outcomes.store).toBeLessThan(256);
  });
});

test('the codes in the prose match their descriptions', () => {
  const bandit = CODES.find(({ key }) => key === 'bandit');
  expect(PROBE.offset).toBe(bandit?.offset);
  expect(Number.parseInt(bandit?.code ?? '', 16)).toBeLessThan(Number.parseInt(PROBE.code, 16));
});
