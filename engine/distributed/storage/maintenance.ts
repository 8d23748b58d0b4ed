// Runs a store's flushes, compactions and space reclamation in slices, between messages.

import { Housekeeper } from '../../lsm/compaction/housekeeper.ts';
import { Reclaimer } from '../../lsm/compaction/reclaimer.ts';
import type { Store } from '../../lsm/store.ts';
import type { Supervision } from './view.ts';

const SLICE_PAUSE_TICKS = 100;
/** Slices grow when compaction falls behind, which also slows the server's pulls. */
const SLICE_ENTRIES = { none: 256, slowdown: 1_024, stop: 4_096 } as const;
/** The reclaimer's steps per version window: one every 50 ms by default. */
const RECLAIM_STEPS_PER_WINDOW = 100;
/** An idle memtable is flushed once it is at least this full. */
const IDLE_FLUSH_FILL = 1 / 32;

export class Maintenance {
  readonly #store: Store;
  readonly #reclaimer: Reclaimer;
  readonly #housekeeper: Housekeeper;
  readonly #report: Supervision['report'];
  readonly #windowTicks: number;
  #sliceAtTicks = Number.POSITIVE_INFINITY;
  #reclaimAtTicks = 0;
  /** The store's last sequence number when the reclaimer last paused. */
  #pausedAtSequence = 0;

  constructor(store: Store, report: Supervision['report'], windowTicks: number) {
    this.#store = store;
    this.#reclaimer = new Reclaimer(store);
    this.#housekeeper = new Housekeeper(store);
    this.#report = report;
    this.#windowTicks = windowTicks;
  }

  /** Does the work that is due, and returns the time at which to call again. */
  work(nowTicks: number): number {
    const store = this.#store;
    try {
      if (nowTicks >= this.#sliceAtTicks) this.#runSlice();
      if (nowTicks >= this.#reclaimAtTicks) this.#reclaim(nowTicks);
    } catch (error) {
      this.#report(error);
    }
    // Keeping an earlier deadline prevents a stream of messages from postponing the next slice.
    if (!store.workDue && !this.#housekeeper.due) this.#sliceAtTicks = Number.POSITIVE_INFINITY;
    else if (nowTicks >= this.#sliceAtTicks) this.#sliceAtTicks = nowTicks + SLICE_PAUSE_TICKS;
    else this.#sliceAtTicks = Math.min(this.#sliceAtTicks, nowTicks + SLICE_PAUSE_TICKS);
    return Math.min(this.#sliceAtTicks, this.#reclaimAtTicks);
  }

  #runSlice(): void {
    if (this.#housekeeper.due) this.#housekeeper.step();
    else this.#store.work(SLICE_ENTRIES[this.#store.pressure]);
  }

  #reclaim(nowTicks: number): void {
    // The long pause also applies if the step throws.
    this.#reclaimAtTicks = nowTicks + this.#windowTicks;
    if (this.#reclaimer.step())
      this.#reclaimAtTicks = nowTicks + Math.ceil(this.#windowTicks / RECLAIM_STEPS_PER_WINDOW);
    else this.#flushIfIdle();
  }

  /** Range sizes and the reclaimer cover only tables, so data must not stay in memory forever. */
  #flushIfIdle(): void {
    const store = this.#store;
    const isIdle = store.lastSequence === this.#pausedAtSequence;
    this.#pausedAtSequence = store.lastSequence;
    const fill = store.parts().runs.memtable.approximateBytes / store.options.memtableBytes;
    if (isIdle && fill >= IDLE_FLUSH_FILL) store.flush();
  }
}
