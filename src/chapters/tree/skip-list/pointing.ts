// The places at which the reader can point. Even places are the gaps, and odd places are the keys.

import { SharedSkipList } from '../../../kit/engine.ts';
import { type ListState, NO_LIST } from './projection.ts';
import { compareNames, comparisonsOf, keyOfName, LETTERS, nameOfKey } from './world.ts';

/** Returns the search for a place's key, which the engine runs on a copy of the list's memory. */
export function searchAt({ nodes, memory }: ListState, place: number): ListState {
  const [before, after] = [nodes[(place >> 1) - 1]?.key, nodes[place >> 1]?.key];
  const fits = (name: string) =>
    (!before || compareNames(before, name) < 0) && (!after || compareNames(name, after) < 0);
  const absent = [...LETTERS, nameOfKey(`${keyOfName(before ?? '')}0`)].find(fits);
  const target = (place % 2 === 0 && absent) || after!;
  const steps = comparisonsOf(SharedSkipList.attach(memory.slice().buffer, 1), keyOfName(target));
  return { ...NO_LIST, nodes, memory, target, steps, found: target === after };
}
