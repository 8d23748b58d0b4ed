// The scenario of the hash table figure: an in-memory key-value store that the reader calls from a
// console.
//
//     client ──call──> HashTable ──events──> buckets, chains, results
//
// The table starts with only four buckets and has a maximum load factor of 1, so it grows after
// four keys. A simulated restart of the program discards all of its contents.

import { type EngineEvent, HashTable, type Recorded, text, utf8 } from '../../../kit/engine.ts';
import { actionParser, CUT, matching } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Context, Cut, Mark, Scenario } from '../../../kit/play/scenario.ts';
import {
  emptyHash,
  type HashState,
  hashCount,
  isHashEvent,
  projectHash,
} from '../../../kit/worlds/projections/hash.ts';
import { caption, narrate } from './caption.ts';

export const BUCKETS = 4;
/** The maximum number of keys that fit in the figure. */
export const KEYS_MAX = 16;
export const KEY_CHARACTERS_MAX = 12;
export const VALUE_CHARACTERS_MAX = 8;
/** The number of recent calls that the console shows. */
const CALLS_MAX = 5;
/** The keys that the buttons offer in turn. `zoe` is never in the table. */
const LOOKUPS = ['cy', 'eve', 'zoe', 'ann', 'bob', 'dee'];
const NEW_KEYS = 'gus hal ida jon kim lou max ned pam ray sam tim uma val wes ann'.split(' ');

const isKey = matching(new RegExp(`^.{0,${KEY_CHARACTERS_MAX}}$`, 's'));
const isValue = matching(new RegExp(`^.{0,${VALUE_CHARACTERS_MAX}}$`, 's'));

export type HashAction =
  | { readonly do: 'put'; readonly key: string; readonly value: string }
  | { readonly do: 'get' | 'delete'; readonly key: string }
  | { readonly do: 'list' }
  /** Simulates a restart of the program. */
  | Cut;

export type HashFigureEvent =
  | EngineEvent
  /** The client made a call. */
  | { readonly type: 'client.call'; readonly call: string }
  /** The result of listing all keys, in the table's iteration order. */
  | { readonly type: 'client.list'; readonly keys: readonly string[] }
  | { readonly type: 'page.reload' };

/** A call and, once it has completed, its result. */
export interface Call {
  readonly id: number;
  readonly call: string;
  readonly answer: string | undefined;
}

export interface HashFigureState {
  readonly table: HashState;
  /** Recent calls, oldest first. */
  readonly calls: readonly Call[];
  /** True right after a restart, when `table` holds the contents that were lost. */
  readonly gone: boolean;
  /** The index in `LOOKUPS` of the key that the Get button offers. */
  readonly lookup: number;
}

/** A simulated page, whose table is lost on reload. */
export class PageWorld {
  readonly #trace: Context<HashFigureEvent>['trace'];
  #table: HashTable;

  constructor(trace: Context<HashFigureEvent>['trace']) {
    this.#trace = trace;
    this.#table = new HashTable({ buckets: BUCKETS, trace });
  }

  reload(): void {
    this.#trace({ type: 'page.reload' });
    this.#table = new HashTable({ buckets: BUCKETS, trace: this.#trace });
  }

  apply(action: HashAction): void {
    this.#trace({ type: 'client.call', call: callText(action) });
    if (action.do === 'put') this.#table.put(utf8(action.key), utf8(action.value));
    if (action.do === 'get') this.#table.get(utf8(action.key));
    if (action.do === 'delete') this.#table.delete(utf8(action.key));
    if (action.do === 'list') this.#list();
  }

  #list(): void {
    const keys = Array.from(this.#table.entries(), ({ key }) => text(key));
    this.#trace({ type: 'client.list', keys });
  }
}

const NOTHING: HashFigureState = { table: emptyHash(BUCKETS), calls: [], gone: false, lookup: 0 };

