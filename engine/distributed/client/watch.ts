// Watches: one replica holds the request until the key's value differs from the one that was seen.
//
// 1. Values are compared, so a change that is quickly undone may be missed.
// 2. A watch stays on one replica, and is renewed under the same request ID so that the replica
//    holds it once. Renewal also repairs a lost message or a restart of the replica.
// 3. A replica sends nothing while the key is unchanged, so silence does not reveal a failure. The
//    client therefore reads the current version periodically from each replica that holds any of
//    its watches, and moves the watches if the replica is dead or behind the log.

import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import { successor } from '../../lsm/key-span.ts';
import type { ReadPoint, ReadRequest } from '../messages.ts';
import type { Call } from './calls.ts';
import type { Done } from './context.ts';
import type { Location } from './locations.ts';
import type { ReadContext } from './range-read.ts';

/** Must be shorter than the time after which a storage server drops a watch. */
const RENEW_TICKS = 2_000 * TICKS_PER_MS;
/** The interval between replica checks, in timeouts: one second by default. */
const CHECK_TIMEOUTS = 4;

/** The parts of the client that a watch uses. */
export interface WatchContext extends ReadContext {
  readonly watches: WatchMonitor;
  begin(done: Done<ReadPoint | undefined>): void;
}

/** A watch, as the monitor sees it. */
export interface MonitoredWatch {
  /** A key that the replica serves, and a version at which to read it. */
  readonly key: Uint8Array;
  readonly readPoint: ReadPoint;
  /** Called when the replica is dead or behind the log. */
  move(): void;
}

export class KeyWatch implements MonitoredWatch {
  readonly key: Uint8Array;
  readonly readPoint: ReadPoint;
  readonly #client: WatchContext;
  readonly #seen: Uint8Array | undefined;
  readonly #done: () => void;
  #request = 0;
  #isOver = false;

  constructor(
    client: WatchContext,
    key: Uint8Array,
    seen: Uint8Array | undefined,
    readPoint: ReadPoint,
    done: () => void,
  ) {
    this.#client = client;
    this.key = key;
    this.#seen = seen;
    this.readPoint = readPoint;
    this.#done = done;
  }

  start(): void {
    if (this.#isOver) return;
    const cached = this.#client.cachedLocation(this.key, false);
    if (cached !== undefined) this.#register(cached);
    else
      this.#client.locate(this.key, (location) => {
        if (location === undefined) this.move();
        else this.#register(location);
      });
  }

  cancel(): void {
    this.#isOver = true;
    this.#unregister();
  }

  /** Chooses a replica again, after a pause. */
  move(): void {
    this.#unregister();
    this.#client.calls.later(this.#client.nowTicks, () => this.start());
  }

  #register(location: Location): void {
    if (this.#isOver) return;
    const { calls, locations, nowTicks, replicas, watches } = this.#client;
    const node = replicas.choose(location.replicas.filter(({ serves }) => serves))?.node ?? 0;
    const relocate = (): void => {
      locations.forget(location);
      this.move();
    };
    if (node === 0) {
      relocate();
      return;
    }
    const { key, readPoint } = this;
    const call: Call = {
      message: (request) => ({ type: 'watch', request, key, seen: this.#seen, ...readPoint }),
      to: () => node,
      responded: (response) => {
        if (response.type === 'changed' && response.outcome === 'changed') {
          this.cancel();
          this.#done();
        } else relocate();
        return true;
      },
      unreachable: () => this.move(),
      giveUp: relocate,
    };
    const options = { timeoutTicks: RENEW_TICKS };
    this.#request = calls.start(nowTicks, Number.POSITIVE_INFINITY, call, options);
    watches.add(this, node);
  }

  #unregister(): void {
    this.#client.calls.cancel(this.#request);
    this.#client.watches.delete(this);
  }
}

/** Checks the replicas that hold a client's watches (rule 3). */
export class WatchMonitor {
  readonly #client: WatchContext;
  readonly #nodes = new Map<MonitoredWatch, NodeId>();
  #isScheduled = false;

  constructor(client: WatchContext) {
    this.#client = client;
  }

  add(watch: MonitoredWatch, node: NodeId): void {
    this.#nodes.set(watch, node);
    if (!this.#isScheduled) this.#schedule();
  }

  delete(watch: MonitoredWatch): void {
    this.#nodes.delete(watch);
  }

  #schedule(): void {
    const { calls, nowTicks, timeoutTicks } = this.#client;
    this.#isScheduled = true;
    const run = (): void => {
      if (this.#nodes.size === 0) this.#isScheduled = false;
      else this.#client.begin((readPoint) => this.#checkAll(readPoint));
    };
    calls.later(nowTicks, run, CHECK_TIMEOUTS * timeoutTicks);
  }

  /** Without a leader there is no current version, but an old one still detects a dead replica. */
  #checkAll(current: ReadPoint | undefined): void {
    const samples = new Map([...this.#nodes].map(([watch, node]) => [node, watch]));
    for (const [node, { key, readPoint }] of samples) this.#check(node, key, current ?? readPoint);
    this.#schedule();
  }

  #check(node: NodeId, start: Uint8Array, readPoint: ReadPoint): void {
    const end = successor(start);
    const read: ReadRequest = { ...readPoint, start, end, reverse: false, limit: 0, form: 'value' };
    this.#client.replicas.check(node, read, () => {
      for (const [watch, holder] of this.#nodes) if (holder === node) watch.move();
    });
  }
}
