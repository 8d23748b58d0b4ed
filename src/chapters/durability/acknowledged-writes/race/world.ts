// The world of the race: three stores that differ only in their sync mode, on one virtual clock.
//
// 1. Each store has its own clients. A client sends its next order when the last is acknowledged.
// 2. Orders wait in a queue while the disk is busy, and then form one group (group commit).
// 3. With sync 'normal', a timer starts a sync once a write has waited for DELAY_TICKS. It replaces
//    engine/api/local/deferred-sync.ts. The clients never pause and write little, so the mode's
//    other two limits do not apply.
// 4. A power cut loses all unsynced data, which is the worst case. Each store then recovers.
//
// An entry's node is the position of its store in MODES.

import type { EngineEvent, SyncMode } from '../../../../kit/engine.ts';
import type { Context, Cut } from '../../../../kit/play/scenario.ts';
import { NEVER, TimedStore } from '../../../../systems/store/timed-store.ts';

export const MODES: readonly SyncMode[] = ['none', 'normal', 'full'];
export const RACE_TICKS = 225;
/** The engine's limit is one second. This one is short, so that the race has several such syncs. */
export const DELAY_TICKS = 40;
/** The time that a request or a response takes. */
export const TRIP_TICKS = 8;
/** The time at which each client sends its first order. */
export const START_TICKS: readonly number[] = [0, 5, 11];
/** Holds all orders, so that no store flushes. */
const MEMTABLE_BYTES = 16 << 10;
const SHOWN: readonly string[] = ['wal.append', 'file.sync', 'file.durable'];

export type RaceAction = { readonly do: 'race' } | Cut;

export type RaceEvent =
  | EngineEvent
  | { readonly type: 'race.start' }
  | { readonly type: 'client.arrive'; readonly client: number }
  | { readonly type: 'client.answer'; readonly client: number }
  /** The number of acknowledged orders that the recovered store does not have. */
  | { readonly type: 'client.check'; readonly lost: number };

/** One store and its clients. */
class Lane {
  readonly #store: TimedStore;
  readonly #mode: SyncMode;
  readonly #trace: (event: RaceEvent) => void;
  /** The time at which each client's next order arrives. */
  readonly #arrivals = START_TICKS.map((ticks) => ticks + TRIP_TICKS);
  #nowTicks = -1;
  #timerTicks = NEVER;

  constructor(mode: SyncMode, { seed, trace }: Context<RaceEvent>) {
    this.#mode = mode;
    this.#trace = trace;
    this.#store = new TimedStore({
      seed,
      memtableBytes: MEMTABLE_BYTES,
      trace: (event) => this.#nowTicks >= 0 && SHOWN.includes(event.type) && trace(event),
    });
  }

  tick(nowTicks: number): void {
    const store = this.#store;
    this.#nowTicks = nowTicks;
    if (store.syncDoneTicks === nowTicks) store.completeSync();
    for (const [client, ticks] of this.#arrivals.entries())
      if (ticks === nowTicks) this.#arrive(client);
    if (store.syncDoneTicks !== NEVER) return;
    if (this.#timerTicks <= nowTicks) {
      this.#timerTicks = NEVER;
      store.sync(nowTicks);
    } else if (store.commit(nowTicks) && this.#mode === 'normal')
      this.#timerTicks = Math.min(this.#timerTicks, nowTicks + DELAY_TICKS);
  }

  crash(): void {
    this.#trace({ type: 'client.check', lost: this.#store.crash().lost });
  }

  #arrive(client: number): void {
    this.#store.submit(this.#mode, () => {
      this.#arrivals[client] = this.#nowTicks + 2 * TRIP_TICKS;
      this.#trace({ type: 'client.answer', client });
    });
    this.#trace({ type: 'client.arrive', client });
  }
}

export class RaceWorld {
  readonly #context: Context<RaceEvent>;
  readonly #lanes: readonly Lane[];
  #nowTicks = 0;
  #isOff = false;

  constructor(context: Context<RaceEvent>) {
    this.#context = context;
    this.#lanes = MODES.map((mode) => new Lane(mode, context));
  }

  apply(): void {
    if (this.#isOff || this.#nowTicks > 0) return;
    this.#context.trace({ type: 'race.start' });
    while (this.#nowTicks++ < RACE_TICKS) this.#inEachLane((lane) => lane.tick(this.#nowTicks));
  }

  cutPower(): void {
    if (this.#isOff) return;
    this.#isOff = true;
    this.#context.trace({ type: 'power.cut' });
    this.#inEachLane((lane) => lane.crash());
  }

  #inEachLane(act: (lane: Lane) => void): void {
    for (const [node, lane] of this.#lanes.entries()) {
      this.#context.stamp(node, this.#nowTicks);
      act(lane);
    }
  }
}
