// The world of the recovery figures: a store, a client and a configurable disk.
//
//     disk     sets which unsynced bytes survive a power cut, and whether the disk lies
//     ...      the writes, flushes, power cuts and restarts of src/kit/worlds/store/world.ts
//
// After each restart the client scans the whole store, so the figures show the data that was
// actually recovered rather than a model of it.
//
// The sizes are tiny: logs rotate after 256 bytes, and sync 'normal' syncs every 64 bytes. In a
// real store both are measured in mebibytes.

import { FerrisError, text } from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import {
  applyStoreAction,
  cutPower,
  openStore,
  prepareStoreWorld,
  type StoreAction,
  type StoreFigureEvent,
  type StoreWorld,
  type Survival,
} from '../../../kit/worlds/store/world.ts';

/** The disk's treatment of unsynced bytes in a power cut. */
export interface DiskChoice {
  readonly keeps: Survival;
  /** Selects the random outcome when `keeps` is 'chance'. */
  readonly roll: number;
  /** True if the disk acknowledges syncs without writing the data. */
  readonly lies: boolean;
}

export type CrashAction = StoreAction | ({ readonly do: 'disk' } & DiskChoice);

export type CrashEvent =
  | StoreFigureEvent
  | ({ readonly type: 'client.disk' } & DiskChoice)
  /** The result of a full scan after recovery. */
  | { readonly type: 'client.map'; readonly entries: readonly MapEntry[] };

export type MapEntry = readonly [key: string, value: string];

export const HONEST_DISK: DiskChoice = { keeps: 'chance', roll: 11, lies: false };

const LOG_BYTES = 256;
const SYNC_EVERY_BYTES = 64;
const SIZES = {
  logBytes: LOG_BYTES,
  syncEveryBytes: SYNC_EVERY_BYTES,
  memtableBytes: 2048,
  blockBytes: 128,
};

export class CrashWorld {
  readonly #context: Context<CrashEvent>;
  #world: StoreWorld;

  constructor(context: Context<CrashEvent>) {
    this.#context = context;
    this.#world = prepareStoreWorld(context, SIZES);
  }

  apply(action: CrashAction): void {
    if (action.do === 'disk') this.#startOn(action);
    else applyStoreAction(this.#world, action);
    if (action.do === 'restart') this.#scanAll();
  }

  cutPower(): void {
    cutPower(this.#world);
  }

  #startOn({ keeps, roll, lies }: DiskChoice): void {
    this.#context.trace({ type: 'client.disk', keeps, roll, lies });
    this.#world = prepareStoreWorld(this.#context, { ...SIZES, syncLies: lies });
    openStore(this.#world);
  }

  #scanAll(): void {
    const { store } = this.#world;
    if (store === undefined) return;
    const entries: MapEntry[] = [];
    try {
      const scan = store.scan();
      while (scan.next()) entries.push([text(scan.key), text(scan.value)]);
    } catch (error) {
      if (!(error instanceof FerrisError) || error.code === 'FERRIS_POWER_CUT') throw error;
      this.#context.trace({ type: 'client.refused', code: error.code, message: error.message });
      return;
    }
    this.#context.trace({ type: 'client.map', entries });
  }
}
