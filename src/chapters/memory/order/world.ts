// The simulation behind the order figure: a client sends each request to two structures that hold
// the same keys.
//
//     client ──> HashTable   buckets, by hash             engine/teaching/hash
//        └─────> Memtable    one list, sorted by key      engine/lsm/memtable
//
// Both structures are engine code. The client emits an event for each entry that it examines in a
// scan, and the comparisons of a search come from the memtable's recorded search path.

import {
  compareBytes,
  type EngineEvent,
  HashTable,
  KIND_PUT,
  Memtable,
  pathOf,
  SEQUENCE_MAX,
  text,
  utf8,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import { compareKeys, isInRange, RANGE, type Range, type Side } from './keys.ts';
import { type LargeScan, largeScan, type Size } from './scale.ts';

export const BUCKETS = 16;
/** The maximum number of keys that fit without resizing the hash table. */
export const KEYS_MAX = 16;
export const KEY_CHARACTERS_MAX = 8;
/** A large scan reports its progress through the hash table this many times. */
const PROGRESS_EVENTS = 10;

export type OrderAction =
  | { readonly do: 'put' | 'get'; readonly key: string }
  /** Scans the half-open range [`from`, `to`), forward or backward. */
  | { readonly do: 'scan' | 'back'; readonly from: string; readonly to: string }
  /** Scans the figure's range in separate structures of this size. */
  | { readonly do: 'scale'; readonly size: Size };

export type OrderEvent = EngineEvent | ClientEvent;

export type ClientEvent =
  | { readonly type: 'client.call'; readonly call: string; readonly range?: Range }
  /** A memtable search examined `key`. `order` is its position relative to the search key. */
  | { readonly type: 'sorted.compare'; readonly key: string; readonly order: Order }
  /** The client examined an entry. `taken` is true if the entry is in the range. */
  | {
      readonly type: 'client.look';
      readonly side: Side;
      readonly key: string;
      readonly taken: boolean;
    }
  | { readonly type: 'client.answer'; readonly side: Side; readonly keys: readonly string[] }
  /** The client sorted the keys that it collected from the hash table. */
  | { readonly type: 'client.sort'; readonly keys: readonly string[] }
  | { readonly type: 'scale.begin'; readonly scan: LargeScan }
  | { readonly type: 'scale.progress'; readonly side: Side; readonly checked: number };

export type Order = 'before' | 'at' | 'after';

export class OrderWorld {
  readonly #trace: Context<OrderEvent>['trace'];
  readonly #hash: HashTable;
  readonly #sorted: Memtable;
  #sequence = 0;

  constructor({ seed, trace }: Pick<Context<OrderEvent>, 'seed' | 'trace'>) {
    this.#trace = trace;
    this.#hash = new HashTable({ buckets: BUCKETS, trace });
    this.#sorted = new Memtable({ number: 1, seed, trace });
  }

  apply(action: OrderAction): void {
    const range = 'from' in action ? { range: { from: action.from, to: action.to } } : {};
    this.#trace({ type: 'client.call', call: callText(action), ...range });
    if (action.do === 'put') this.#put(utf8(action.key));
    if (action.do === 'get') this.#get(utf8(action.key));
    if ('from' in action) this.#scan(action, action.do === 'back');
    if (action.do === 'scale') this.#summarize(largeScan(action.size));
  }

  #summarize(scan: LargeScan): void {
    this.#trace({ type: 'scale.begin', scan });
    for (let part = 1; part <= PROGRESS_EVENTS; part++) {
      const checked = (scan.checkedInHash * part) / PROGRESS_EVENTS;
      this.#trace({ type: 'scale.progress', side: 'hash', checked });
    }
    for (let checked = 1; checked <= scan.checkedInSorted.length; checked++)
      this.#trace({ type: 'scale.progress', side: 'sorted', checked });
  }

  #put(key: Uint8Array): void {
    this.#hash.put(key, key);
    this.#search(key);
    this.#sorted.insert(++this.#sequence, KIND_PUT, key, key);
  }

  #get(key: Uint8Array): void {
    const name = text(key);
    const found = this.#hash.get(key) === undefined ? [] : [name];
    this.#trace({ type: 'client.answer', side: 'hash', keys: found });
    this.#search(key);
    const cursor = this.#sorted.cursor();
    cursor.seek(key, SEQUENCE_MAX);
    const there = cursor.valid && compareBytes(cursor.key, key) === 0 ? [name] : [];
    this.#trace({ type: 'client.answer', side: 'sorted', keys: there });
  }

  #scan({ from, to }: Range, isBack: boolean): void {
    const taken = this.#scanHash({ from, to });
    const sorted = taken.toSorted(compareKeys);
    if (isBack) sorted.reverse();
    this.#trace({ type: 'client.sort', keys: sorted });
    this.#trace({ type: 'client.answer', side: 'hash', keys: sorted });
    const keys = isBack ? this.#walkBack({ from, to }) : this.#walk({ from, to });
    this.#trace({ type: 'client.answer', side: 'sorted', keys });
  }

  /** Scans every bucket, because a hash table cannot locate a range. */
  #scanHash(range: Range): string[] {
    const taken: string[] = [];
    for (const { key } of this.#hash.entries()) {
      if (this.#look('hash', text(key), range)) taken.push(text(key));
    }
    return taken;
  }

  /** Seeks to the start of the range and iterates until the first key beyond it. */
  #walk(range: Range): string[] {
    const taken: string[] = [];
    const cursor = this.#sorted.cursor();
    this.#search(utf8(range.from));
    cursor.seek(utf8(range.from), SEQUENCE_MAX);
    while (cursor.valid && this.#look('sorted', text(cursor.key), range)) {
      taken.push(text(cursor.key));
      skipVersions(cursor, () => cursor.next());
    }
    return taken;
  }

  /** Seeks to the end of the range and iterates backward to its start. */
  #walkBack(range: Range): string[] {
    const taken: string[] = [];
    const cursor = this.#sorted.cursor();
    this.#search(utf8(range.to));
    cursor.seekBefore(utf8(range.to), SEQUENCE_MAX);
    while (cursor.valid && this.#look('sorted', text(cursor.key), range)) {
      taken.push(text(cursor.key));
      skipVersions(cursor, () => cursor.prev());
    }
    return taken;
  }

  #look(side: Side, key: string, range: Range): boolean {
    const taken = isInRange(key, range);
    this.#trace({ type: 'client.look', side, key, taken });
    return taken;
  }

  #search(key: Uint8Array): void {
    for (const compared of pathOf(this.#sorted, key, SEQUENCE_MAX)) {
      const order = compareBytes(compared, key);
      this.#trace({
        type: 'sorted.compare',
        key: text(compared),
        order: order < 0 ? 'before' : order > 0 ? 'after' : 'at',
      });
    }
  }
}

/** Steps to the next distinct key. A key has one entry for each time that it was written. */
function skipVersions(
  cursor: { readonly valid: boolean; readonly key: Uint8Array },
  step: () => void,
): void {
  const done = cursor.key.slice();
  do step();
  while (cursor.valid && compareBytes(cursor.key, done) === 0);
}

/** Formats an action as a JavaScript call. */
export function callText(action: OrderAction): string {
  if ('key' in action) return `${action.do}(${JSON.stringify(action.key)})`;
  const { from, to } = action.do === 'scale' ? RANGE : action;
  const name = action.do === 'back' ? 'scanBack' : 'scan';
  return `${name}(${JSON.stringify(from)}, ${JSON.stringify(to)})`;
}
