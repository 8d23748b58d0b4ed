// A virtual-time simulation of group commit: clients write to a store whose disk takes time to
// sync.
//
//     clients ──> WriteQueue ──> Store.writeGroup ──> log
//        ^                                         | sync
//        └── acknowledged <── onDurable <── disk: one sync at a time, `syncTicks` each
//
// `TimedStore` has the queue, the store and the disk. This file adds the clients, and forms groups.
//
// 1. Writes are queued while the disk is busy. When it becomes idle, the queued writes form a group
//    that shares one append and one sync (engine/api/local/store-driver.ts does the same in real
//    time).
// 2. A group has at most `groupMax` writes. A smaller group is delayed until its first write has
//    waited `waitTicks`. With a delay of 0, the disk is never idle while a write is queued. The
//    engine has neither setting, so writes are held here until their group is due.
// 3. Within one tick, a sync completes first, then clients arrive, and then a group is committed.

import { Batch, type EngineEvent, Random, utf8 } from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import { NEVER, SYNC_TICKS, TimedStore } from '../../../kit/worlds/store/timed-store.ts';

/** Formats ticks, which are tenths of a millisecond: `2.4 ms`. */
export function msText(ticks: number): string {
  return `${(ticks / 10).toFixed(1)} ms`;
}

export interface Rules {
  readonly syncTicks: number;
  readonly groupMax: number;
  readonly waitTicks: number;
  /** The size at which the log is rotated. */
  readonly logBytes: number;
}

/** The default rules, with a log that is too large to rotate. */
export const RULES: Rules = {
  syncTicks: SYNC_TICKS,
  groupMax: 64,
  waitTicks: 0,
  logBytes: 1 << 20,
};

/** A stream of clients that each make one write. */
export interface Load {
  readonly clients: number;
  /** The mean time between arrivals. With 0, all clients arrive at once. */
  readonly everyTicks: number;
  /** Spaces arrivals exactly `everyTicks` apart instead of randomly. */
  readonly even: boolean;
  /** Presents the writes as the rows of a single client. */
  readonly isImport?: boolean;
}

export type GroupAction = ({ readonly do: 'rules' } & Rules) | ({ readonly do: 'serve' } & Load);

export type GroupEvent =
  | EngineEvent
  | ({ readonly type: 'client.rules' } & Rules)
  | { readonly type: 'client.arrive'; readonly client: number; readonly bytes: number }
  /** The client's write is acknowledged as durable. */
  | { readonly type: 'client.answer'; readonly client: number; readonly waitedTicks: number };

interface PendingWrite {
  readonly client: number;
  readonly arrivedTicks: number;
  readonly payload: Uint8Array;
}

export class GroupWorld {
  readonly #context: Context<GroupEvent>;
  readonly #random: Random;
  /** Forwards events to the trace, except during setup. */
  readonly #trace = (event: GroupEvent) => {
    if (this.#isSetUp) this.#context.trace(event);
  };
  #isSetUp = false;
  #rules = RULES;
  #store: TimedStore | undefined;
  #nowTicks = 0;
  #clients = 0;
  #held: PendingWrite[] = [];

  constructor(context: Context<GroupEvent>) {
    this.#context = context;
    this.#random = new Random(context.seed);
  }

  apply(action: GroupAction): void {
    if (action.do === 'rules') this.#start(action);
    else this.#serve(action);
  }

  /** Starts over with a new disk and store. The store's first files are durable at time 0. */
  #start(rules: Rules): void {
    const trace = this.#trace;
    const { seed } = this.#context;
    this.#rules = rules;
    this.#isSetUp = false;
    this.#nowTicks = 0;
    this.#clients = 0;
    const { syncTicks, groupMax, waitTicks, logBytes } = rules;
    this.#store = new TimedStore(this.#random.fork('disk'), syncTicks, { trace, seed, logBytes });
    this.#isSetUp = true;
    trace({ type: 'client.rules', syncTicks, groupMax, waitTicks, logBytes });
  }

  /** Runs the load until every client's write is acknowledged. */
  #serve(load: Load): void {
    const arrivals = this.#arrivalsOf(load);
    while (arrivals.length > 0 || this.#held.length > 0 || this.#syncDoneTicks !== NEVER) {
      this.#advanceTo(Math.min(this.#syncDoneTicks, arrivals[0] ?? NEVER, this.#groupDueTicks()));
      if (this.#syncDoneTicks <= this.#nowTicks) this.#store?.completeSync();
      while ((arrivals[0] ?? NEVER) <= this.#nowTicks) this.#arrive(arrivals.shift() as number);
      if (this.#groupDueTicks() <= this.#nowTicks) this.#commit();
    }
  }

  get #syncDoneTicks(): number {
    return this.#store?.syncDoneTicks ?? NEVER;
  }

  #advanceTo(ticks: number): void {
    this.#nowTicks = Math.max(this.#nowTicks, ticks);
    this.#context.stamp(0, this.#nowTicks);
  }

  #arrivalsOf({ clients, everyTicks, even }: Load): number[] {
    let at = this.#nowTicks;
    return Array.from({ length: clients }, () => {
      at += even ? everyTicks : this.#gapTicks(everyTicks);
      return at;
    });
  }

  /** Draws a geometrically distributed gap, because clients arrive independently. */
  #gapTicks(meanTicks: number): number {
    let ticks = 0;
    while (meanTicks > 0 && !this.#random.chance(1, meanTicks + 1)) ticks++;
    return ticks;
  }

  #arrive(arrivedTicks: number): void {
    const client = ++this.#clients;
    const payload = new Batch().put(utf8(`order ${client}`), utf8('one crab')).bytes.slice();
    this.#held.push({ client, arrivedTicks, payload });
    this.#trace({ type: 'client.arrive', client, bytes: payload.length });
  }

  /** Returns the time at which the next group is committed if no more clients arrive. */
  #groupDueTicks(): number {
    const [first] = this.#held;
    if (first === undefined || this.#syncDoneTicks !== NEVER) return NEVER;
    const { groupMax, waitTicks } = this.#rules;
    return this.#held.length >= groupMax ? this.#nowTicks : first.arrivedTicks + waitTicks;
  }

  #commit(): void {
    const store = this.#store as TimedStore;
    for (const { client, arrivedTicks, payload } of this.#held.splice(0, this.#rules.groupMax))
      store.submit(payload, 'full', () =>
        this.#trace({ type: 'client.answer', client, waitedTicks: this.#nowTicks - arrivedTicks }),
      );
    store.commit(this.#nowTicks);
  }
}
