// A store whose disk takes virtual time to sync. A tick is a tenth of a millisecond.
//
// The queue, the store and its files are engine code. The disk performs one sync at a time, and the
// caller completes it at `syncDoneTicks`. Nothing else takes time, because a write to the page cache
// costs about a thousandth of a sync.

import {
  Batch,
  type EngineEvent,
  FaultyFiles,
  Latencies,
  Store,
  type StoreOptions,
  type SyncMode,
  tracedFiles,
  utf8,
  WriteQueue,
} from '../../kit/engine.ts';

export const SYNC_TICKS = 20;
/** The due time of an event that is not scheduled. */
export const NEVER = Number.POSITIVE_INFINITY;

export const orderKey = (nth: number): string => `order ${nth + 1}`;

type Options = Omit<StoreOptions, 'files'> & { readonly trace: (event: EngineEvent) => void };

export class TimedStore {
  /** The time at which the sync in progress completes. */
  syncDoneTicks = NEVER;
  readonly #disk: FaultyFiles;
  readonly #store: Store;
  readonly #writes = new WriteQueue(new Latencies());
  /** Whether each order has been acknowledged. */
  readonly #orders: boolean[] = [];

  /** Creates the store's first files, which are durable at time 0. */
  constructor(options: Options) {
    const { trace } = options;
    this.#disk = new FaultyFiles({ durability: 'manual', trace });
    const store = Store.open({ ...options, files: tracedFiles(this.#disk, trace) });
    store.write(new Batch().put(utf8('shop'), utf8('open')), 'full');
    while (this.#disk.syncsPending > 0) this.#disk.completeSync();
    store.onDurable = () => this.#writes.durable(store.durableSequence, undefined);
    this.#store = store;
  }

  /** Queues the next order. `onAcknowledged` is called when the store acknowledges it. */
  submit(sync: SyncMode, onAcknowledged: () => void): void {
    const nth = this.#orders.push(false) - 1;
    const payload = new Batch().put(utf8(orderKey(nth)), utf8('one crab')).bytes;
    const resolve = () => {
      this.#orders[nth] = true;
      onAcknowledged();
    };
    const reject = (error: unknown) => {
      throw error;
    };
    this.#writes.push({
      payload,
      sync,
      openEnded: undefined,
      waitsForTask: false,
      resolve,
      reject,
    });
  }

  /** Applies any queued writes as one group, and reports whether there were any. */
  commit(nowTicks: number): boolean {
    const group = this.#writes.takeGroup();
    if (!group[0]) return false;
    const payloads = group.map(({ payload }) => payload);
    const sequence = this.#store.writeGroup(payloads, group[0].sync);
    this.#writes.applied(group, sequence, this.#store.durableSequence);
    this.#beginSync(nowTicks);
    return true;
  }

  /** Syncs the log. As for `commit`, the disk must be idle. */
  sync(nowTicks: number): void {
    this.#store.sync();
    this.#beginSync(nowTicks);
  }

  completeSync(): void {
    this.#disk.completeSync(1);
    this.#beginSync(this.syncDoneTicks);
  }

  /** Cuts the power, which loses all unsynced data, and reads every order after the recovery. */
  crash(): { readonly recovered: number; readonly lost: number } {
    this.#disk.powerCut();
    const store = Store.open({ files: this.#disk.restart({ policy: 'lose-all' }) });
    const missing = this.#orders.filter((_, nth) => !store.get(utf8(orderKey(nth))));
    return {
      recovered: this.#orders.length - missing.length,
      lost: missing.filter(Boolean).length,
    };
  }

  /** Starts the oldest pending sync, if there is one. */
  #beginSync(nowTicks: number): void {
    this.syncDoneTicks = this.#disk.syncsPending > 0 ? nowTicks + SYNC_TICKS : NEVER;
  }
}
