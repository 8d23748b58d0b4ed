// The trial of the lookup order. It compares the result of every get with the store's model.

import { type Random, StoreModel, utf8 } from '../../../kit/engine.ts';
import type { Run } from '../../../kit/play/history.ts';
import type { Failure, Trial } from '../../../kit/play/trial.ts';
import { OPEN } from '../../../systems/store/reads/members.ts';
import {
  NOTHING_READ,
  projectReads,
  type ReadState,
} from '../../../systems/store/reads/projection.ts';
import {
  COUNTER,
  EXISTING_ORDERS,
  type Layer,
  layersOf,
  ORDERS,
  orderKey,
  orderValue,
  type ReadAction,
  type ReadEvent,
  type ReadWorld,
  valueText,
} from '../../../systems/store/reads/world.ts';
import { layoutLevels } from './layout.ts';
import { get, KEYS, readPath } from './scenario.ts';

/** An order that is in the frozen memtable, and has an older version in level 2. */
const FROZEN_ORDER = 32;
const LIKELY: readonly (readonly ReadAction[])[] = [
  [OPEN, get(KEYS.rewritten)],
  [OPEN, get(orderKey(FROZEN_ORDER))],
  [OPEN, ...Object.values(KEYS).map(get)],
  [
    { do: 'open', cacheBlocks: 8, bitsPerKey: 10, rewritten: FROZEN_ORDER },
    get(orderKey(FROZEN_ORDER)),
  ],
  [
    { do: 'open', cacheBlocks: 8, bitsPerKey: 10, rewritten: 60, isFlushed: true },
    get(KEYS.rewritten),
  ],
  [OPEN, ...EXISTING_ORDERS.map(orderKey).map(get)],
];

export const trial: Trial<ReadWorld, ReadAction, ReadState, ReadEvent> = {
  scenario: readPath,
  editable: { path: 'engine/lsm/runs.ts', symbol: 'RunSet.walk' },
  experiments: [
    { label: 'Search the oldest first', mutant: 'a lookup searches the oldest tables first' },
    { label: 'Skip the frozen memtable', mutant: 'a lookup skips the frozen memtable' },
  ],
  checks: 'every get returns the newest value of its key',
  candidate: (attempt, random) => ({
    seed: readPath.seed,
    actions: LIKELY[attempt] ?? randomGets(random),
  }),
  check,
};

function randomGets(random: Random): ReadAction[] {
  const rewritten = random.pick(EXISTING_ORDERS);
  const numbers = [rewritten, ...Array.from({ length: 20 }, () => random.below(ORDERS))];
  return [
    {
      do: 'open',
      cacheBlocks: random.below(9),
      bitsPerKey: random.between(1, 10),
      rewritten,
      isFlushed: random.chance(1, 3),
    },
    ...numbers.map(orderKey).map(get),
    get(COUNTER),
  ];
}

function check({ entries, history }: Run<ReadAction, ReadEvent>): Failure | undefined {
  const openings = history.actions.filter((action) => action.do === 'open');
  let layers: readonly Layer[] = [];
  let model = new StoreModel();
  for (const { event, index } of entries) {
    if (event.type === 'client.open') {
      layers = layersOf(openings.shift());
      model = modelOf(layers);
    }
    if (event.type === 'client.deleted') model.apply({ do: 'delete', key: utf8(event.key) });
    if (event.type !== 'client.read') continue;
    const { key, value } = event;
    const bytes = model.get(utf8(key), 0);
    const expected = bytes ? valueText(key, bytes) : null;
    if (value === expected) continue;
    const state = entries.slice(0, index).reduce(projectReads, NOTHING_READ);
    const sentence = `The get of ${key} returns ${quoted(value)}, but it should return ${quoted(expected)}.`;
    const start = entries.slice(0, index).findLastIndex((one) => one.event.type === 'client.get');
    const request = `The client gets ${key}, and expects ${quoted(expected)}.`;
    return {
      context: [{ cursor: start + 1, sentence: request, focus: ['memory'] }],
      broken: { cursor: index, ...describeLookup(state, layers, key) },
      harm: { cursor: index + 1, sentence, focus: ['result'] },
    };
  }
  return undefined;
}

function modelOf(layers: readonly Layer[]): StoreModel {
  const model = new StoreModel();
  for (const { numbers, dish, counter } of layers) {
    for (const number of numbers)
      model.apply({
        do: 'put',
        key: utf8(orderKey(number)),
        value: utf8(orderValue(number, dish)),
      });
    const [key, value] = [utf8(COUNTER), Uint8Array.of(counter?.amount ?? 0, 0)];
    if (counter?.do === 'put') model.apply({ do: 'put', key, value });
    if (counter?.do === 'add') model.apply({ do: 'merge', key, operator: 'add', operand: value });
  }
  return model;
}

/** Compares the source that gave a wrong result with the one that has the newest version. */
function describeLookup(state: ReadState, layers: readonly Layer[], key: string) {
  const place = state.reading?.asked.findLast(({ ends }) => ends)?.place;
  const row = layoutLevels(state).find(({ places }) => places.includes(place ?? ''));
  const newest = layers.findLast(({ numbers }) => numbers.map(orderKey).includes(key));
  if (state.deleted.includes(key))
    return { sentence: `The lookup misses the tombstone of ${key}.`, focus: ['memory'] };
  if (newest === undefined)
    return {
      sentence: `The lookup does not combine the entries of ${key} correctly.`,
      focus: ['disk'],
    };
  if (row === undefined || place === undefined)
    return { sentence: `The lookup ends without finding ${key}, which is in ${newest.source}.` };
  const source = row.isMemory ? `the ${row.name}` : row.name;
  return {
    sentence: `The lookup takes ${key} from ${source}, although ${newest.source} has a newer version.`,
    focus: [place],
  };
}

function quoted(value: string | null): string {
  return value === null ? 'nothing' : `“${value.slice(0, 20)}”`;
}
