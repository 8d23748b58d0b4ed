// Tests the motion of the skip list figure, and the searches that pointing shows.

import { describe, expect, test } from 'vitest';
import { searchAt } from '../../../../src/chapters/tree/skip-list/pointing.ts';
import type { ListState } from '../../../../src/chapters/tree/skip-list/projection.ts';
import { EMPTY, INSERT, skipList } from '../../../../src/chapters/tree/skip-list/scenario.ts';
import { sceneOf } from '../../../../src/chapters/tree/skip-list/scene.ts';
import {
  keyOfName,
  LEVELS,
  type ListAction,
} from '../../../../src/chapters/tree/skip-list/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { Player, type PlayerOf } from '../../../../src/kit/play/player.svelte.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { useFrames, watch } from '../../kit/play/played.ts';

useFrames();

const insert = (key: string, height: number): ListAction => ({ do: 'insert', key, height });
const shownBy = ({ state, step, between }: PlayerOf<typeof skipList>) =>
  sceneOf(state, LEVELS, step, between);

function after(...actions: ListAction[]) {
  const player = new Player(skipList);
  for (const action of actions) {
    player.act(action);
    watch(player);
  }
  return { player, steps: player.stepsOf(player.run.spans.length - 1) };
}

describe('the first press', () => {
  test('takes about 12 seconds, under one phrase for each phase', () => {
    const player = new Player(skipList);
    player.act(INSERT);
    const { ms, captions } = watch(player);
    expect(ms).toBeGreaterThan(11_000);
    expect(ms).toBeLessThan(13_500);
    expect(captions).toMatchInlineSnapshot(`
      [
        "Move right until too far, then down",
        "A plain list cannot skip keys",
        "Each heads adds a level",
        "One link per level swings to u",
        "The key u is inserted by changing 3 existing links. Its search took 4 comparisons, and a plain list needs 11.",
      ]
    `);
  });

  test('shows a saving, and then all flips before the first link', () => {
    const { player, steps } = after(INSERT);
    const phases = steps
      .filter(({ isDetail }) => !isDetail)
      .map((step) => {
        player.showStep(step);
        const { count, plain, coins, drawing } = shownBy(player);
        const landed = coins.filter(({ tossed }) => tossed === 1).length;
        const links = drawing.strokes.filter(({ status }) => status === 'fresh').length;
        return [step.name, count, plain, landed, links];
      });
    expect(phases).toEqual([
      ['Search', 4, undefined, 0, 0],
      ['Plain list', 4, 11, 0, 0],
      ['Coins', 4, 11, 3, 0],
      ['Link', 4, 11, 3, 6],
      ['Result', 4, 11, 3, 6],
    ]);
  });
});

test.each<[string, ListAction[]]>([
  ['the first insert', [INSERT]],
  ['a long first key', [INSERT, insert('Maximiliane', LEVELS)]],
  ['a last key', [insert('zebra', 1)]],
  ['a duplicate', [insert('p', 2)]],
  ['an empty list', [EMPTY, insert('', 2)]],
  ['a search', [INSERT, { do: 'search', key: 'p' }]],
])('the motion of each step ends on its picture at rest: %s', (_, actions) => {
  const { player, steps } = after(...actions);
  const rounded = () =>
    JSON.stringify(shownBy(player), (_, value) =>
      typeof value === 'number' ? value.toFixed(4) : value,
    );
  const moving = steps.filter(({ isContinuous }) => isContinuous);
  expect(moving).not.toEqual([]);
  for (const step of moving) {
    player.showStep(step);
    const atRest = rounded();
    player.restInside(step, 1);
    expect(rounded(), step.name).toBe(atRest);
    player.restInside(step, 0.5);
    expect(rounded(), step.name).not.toMatch(/NaN|Infinity/);
  }
});

test.each<[string, ListAction[]]>([
  ['the opening list', [skipList.script[0]!]],
  ['an empty list', [EMPTY]],
  [
    'the reader’s keys',
    [
      EMPTY,
      ...['Zoe', 'end', 'x y', 'b', 'c', '語'].map((key, nth) => insert(key, 1 + (nth % LEVELS))),
    ],
  ],
])('pointing at each key and gap shows the search that Find makes there: %s', (_, actions) => {
  const { state } = resultOfRun(skipList, actions);
  const resultOf = ({ target, steps, found }: ListState) => ({ target, steps, found });
  for (let place = 0; place <= 2 * state.nodes.length; place++) {
    const shown = searchAt(state, place);
    const search = { do: 'search', key: keyOfName(shown.target!) } as const;
    expect(resultOf(shown)).toEqual(resultOf(resultOfRun(skipList, [...actions, search]).state));
    expect(shown.found).toBe(place % 2 === 1);
    expect(shown.steps.at(-1)!.to).toBe(state.nodes[place >> 1]?.key ?? 'end');
  }
});

test('a capitalized name is explained, because it sorts first', () => {
  const { player } = after(insert('Zoë', 1));
  expect(captionText(player.caption)).toContain('Capitals sort first');
});

test('the states around a moving step are not computed again for each frame', () => {
  const { player, steps } = after(INSERT);
  player.restInside(steps[0]!, 0.2);
  const first = player.between!;
  player.restInside(steps[0]!, 0.4);
  expect(player.between!.before).toBe(first.before);
  expect(player.between!.after).toBe(first.after);
});
