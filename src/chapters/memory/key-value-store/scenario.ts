// The scenario of the hash table figure: an in-memory key-value store that the reader calls.

import type { Recorded } from '../../../kit/engine.ts';
import { matching } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { hashCount } from '../../../kit/worlds/projections/hash.ts';
import { EMPTY, type HashFigureState, project } from './projection.ts';
import { events, narrate } from './story.ts';
import { BUCKETS, callText, type HashAction, type HashFigureEvent, HashWorld } from './world.ts';

/** The maximum number of keys that fit in the figure. */
export const KEYS_MAX = 16;
export const KEY_CHARACTERS_MAX = 12;
export const VALUE_CHARACTERS_MAX = 8;
/** The keys that the buttons offer in turn. `zoe` is never in the table. */
const LOOKUPS = ['cy', 'eve', 'zoe', 'ann', 'bob', 'dee'];
const NEW_KEYS = 'gus hal ida jon kim lou max ned pam ray sam tim uma val wes ann'.split(' ');

const isKey = matching(new RegExp(`^.{0,${KEY_CHARACTERS_MAX}}$`, 's'));
const isValue = matching(new RegExp(`^.{0,${VALUE_CHARACTERS_MAX}}$`, 's'));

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
    put: { label: callText, fields: { key: isKey, value: isValue } },
    get: { label: callText, fields: { key: isKey } },
    delete: { label: callText, fields: { key: isKey } },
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
    `The table holds ${hashCount(table)} keys. Get cy to see how it finds one without searching the rest. To put your own key, use the Console tab.`,
  narrate,
  events,
  buttons,
});

/** Returns the reason that no key can be put, if there is one. */
export function whyFull({ table, isLost }: HashFigureState): string | undefined {
  return !isLost && hashCount(table) >= KEYS_MAX ? 'The figure can’t hold more keys.' : undefined;
}

function buttons(state: HashFigureState): ActionButton<HashAction>[] {
  const present = state.isLost ? [] : state.table.buckets.flat().map(({ key }) => key);
  const index = NEW_KEYS.findIndex((key) => !present.includes(key));
  const put = { do: 'put', key: NEW_KEYS[index] ?? 'gus', value: String(70 + index) } as const;
  const key = LOOKUPS[(LOOKUPS.indexOf(state.lastGet ?? '') + 1) % LOOKUPS.length] as string;
  return [
    { action: { do: 'get', key }, label: `Get ${key}` },
    { action: put, label: 'Put a new key', unavailable: whyFull(state) },
    { action: { do: 'cut' }, kind: 'fault' },
  ];
}

function lastCallBeforeRestart(entries: readonly Recorded<HashFigureEvent>[]): number {
  const restart = entries.findIndex(({ event }) => event.type === 'page.reload');
  return entries.slice(0, restart).findLastIndex(({ event }) => event.type === 'client.call') + 1;
}
