// The scenario of the hash table figure: an in-memory key-value store that the reader calls.

import type { Recorded } from '../../../kit/engine.ts';
import { matching } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { hashCount } from '../../../systems/store/projections/hash.ts';
import { EMPTY, type HashFigureState, project } from './projection.ts';
import { events, narrate } from './story.ts';
import { BUCKETS, callText, type HashAction, type HashFigureEvent, HashWorld } from './world.ts';

/** The maximum number of keys that fit in the figure. */
export const KEYS_MAX = 16;
export const CHARACTERS_MAX = 12;
/** The keys that the suggested button gets, and then those that it puts. */
const LOOKUPS = ['cy', 'eve'];
const NEW_KEYS = 'gus hal ida jon kim lou max ned pam ray sam tim uma val wes ann'.split(' ');

const isText = matching(new RegExp(`^.{0,${CHARACTERS_MAX}}$`, 'su'));

export const hashTable = defineScenario<HashWorld, HashAction, HashFigureState, HashFigureEvent>({
  id: 'hash-table',
  script: [
    { do: 'put', key: 'ann', value: '10' },
    { do: 'put', key: 'bob', value: '20' },
    { do: 'put', key: 'cy', value: '30' },
    { do: 'put', key: 'dee', value: '40' },
    { do: 'put', key: 'eve', value: '50' },
    { do: 'put', key: 'flo', value: '60' },
    { do: 'put', key: 'ann', value: '5' },
    { do: 'delete', key: 'flo' },
    { do: 'get', key: 'cy' },
    { do: 'cut' },
    { do: 'get', key: 'eve' },
  ],
  actions: {
    put: { label: callText, fields: { key: isText, value: isText } },
    get: { label: callText, fields: { key: isText } },
    delete: { label: callText, fields: { key: isText } },
    list: 'list()',
    cut: 'Restart the program',
  },

  create: ({ trace }) => new HashWorld(trace),
  cutPower: (world) => world.restart(),

  initial: EMPTY,
  project,

  opening: `The table starts empty, with ${BUCKETS} buckets.`,
  poster: lastCallBeforeRestart,
  atOnce: () => true, // the opening only announces a get, which a press need not narrate
  prompt: ({ table }) =>
    `The table holds ${hashCount(table)} keys. Get cy to see how it finds one without searching the rest, or put your own, such as crab=red.`,
  narrate,
  events,
  buttons,
});

const entriesOf = ({ table, isLost }: HashFigureState) => (isLost ? [] : table.buckets.flat());

/** Reports whether the figure has room for a put of this key. */
export function hasRoomFor(state: HashFigureState, key: string): boolean {
  return entriesOf(state).filter((entry) => entry.key !== key).length < KEYS_MAX;
}

/** Returns a value that no entry has, so that a put visibly replaces the old one. */
export function nextValue(state: HashFigureState): string {
  const values = new Set(entriesOf(state).map(({ value }) => value));
  let value = 60;
  while (values.has(String(value))) value += 10;
  return String(value);
}

function buttons(state: HashFigureState): ActionButton<HashAction>[] {
  const present = entriesOf(state).map(({ key }) => key);
  const key = NEW_KEYS.find((one) => !present.includes(one) && hasRoomFor(state, one));
  const lookup = LOOKUPS[LOOKUPS.indexOf(state.lastGet ?? '') + 1];
  return [
    lookup === undefined && key !== undefined
      ? { action: { do: 'put', key, value: nextValue(state) }, label: `Put ${key}` }
      : { action: { do: 'get', key: lookup ?? 'zoe' }, label: `Get ${lookup ?? 'zoe'}` },
    { action: { do: 'cut' }, kind: 'fault' },
  ];
}

function lastCallBeforeRestart(entries: readonly Recorded<HashFigureEvent>[]): number {
  const restart = entries.findIndex(({ event }) => event.type === 'page.reload');
  return entries.slice(0, restart).findLastIndex(({ event }) => event.type === 'client.call') + 1;
}
