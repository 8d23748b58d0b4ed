// The simulation behind the recovery figures: a store, a client and a configurable disk.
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
import { actionParser, boolean, integer, oneOf } from '../../../kit/play/action-schema.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import {
  applyStoreAction,
  cutPower,
  openStore,
  parseStoreAction,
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

export interface CrashWorld {
  readonly context: Context<CrashEvent>;
  machine: StoreWorld;
}

export function createCrashWorld(context: Context<CrashEvent>): CrashWorld {
  return { context, machine: prepareStoreWorld(context, SIZES) };
}

export function applyCrashAction(world: CrashWorld, action: CrashAction): void {
  if (action.do === 'disk') {
    const { keeps, roll, lies } = action;
    world.context.trace({ type: 'client.disk', keeps, roll, lies });
    world.machine = prepareStoreWorld(world.context, { ...SIZES, syncLies: lies });
    openStore(world.machine);
    return;
  }
  applyStoreAction(world.machine, action);
  if (action.do === 'restart') readEverything(world);
}

export function cutCrashWorld(world: CrashWorld): void {
  cutPower(world.machine);
}

function readEverything({ context, machine }: CrashWorld): void {
  if (machine.store === undefined) return;
  const entries: MapEntry[] = [];
  try {
    const scan = machine.store.scan();
    while (scan.next()) entries.push([text(scan.key), text(scan.value)]);
  } catch (error) {
    if (!(error instanceof FerrisError) || error.code === 'FERRIS_POWER_CUT') throw error;
    context.trace({ type: 'client.refused', code: error.code, message: error.message });
    return;
  }
  context.trace({ type: 'client.map', entries });
}

const KEEPS: readonly Survival[] = ['nothing', 'torn', 'chance', 'everything'];
export const ROLL_MAX = 9999;

const parseDisk = actionParser<Extract<CrashAction, { do: 'disk' }>>({
  disk: { keeps: oneOf(KEEPS), roll: integer(0, ROLL_MAX), lies: boolean },
});

/** Validates an action from untrusted data. Returns undefined if it is invalid. */
export function parseCrashAction(given: unknown): CrashAction | undefined {
  return parseDisk(given) ?? parseStoreAction(given);
}
