// The world of the rebalancing figure: three storage servers under load, and an operator who splits
// and moves ranges.
//
//     second   1    2    3    4    5
//     ant..    S1 ──────────┬─ S1 ──────     split after the third
//     eel..                 └─ S1 ─┬─ S2     moved after the fourth
//
// The load of a range is taken from the storage servers' reports to the coordinators.

import {
  FIRST_CLIENT,
  type StorageView,
  TICKS_PER_MS,
  text,
  type WorldEvent,
} from '../../../../kit/engine.ts';
import type { Context } from '../../../../kit/play/scenario.ts';
import { SmallCluster, STORAGE } from '../../../../systems/database/small-cluster.ts';
import { CLIENTS, type LoadName, loadOf, PRODUCT_KEYS, VALUE } from './load.ts';

export type MovingAction =
  | { readonly do: 'wait' }
  | { readonly do: 'split'; readonly key: string }
  | { readonly do: 'move'; readonly key: string; readonly to: number }
  | { readonly do: 'load'; readonly load: LoadName };

/** The load of a range during one second, as reported by its server. */
export interface BusyRange {
  readonly start: string;
  readonly end: string | undefined;
  readonly node: number;
  /** Undefined until the server has reported. */
  readonly perSecond: number | undefined;
  /** The median key of the requests. Undefined if all requests are for one key. */
  readonly middle: string | undefined;
}

/** The data that a change transferred between servers. */
interface Sent {
  readonly bytes: number;
  /** Versions that were written during the change and arrived through the log. */
  readonly versions: number;
}

export type MovingEvent =
  | { readonly type: 'load.begin'; readonly load: LoadName }
  | { readonly type: 'load.second'; readonly ranges: readonly BusyRange[] }
  | ({ readonly type: 'range.split'; readonly key: string } & Sent)
  | ({
      readonly type: 'range.move';
      readonly key: string;
      readonly from: number;
      readonly to: number;
    } & Sent);

const SECOND_TICKS = 1000 * TICKS_PER_MS;
/** Steps per simulated second. The page can do other work between steps. */
const STEPS = 20;
/** Reports cover whole seconds, so the first valid one is for the second after a change. */
const SECONDS_AFTER = 2;

export class MovingWorld {
  readonly #trace: (event: MovingEvent) => void;
  readonly #cluster: SmallCluster;
  #sent: Sent = { bytes: 0, versions: 0 };

  constructor({ seed, trace }: Context<MovingEvent>) {
    this.#trace = trace;
    const onEvent = (event: WorldEvent) => this.#onEvent(event);
    this.#cluster = new SmallCluster({ seed, clients: CLIENTS, onEvent });
    const [first = 0] = STORAGE;
    this.#cluster.move('', first);
    for (const key of PRODUCT_KEYS)
      this.#cluster.request(FIRST_CLIENT, { run: 'put', key, value: VALUE });
    this.#load('products');
  }

  *apply(action: MovingAction): Generator<void> {
    if (action.do === 'split') this.#split(action.key);
    else if (action.do === 'move') this.#move(action.key, action.to);
    else if (action.do === 'load') this.#load(action.load);
    for (let second = 0; second < SECONDS_AFTER; second++) yield* this.#second();
  }

  #load(load: LoadName): void {
    this.#cluster.load = loadOf(load);
    this.#trace({ type: 'load.begin', load });
  }

  #split(key: string): void {
    this.#sent = { bytes: 0, versions: 0 };
    this.#cluster.split(key);
    this.#trace({ type: 'range.split', key, ...this.#sent });
  }

  #move(key: string, to: number): void {
    const from = this.#cluster.holderOf(key);
    if (from === to) return;
    this.#sent = { bytes: 0, versions: 0 };
    this.#cluster.move(key, to);
    this.#trace({ type: 'range.move', key, from, to, ...this.#sent });
  }

  *#second(): Generator<void> {
    const cluster = this.#cluster;
    for (let step = 0; step < STEPS; step++) {
      cluster.run(SECOND_TICKS / STEPS);
      yield;
    }
    const ranges = cluster.ranges.map(({ start, end, copies }): BusyRange => {
      const { node = 0 } = copies[0] ?? {};
      const { loads } = cluster.simulator.node(node).program as StorageView;
      const load = loads.find((one) => text(one.start) === start);
      const middle = load?.busyMiddle && text(load.busyMiddle);
      return { start, end, node, perSecond: load?.perSecond, middle };
    });
    this.#trace({ type: 'load.second', ranges });
  }

  #onEvent(event: WorldEvent): void {
    const { bytes, versions } = this.#sent;
    if (event.type === 'net.send' && STORAGE.includes(event.from) && STORAGE.includes(event.to))
      this.#sent = { bytes: bytes + event.sizeBytes, versions };
    else if (event.type === 'coordinator.apply' && event.record === 'commit')
      this.#sent = { bytes, versions: versions + 1 };
  }
}
