// The world of the hash table figure: a program that keeps a key-value store in memory.
//
//     client ──call──> HashTable ──events──> buckets, chains, results
//
// The table starts with only four buckets and has a maximum load factor of 1, so it grows after
// four keys. A simulated restart of the program discards all of its contents.

import { type EngineEvent, HashTable, text, utf8 } from '../../../kit/engine.ts';
import type { Context, Cut } from '../../../kit/play/scenario.ts';

export const BUCKETS = 4;

export type HashAction =
  | { readonly do: 'put'; readonly key: string; readonly value: string }
  | { readonly do: 'get' | 'delete'; readonly key: string }
  | { readonly do: 'list' }
  /** Simulates a restart of the program. */
  | Cut;

export type HashFigureEvent = EngineEvent | ClientEvent;

export type ClientEvent =
  /** The client made a call. */
  | { readonly type: 'client.call'; readonly call: string }
  /** The result of listing all keys, in the table's iteration order. */
  | { readonly type: 'client.list'; readonly keys: readonly string[] }
  | { readonly type: 'page.reload' };

export class HashWorld {
  readonly #trace: Context<HashFigureEvent>['trace'];
  #table: HashTable;

  constructor(trace: Context<HashFigureEvent>['trace']) {
    this.#trace = trace;
    this.#table = new HashTable({ buckets: BUCKETS, trace });
  }

  restart(): void {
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

/** Formats an action as a JavaScript call. */
export function callText(action: HashAction): string {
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

/** Returns the key and the value in the result of `callText`, if it has any. */
export function requestOf(call: string): { key: string; value?: string } | undefined {
  const [key, value] = JSON.parse(`[${call.slice(call.indexOf('(') + 1, -1)}]`);
  return key === undefined ? undefined : { key, value };
}
