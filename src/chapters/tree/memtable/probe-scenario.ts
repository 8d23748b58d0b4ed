// The scenario and check for the "Predict the lookup order" exercise. The reader's answers are
// compared with the engine's trace of each get.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { resultOfRun } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import type { Probe } from './projection.ts';
import { FLUSH, memtable, put } from './scenario.ts';
import type { MemtableAction } from './world.ts';

/** Builds three tables, a frozen memtable with a range delete, and an active memtable. */
const SETUP: readonly MemtableAction[] = [
  ...['crab', 'eel', 'lobster', 'ray', 'shrimp'].map(put),
  FLUSH,
  { do: 'delete', key: 'ray' },
  put('squid'),
  put('tuna'),
  FLUSH,
  put('eel'),
  put('krill'),
  FLUSH,
  put('crab'),
  put('tuna'),
  { do: 'delete-range', start: 'krill', end: 'ray' },
  put('squid'),
  put('crab'),
];

/** The keys that the exercise looks up. */
export const SOUGHT: readonly string[] = ['eel', 'lobster', 'shrimp', 'ray'];

export const probeOrder: typeof memtable = {
  ...memtable,
  id: 'probe-order',
  script: SETUP,
  opening: 'A store is about to be filled.',
  buttons: () => [],
  poster: (entries) => entries.length,
  prompt: 'When you check your answer, the figure plays one of the lookups.',
};

/** The reader's probe order for each key. */
export type Orders = Readonly<Record<string, readonly string[]>>;

/** Returns the actions that look up `key` after the setup. */
export const actionsToGet = (key: string): MemtableAction[] => [...SETUP, { do: 'get', key }];

/** Lists all memtables and tables, sorted by name so that the order gives no hint. */
export function allPlaces(): string[] {
  const { memtable: active, frozen, tables } = resultOfRun(probeOrder, SETUP).state;
  const memtables = [active, ...(frozen ? [frozen] : [])].map(({ number }) => `memtable ${number}`);
  return [...memtables, ...tables.map(({ number }) => `table ${number}`)].sort();
}

/** Returns the memtables and tables that the engine checks for `key`, in order. */
export function askedFor(key: string): readonly Probe[] {
  return resultOfRun(probeOrder, actionsToGet(key)).state.lookup?.asked ?? [];
}

/** Returns the first key whose probe order differs from the engine's, if any. */
export function firstMistake(orders: Orders): string | undefined {
  return SOUGHT.find((key) => {
    const places = askedFor(key).map(({ place }) => place);
    const named = orders[key] ?? [];
    return named.length !== places.length || places.some((place, at) => place !== named[at]);
  });
}

export function checkOrders(orders: Orders): Verdict {
  const missing = SOUGHT.find((key) => (orders[key] ?? []).length === 0);
  if (missing !== undefined)
    return undecided(sentence`Select at least one source for ${code(missing)}.`);
  const key = firstMistake(orders);
  if (key !== undefined) return incorrect(mistakeOf(key, orders[key] ?? []));
  const counts = SOUGHT.map((sought) => `${askedFor(sought).length} for ${sought}`);
  return correct(`The engine checks the same sources: ${counts.join(', ')}.`);
}

/** Describes the first wrong step without revealing the correct one. */
function mistakeOf(key: string, named: readonly string[]): Caption {
  const asked = askedFor(key);
  const at = asked.findIndex(({ place }, index) => place !== named[index]);
  if (at < 0)
    return sentence`For ${code(key)}, the lookup ends at ${asked.at(-1)?.place ?? ''}, which determines the result.`;
  const wrong = named[at];
  return wrong === undefined
    ? sentence`For ${code(key)}, the lookup continues, because it has no result after ${plural(at, 'source')}.`
    : sentence`For ${code(key)}, the lookup does not ${at === 0 ? 'start at' : 'continue to'} ${wrong}. The figure shows the lookup.`;
}
