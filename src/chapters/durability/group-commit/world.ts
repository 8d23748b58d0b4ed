// A virtual-time simulation of group commit. Two stores receive the same writes on one clock. The
// first gives each write its own sync, and the second follows the rules. An entry's node is its lane.
//
//     clients ──> WriteQueue ──> Store.writeGroup ──> log
//        ^                                         | sync
//        └── acknowledged <── onDurable <── disk: one sync at a time, SYNC_TICKS each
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
// 4. A power cut loses all unsynced data, which is the worst case. Each store then recovers.

import { type EngineEvent, Random } from '../../../kit/engine.ts';
import type { Context, Cut } from '../../../kit/play/scenario.ts';
import { TRAVEL_TICKS } from '../../../systems/store/draw/sync-lane.ts';
import { NEVER, TimedStore } from '../../../systems/store/timed-store.ts';

/** The lane of the store that follows the rules. */
export const GROUPED = 1;

/** Formats ticks, which are tenths of a millisecond: `2.4 ms`. */
export function msText(ticks: number): string {
  return `${(ticks / 10).toFixed(1)} ms`;
}

export interface Rules {
  readonly groupMax: number;
  readonly waitTicks: number;
  /** The size at which the log is rotated. */
  readonly logBytes: number;
}

/** The default rules, with a log that is too large to rotate. */
export const RULES: Rules = { groupMax: 64, waitTicks: 0, logBytes: 1 << 20 };

/** A stream of clients that each make one write. */
export interface Load {
  readonly clients: number;
  /** The mean time between arrivals. With 0, all clients arrive at once. */
  readonly everyTicks: number;
  /** Presents the writes as the rows of a single client. */
  readonly isImport?: boolean;
}

export type GroupAction =
  ({ readonly do: 'rules' } & Rules) | ({ readonly do: 'serve' } & Load) | Cut;

export type GroupEvent =
  | EngineEvent
  | ({ readonly type: 'client.rules' } & Rules)
  | { readonly type: 'client.arrive'; readonly client: number }
  /** The client's write is acknowledged as durable. */
  | { readonly type: 'client.answer'; readonly client: number; readonly waitedTicks: number }
  /** The number of writes that the recovered store has, and of acknowledged ones that it lacks. */
  | { readonly type: 'client.check'; readonly recovered: number; readonly lost: number }
  /** A moment at which no write is traveling to a page cache or a disk, so that a step can end. */
  | { readonly type: 'race.time' };

/** One store and its queue. */
class Lane {
  readonly #rules: Rules;
  readonly #trace: (event: GroupEvent) => void;
  readonly #store: TimedStore;
  readonly #held: { readonly client: number; readonly arrivedTicks: number }[] = [];
  #isTraced = false;
  #nowTicks = 0;
  #clients = 0;

  constructor(rules: Rules, { seed, trace }: Context<GroupEvent>) {
    this.#rules = rules;
    this.#trace = trace;
    this.#store = new TimedStore({
      seed,
      logBytes: rules.logBytes,
      trace: (event) => this.#isTraced && trace(event),
    });
    this.#isTraced = true;
  }

  /** The time at which a sync completes or a group is committed, if no more clients arrive. */
  get dueTicks(): number {
    const [first] = this.#held;
    const { syncDoneTicks } = this.#store;
    if (first === undefined || syncDoneTicks !== NEVER) return syncDoneTicks;
    const { groupMax, waitTicks } = this.#rules;
    return this.#held.length >= groupMax ? this.#nowTicks : first.arrivedTicks + waitTicks;
  }

  /** Runs one tick, and reports whether a sync began or completed. */
  tick(nowTicks: number, arrivals: number): boolean {
    this.#nowTicks = nowTicks;
    const completes = this.#store.syncDoneTicks === nowTicks;
    if (completes) this.#store.completeSync();
    for (let nth = 0; nth < arrivals; nth++) {
      this.#held.push({ client: ++this.#clients, arrivedTicks: nowTicks });
      this.#trace({ type: 'client.arrive', client: this.#clients });
    }
    const commits = this.dueTicks <= nowTicks;
    if (commits) this.#commit();
    return completes || commits;
  }

  crash(): void {
    this.#isTraced = false;
    this.#trace({ type: 'client.check', ...this.#store.crash() });
  }

  #commit(): void {
    for (const { client, arrivedTicks } of this.#held.splice(0, this.#rules.groupMax))
      this.#store.submit('full', () =>
        this.#trace({ type: 'client.answer', client, waitedTicks: this.#nowTicks - arrivedTicks }),
      );
    this.#store.commit(this.#nowTicks);
  }
}

export class GroupWorld {
  readonly #context: Context<GroupEvent>;
  readonly #random: Random;
  /** Empty while the power is off. */
  #lanes: readonly Lane[] = [];
  #nowTicks = 0;

  constructor(context: Context<GroupEvent>) {
    this.#context = context;
    this.#random = new Random(context.seed);
  }

  apply(action: GroupAction): void {
    if (action.do === 'rules') this.#start(action);
    if (action.do === 'serve' && this.#lanes.length > 0) this.#serve(action);
  }

  cutPower(): void {
    if (this.#lanes.length === 0) return;
    this.#context.trace({ type: 'power.cut' });
    this.#inEachLane((lane) => lane.crash());
    this.#lanes = [];
  }

  /** Starts over with new disks and stores. */
  #start({ groupMax, waitTicks, logBytes }: Rules): void {
    const rules = { groupMax, waitTicks, logBytes };
    this.#lanes = [{ ...RULES, groupMax: 1 }, rules].map((own) => new Lane(own, this.#context));
    this.#context.trace({ type: 'client.rules', ...rules });
  }

  /** Runs the load until both stores have acknowledged every write. */
  #serve(load: Load): void {
    let arrivals = this.#arrivalsOf(load);
    let restTicks = (arrivals[0] as number) - TRAVEL_TICKS;
    for (;;) {
      const due = this.#lanes.map(({ dueTicks }) => dueTicks);
      const nowTicks = Math.min(arrivals[0] ?? NEVER, restTicks, ...due);
      if (nowTicks === NEVER) return;
      this.#nowTicks = nowTicks;
      const later = arrivals.filter((ticks) => ticks > nowTicks);
      this.#inEachLane((lane) => {
        if (lane.tick(nowTicks, arrivals.length - later.length))
          restTicks = nowTicks + TRAVEL_TICKS;
      });
      arrivals = later;
      if (restTicks > nowTicks) continue;
      restTicks = NEVER;
      this.#context.trace({ type: 'race.time' });
    }
  }

  #inEachLane(act: (lane: Lane) => void): void {
    for (const [node, lane] of this.#lanes.entries()) {
      this.#context.stamp(node, this.#nowTicks);
      act(lane);
    }
  }

  #arrivalsOf({ clients, everyTicks }: Load): number[] {
    let at = this.#nowTicks + TRAVEL_TICKS;
    return Array.from({ length: clients }, () => (at += this.#gapTicks(everyTicks)));
  }

  /** Draws a geometrically distributed gap, because clients arrive independently. */
  #gapTicks(meanTicks: number): number {
    let ticks = 0;
    while (meanTicks > 0 && !this.#random.chance(1, meanTicks + 1)) ticks++;
    return ticks;
  }
}