export const hashTable: Scenario<PageWorld, HashAction, HashFigureState, HashFigureEvent> = {
  id: 'hash-table',
  version: 1,
  seed: 1,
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

  create: ({ trace }) => new PageWorld(trace),
  apply: (world, action) => world.apply(action),
  cutPower: (world) => world.reload(),

  initial: NOTHING,
  project,
  opening: [`The table starts empty, with ${BUCKETS} buckets.`],
  narrate,
  caption,
  mark,
  label: (action) => (action.do === 'cut' ? 'Restart the program' : callText(action)),
  buttons,
  parse: actionParser<HashAction>({
    put: { key: isKey, value: isValue },
    get: { key: isKey },
    delete: { key: isKey },
    list: {},
    cut: CUT,
  }),
  poster: lastCallBeforeRestart,
  prompt: ({ table }) => [
    `The table holds ${hashCount(table)} keys. Press “Get cy” to see how it finds one of them without searching the rest.`,
  ],
};

/** Formats an action as a JavaScript call. */
function callText(action: HashAction): string {
  switch (action.do) {
    case 'put':
      return `put(${JSON.stringify(action.key)}, ${JSON.stringify(action.value)})`;
    case 'list':
      return 'list()';
    case 'cut':
      return 'location.reload()';
    default:
      return `${action.do}(${JSON.stringify(action.key)})`;
  }
}

function project(state: HashFigureState, entry: Recorded<HashFigureEvent>): HashFigureState {
  const { event, index } = entry;
  if (event.type === 'client.call') return called(state, event.call, index);
  if (event.type === 'client.list') return answered(state, `[${event.keys.join(', ')}]`);
  if (event.type === 'page.reload') return { ...state, calls: [], gone: true };
  if (!isHashEvent(event)) return state;
  const next = { ...state, table: projectHash(state.table, event) };
  if (event.type === 'hash.put') return answered(next, event.isNew ? 'new' : 'replaced');
  if (event.type === 'hash.get') {
    const lookup = (LOOKUPS.indexOf(text(event.key)) + 1) % LOOKUPS.length;
    return answered(
      { ...next, lookup },
      event.value ? JSON.stringify(text(event.value)) : 'undefined',
    );
  }
  if (event.type === 'hash.delete') return answered(next, String(event.found));
  return next;
}

function called(state: HashFigureState, call: string, id: number): HashFigureState {
  const calls = [...state.calls, { id, call, answer: undefined }].slice(-CALLS_MAX);
  const table = state.gone
    ? emptyHash(BUCKETS)
    : { ...state.table, look: undefined, at: undefined };
  return { ...state, table, calls, gone: false };
}

function answered(state: HashFigureState, answer: string): HashFigureState {
  const last = state.calls.at(-1);
  if (last === undefined) return state;
  return { ...state, calls: [...state.calls.slice(0, -1), { ...last, answer }] };
}

function mark({ event }: Recorded<HashFigureEvent>): Mark | undefined {
  if (event.type === 'hash.put') return { kind: 'write', label: `${text(event.key)} is put` };
  if (event.type === 'hash.delete')
    return { kind: 'write', label: `${text(event.key)} is deleted` };
  if (event.type === 'hash.grow') return { kind: 'fork', label: 'the table grows' };
  if (event.type === 'page.reload') return { kind: 'crash', label: 'the program restarts' };
  return undefined;
}

/** Returns the reason that no key can be put, if there is one. */
export function whyFull({ table, gone }: HashFigureState): string | undefined {
  return !gone && hashCount(table) >= KEYS_MAX ? 'The figure can’t hold more keys.' : undefined;
}

function buttons(state: HashFigureState): ActionButton<HashAction>[] {
  const present = state.gone ? [] : state.table.buckets.flat().map(({ key }) => key);
  const index = NEW_KEYS.findIndex((key) => !present.includes(key));
  const put = { do: 'put', key: NEW_KEYS[index] ?? 'gus', value: String(70 + index) } as const;
  const key = LOOKUPS[state.lookup] ?? '';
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
