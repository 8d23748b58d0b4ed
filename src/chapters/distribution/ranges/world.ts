// The world of the range map figure: a client caches the map, and ranges move without its
// knowledge.
//
//     k ── cod? ──> S1 ── moved ──> k ── who has cod? ──> the coordinator ── S2 ──> k ── cod? ──> S2
//
// It filters the simulator's events down to client k's requests and responses and the map changes.

import {
  type ClientView,
  DatabaseOracle,
  FIRST_CLIENT,
  text,
  type WorldEvent,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import type { KeyRange } from '../../../kit/worlds/database/key-range.ts';
import { SmallCluster } from '../../../kit/worlds/database/small-cluster.ts';

/** The reading client and the writing client. */
const READER = FIRST_CLIENT;
const WRITER = FIRST_CLIENT + 1;

export const KEYS = ['ant', 'bee', 'cod', 'dab', 'eel', 'fly', 'gnu', 'hen', 'jay'] as const;
/** The key whose range moves, and the default key of a read. */
export const KEY = 'cod';
const STARTS = ['', 'dab', 'gnu'];
const FIRST_VALUE = 10;

export type RangesAction =
  | { readonly do: 'read'; readonly key?: string }
  | { readonly do: 'write' }
  | { readonly do: 'move'; readonly to: number };

export type RangesEvent =
  | { readonly type: 'map.begin'; readonly ranges: readonly KeyRange[]; readonly value: number }
  /** A new replica of the key's range starts copying (`join`) or serving (`serve`). */
  | {
      readonly type: 'map.change';
      readonly change: 'join' | 'serve';
      readonly ranges: readonly KeyRange[];
    }
  | { readonly type: 'client.begin'; readonly key?: string }
  | { readonly type: 'client.ask'; readonly node: number }
  | { readonly type: 'client.moved'; readonly node: number }
  /** The coordinator has told the client which server has the key. */
  | { readonly type: 'client.learn'; readonly known: readonly KeyRange[] }
  | {
      readonly type: 'client.read';
      /** Null if the key does not exist. */
      readonly value: number | null;
      /** True if the log had a newer value. */
      readonly isOld: boolean;
    }
  | { readonly type: 'client.write'; readonly node: number; readonly value: number };

type Sent = Extract<WorldEvent, { type: 'net.send' }>;

export class RangesWorld {
  readonly #cluster: SmallCluster;
  readonly #truth = new DatabaseOracle();
  readonly #runTrace: (event: RangesEvent) => void;
  /** Undefined during setup. */
  #trace: ((event: RangesEvent) => void) | undefined;
  #value = FIRST_VALUE;
  #isOld = false;
  #hasLocated = false;

  /** @param checksMap if false, servers keep serving ranges that have moved away */
  constructor({ seed, trace }: Context<RangesEvent>, checksMap: boolean) {
    const onEvent = (event: WorldEvent) => this.#onEvent(event);
    this.#cluster = new SmallCluster({ seed, clients: 2, server: { checksMap }, onEvent });
    this.#runTrace = trace;
  }

  /** Assigns the ranges to the servers, and writes the first values. */
  *setUp(): Generator<void> {
    this.#cluster.layOut(STARTS);
    yield;
    for (const [nth, key] of KEYS.entries()) this.#write(key, key === KEY ? this.#value : nth + 1);
    this.#trace = this.#runTrace;
    this.#trace({ type: 'map.begin', ranges: this.#cluster.ranges, value: this.#value });
  }

  apply(action: RangesAction): void {
    if (action.do === 'read') {
      const { key } = action;
      this.#trace?.({ type: 'client.begin', ...(key !== undefined && { key }) });
      this.#cluster.request(READER, { run: 'get', key: key ?? KEY });
    } else if (action.do === 'move') this.#cluster.move(KEY, action.to);
    else {
      this.#write(KEY, ++this.#value);
      this.#trace?.({
        type: 'client.write',
        node: this.#cluster.holderOf(KEY),
        value: this.#value,
      });
    }
  }

  #write(key: string, value: number): void {
    this.#cluster.request(WRITER, { run: 'put', key, value: String(value) });
  }

  #onEvent(event: WorldEvent): void {
    if (event.type === 'coordinator.apply') {
      this.#truth.apply(event);
      const { record: change } = event;
      if (change === 'join' || change === 'serve')
        this.#trace?.({ type: 'map.change', change, ranges: this.#cluster.ranges });
    } else if (event.type === 'storage.read') this.#isOld = this.#truth.check(event) !== undefined;
    else if (event.type === 'net.send') this.#onMessage(event);
    else if (event.type === 'transaction.end' && event.call === 'get') {
      const value = /^\d+$/.test(event.value) ? Number(event.value) : null;
      this.#trace?.({ type: 'client.read', value, isOld: this.#isOld });
    }
  }

  #onMessage({ from, to, name, note }: Sent): void {
    if (to === READER && name === 'page' && note === 'moved')
      this.#trace?.({ type: 'client.moved', node: from });
    if (from !== READER) return;
    if (name === 'locate') this.#hasLocated = true;
    if (name !== 'read') return;
    if (this.#hasLocated) this.#trace?.({ type: 'client.learn', known: this.#known });
    this.#hasLocated = false;
    this.#trace?.({ type: 'client.ask', node: to });
  }

  /** The reading client's cached map. */
  get #known(): readonly KeyRange[] {
    const { locations } = this.#cluster.simulator.node(READER).program as ClientView;
    return locations.map(({ start, end, replicas }) => ({
      start: text(start),
      end: end && text(end),
      copies: replicas.flatMap(({ node, serves }) => (serves ? [{ node, serves }] : [])),
    }));
  }
}
