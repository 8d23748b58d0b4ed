// The world of the ranges figures: ranges move while client k reads and client m writes.
//
//     move   copy ── k reads ── m writes ── switch ── k reads, is redirected, and retries
//
// 1. A move is a list of tasks. Another action can interrupt it between two of them.
// 2. The new server claims the range after its next sync, even if that falls in another action.
// 3. Only the clients' requests and the changes to the map and to the stores become events.

import {
  DatabaseOracle,
  FIRST_CLIENT,
  type StorageView,
  TICKS_PER_MS,
  text,
  userKey,
  utf8,
  type WorldEvent,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import { SmallCluster, STORAGE } from '../../../systems/database/small-cluster.ts';
import { KEY, KEYS, rangeOf, STARTS } from './keys.ts';

const READER = FIRST_CLIENT;
const WRITER = FIRST_CLIENT + 1;
const FIRST_VALUE = 10;
/** Longer than the interval between a storage server's syncs. */
const SYNC_TICKS = 120 * TICKS_PER_MS;
/** Longer than the log takes to deliver an entry. */
const DELIVERY_TICKS = 10 * TICKS_PER_MS;

interface Move {
  readonly do: 'move';
  readonly key?: string;
  readonly to: number;
  /** Set if the clients read and write the key during the move. */
  readonly hasTraffic?: boolean;
  /** Interrupts the move after the task that emits this many events. */
  readonly events?: number;
}

export type RangesAction =
  | { readonly do: 'read'; readonly key?: string }
  | { readonly do: 'write'; readonly key?: string }
  | Move;

/** The values in each server's store, including those of ranges that it no longer owns. */
export type Stores = Readonly<Record<number, Readonly<Record<string, number | undefined>>>>;

export type RangesEvent =
  | { readonly type: 'map.begin'; readonly owners: readonly number[]; readonly stores: Stores }
  | { readonly type: 'map.join'; readonly key: string; readonly node: number }
  | { readonly type: 'map.switch'; readonly key: string; readonly node: number }
  | { readonly type: 'range.copy'; readonly stores: Stores }
  | { readonly type: 'client.begin'; readonly key: string }
  | { readonly type: 'client.ask'; readonly node: number }
  | { readonly type: 'client.moved'; readonly node: number }
  | { readonly type: 'client.locate' }
  /** The coordinator has told client k which server has the key. */
  | { readonly type: 'client.learn'; readonly node: number }
  /** `value` is null if the key does not exist, and `isOld` is true if the log had a newer one. */
  | { readonly type: 'client.read'; readonly value: number | null; readonly isOld: boolean }
  | { readonly type: 'client.write'; readonly key: string; readonly value: number }
  /** The log has delivered a write to these servers. */
  | { readonly type: 'range.write'; value: number; nodes: readonly number[]; stores: Stores };

export class RangesWorld {
  readonly #cluster: SmallCluster;
  readonly #truth = new DatabaseOracle();
  readonly #trace: (event: RangesEvent) => void;
  #isSetUp = false;
  #eventCount = 0;
  /** The remaining tasks of the latest move. */
  #tasks: (() => void)[] = [];
  #joining = { key: KEY, node: 0 };
  #idlePeriods = 0;
  #isOld = false;
  #hasLocated = false;

  /** @param checksMap if false, servers keep serving ranges that have moved away */
  constructor({ seed, trace }: Context<RangesEvent>, checksMap: boolean) {
    const onEvent = (event: WorldEvent) => this.#onEvent(event);
    this.#cluster = new SmallCluster({ seed, clients: 2, server: { checksMap }, onEvent });
    this.#trace = (event) => {
      this.#eventCount++;
      if (this.#isSetUp) trace(event);
    };
  }

  /** Assigns the ranges to the servers, and writes the first values. */
  *setUp(): Generator<void> {
    this.#cluster.layOut(STARTS);
    yield;
    for (const [nth, key] of KEYS.entries()) this.#put(key, key === KEY ? FIRST_VALUE : nth + 1);
    this.#isSetUp = true;
    const owners = STARTS.map((start) => this.#cluster.holderOf(start));
    this.#trace({ type: 'map.begin', owners, stores: this.#stores });
  }

  apply(action: RangesAction): void {
    const { key = KEY } = action;
    if (action.do === 'read') this.#read(key);
    else if (action.do === 'write') this.#write(key);
    else this.#move(key, action);
  }

  #read(key: string): void {
    this.#trace({ type: 'client.begin', key });
    this.#cluster.request(READER, { run: 'get', key });
  }

  #write(key: string): void {
    const value = this.#stores[this.#cluster.holderOf(key)]![key]! + 1;
    this.#trace({ type: 'client.write', key, value });
    this.#put(key, value);
    const stores = this.#stores;
    const nodes = STORAGE.filter((node) => stores[node]![key] === value);
    this.#trace({ type: 'range.write', value, nodes, stores });
  }

  #put(key: string, value: number): void {
    this.#cluster.request(WRITER, { run: 'put', key, value: String(value) });
    this.#cluster.run(DELIVERY_TICKS);
  }

  /** Begins a move, or continues it if the server is already joining the range. */
  #move(key: string, { to, hasTraffic, events = Infinity }: Move): void {
    if (this.#cluster.holderOf(key) === to) return;
    const end = this.#eventCount + events;
    if (!this.#cluster.ranges[rangeOf(key)]!.copies.some(({ node }) => node === to)) {
      const [read, write] = [() => this.#read(key), () => this.#write(key)];
      const copy = () => this.#copy(key, to);
      const finish = () => this.#cluster.run(SYNC_TICKS);
      this.#tasks = hasTraffic ? [copy, read, write, finish, read] : [copy, finish];
    }
    while (this.#tasks.length > 0 && this.#eventCount < end) this.#tasks.shift()!();
  }

  #copy(key: string, to: number): void {
    // Waits for an idle log, because a recent entry's syncs would cut this move short.
    while (this.#idlePeriods++ < 2) this.#cluster.run(SYNC_TICKS);
    this.#cluster.request(WRITER, { admin: 'move', key, from: this.#cluster.holderOf(key), to });
    this.#joining = { key, node: to };
    this.#trace({ type: 'map.join', ...this.#joining });
    do this.#cluster.run(DELIVERY_TICKS);
    while (this.#stores[to]![key] === undefined);
    this.#trace({ type: 'range.copy', stores: this.#stores });
  }

  #onEvent(event: WorldEvent): void {
    if (event.type === 'coordinator.apply') {
      this.#truth.apply(event);
      this.#idlePeriods = 0;
      if (event.record === 'serve') this.#trace({ type: 'map.switch', ...this.#joining });
    } else if (event.type === 'storage.read') this.#isOld = this.#truth.check(event) !== undefined;
    else if (event.type === 'net.send') this.#onMessage(event);
    else if (event.type === 'transaction.end' && event.call === 'get') {
      const value = /^\d+$/.test(event.value) ? Number(event.value) : null;
      this.#trace({ type: 'client.read', value, isOld: this.#isOld });
    }
  }

  #onMessage({ from, to, name, note }: Extract<WorldEvent, { type: 'net.send' }>): void {
    if (to === READER && note === 'moved') this.#trace({ type: 'client.moved', node: from });
    if (from !== READER || (name !== 'locate' && name !== 'read')) return;
    if (this.#hasLocated && name === 'read') this.#trace({ type: 'client.learn', node: to });
    this.#hasLocated = name === 'locate';
    this.#trace(name === 'read' ? { type: 'client.ask', node: to } : { type: 'client.locate' });
  }

  get #stores(): Stores {
    const valuesOn = (node: number) =>
      KEYS.flatMap((key) => {
        const { store } = this.#cluster.simulator.node(node).program as StorageView;
        const value = store?.get(userKey(utf8(key)));
        return value ? [[key, Number.parseInt(text(value), 10)]] : [];
      });
    return Object.fromEntries(STORAGE.map((node) => [node, Object.fromEntries(valuesOn(node))]));
  }
}
