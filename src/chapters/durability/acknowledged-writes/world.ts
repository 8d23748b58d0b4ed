// The world of the acknowledged-writes figure: a client, a store and a faulty disk.
//
// Each write is a 180-byte order with sync mode none, normal or full. Its log record is 219 bytes,
// so records never line up with sectors.
//
// Setup opens the store and durably writes order 0, so the log already exists and the first visible
// event comes from the client. The figure omits file reads and events about files other than logs
// (the only manifest does not change here).

import type { SyncMode } from '../../../kit/engine.ts';
import type { Context, Cut } from '../../../kit/play/scenario.ts';
import {
  applyStoreAction,
  createStoreWorld,
  cutPower,
  type StoreFigureEvent,
  type StoreWorld,
  type Survival,
} from '../../../systems/store/world.ts';

/** The limit on unsynced bytes with sync 'normal'. The engine's default is 1 MiB. */
export const SYNC_EVERY_BYTES = 512;
/** A database syncs the writes with sync 'normal' after this long without another. */
export const IDLE_MS = 100;
/** Large enough for all of the figure's writes. Every restart allocates a new memtable. */
const MEMTABLE_BYTES = 16 << 10;
const VALUE = 'one crab, boiled. '.repeat(10);

export type OrdersAction =
  | {
      readonly do: 'write';
      readonly sync: SyncMode;
      /** Two orders share one append. */
      readonly isGroup?: boolean;
      /** No order follows for IDLE_MS. */
      readonly pauses?: boolean;
    }
  /** Sets whether the disk acknowledges syncs without writing the data. */
  | { readonly do: 'lie'; readonly lies: boolean }
  | { readonly do: 'fail-sync' }
  | { readonly do: 'restart'; readonly survive: Survival; readonly luck?: number }
  | Cut;

export type OrdersEvent =
  | StoreFigureEvent
  /** The clients stop writing while a write with sync 'normal' is not durable. */
  | { readonly type: 'client.pause' }
  /** The disk starts or stops lying. */
  | { readonly type: 'disk.habit'; readonly lies: boolean }
  /** The next sync will fail with an error. */
  | { readonly type: 'disk.plan' };

export class OrdersWorld {
  readonly #world: StoreWorld;
  #trace: (event: OrdersEvent) => void;

  /** The events of setup go to `traceSetup`, and are not part of the run. */
  constructor(context: Context<OrdersEvent>, traceSetup: (event: OrdersEvent) => void = () => {}) {
    this.#trace = traceSetup;
    const trace = (event: StoreFigureEvent) => {
      if (isShown(event)) this.#trace(event);
    };
    this.#world = createStoreWorld(
      { ...context, trace },
      { syncEveryBytes: SYNC_EVERY_BYTES, memtableBytes: MEMTABLE_BYTES },
    );
    this.apply({ do: 'write', sync: 'full' });
    this.#trace = context.trace;
  }

  apply(action: OrdersAction): void {
    const world = this.#world;
    switch (action.do) {
      case 'write': {
        const ids = action.isGroup ? [world.writes, world.writes + 1] : [world.writes];
        applyStoreAction(world, { ...action, operations: ids.map((id) => [`order-${id}`, VALUE]) });
        if (action.pauses && action.sync === 'normal') this.#syncWhenIdle();
        break;
      }
      case 'lie':
        world.disk.lie(action.lies);
        this.#trace({ type: 'disk.habit', lies: action.lies });
        break;
      case 'fail-sync':
        world.disk.failNext('sync', 'FERRIS_IO');
        this.#trace({ type: 'disk.plan' });
        break;
      default:
        applyStoreAction(world, action);
    }
  }

  cutPower(): void {
    cutPower(this.#world);
  }

  /** Replaces the timer in engine/api/local/deferred-sync.ts, which needs a real clock. */
  #syncWhenIdle(): void {
    const { store } = this.#world;
    if (!store?.isWritable || store.durableSequence === store.lastSequence) return;
    this.#trace({ type: 'client.pause' });
    applyStoreAction(this.#world, { do: 'sync' });
  }
}

function isShown(event: StoreFigureEvent): boolean {
  if (event.type === 'file.read') return false;
  if ('file' in event) return String(event.file).endsWith('.wal');
  return !/^(manifest|superblock|table)\./.test(event.type);
}
