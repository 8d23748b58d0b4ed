// The numbers in the prose of the page: each story is run in every order that its steps can have, at
// every level, when the page is built.

import type { Isolation } from '../../../../engine/index.ts';
import { madeBy } from '../../../exercise/history.ts';
import { isolation, LEVELS } from './scenario.ts';
import { serialOrder } from './schedule.ts';
import { STORIES, STORY_NAMES, type StoryName } from './stories.ts';

export interface BrokenOrders {
  readonly story: StoryName;
  readonly orders: number;
  /** In how many of them the rule is broken. */
  readonly broken: Readonly<Record<Isolation, number>>;
}

export function allBroken(): BrokenOrders[] {
  return STORY_NAMES.map((story) => {
    const orders = ordersOf([...serialOrder(STORIES[story])]);
    const broken = LEVELS.map(
      (level) => [level, orders.filter((order) => isBroken(story, level, order)).length] as const,
    );
    return {
      story,
      orders: orders.length,
      broken: Object.fromEntries(broken) as Record<Isolation, number>,
    };
  });
}

function isBroken(story: StoryName, level: Isolation, order: string): boolean {
  const { state } = madeBy(isolation, [{ do: 'run', story, isolation: level, order }]);
  return state.finding?.holds === false;
}

/** All arrangements of the letters, each once. */
function ordersOf(letters: readonly string[]): string[] {
  if (letters.length === 0) return [''];
  return [...new Set(letters)].flatMap((first) => {
    const rest = letters.toSpliced(letters.indexOf(first), 1);
    return ordersOf(rest).map((order) => first + order);
  });
}
