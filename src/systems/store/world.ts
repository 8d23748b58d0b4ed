// The world of the durability and recovery figures: a store on a simulated disk, and a client that
// writes to it.
//
//     client ──> Store ──> traced files ──> faulty disk
//       └────────── all of them write to one trace ────────────┘
//
// The client traces its requests and their results, so a figure can compare the acknowledged writes
// with the contents of the store.

import {
  Batch,
  type EngineEvent,
  FaultyFiles,
  FerrisError,
  Random,
  type RecoveryMode,
  type RestartOptions,
  Store,
  type StoreOptions,
  type SyncMode,
  text,
  tracedFiles,
  utf8,
} from '../../kit/engine.ts';
import type { Context, Cut } from '../../kit/play/scenario.ts';

/** One operation in a batch: a key and its value, or null for a delete. */
export type ClientOperation = readonly [key: string, value: string | null];

/** Trace events of the store's client. */
export type ClientEvent =
  | {
      readonly type: 'client.write';
      readonly write: number;
      readonly operations: readonly ClientOperation[];
      readonly sync: SyncMode;
    }
  /** Opening the store or writing to it threw this error. */
  | { readonly type: 'client.refused'; readonly code: string; readonly message: string }
  | { readonly type: 'client.read'; readonly key: string; readonly value: string | null };

export type StoreFigureEvent = EngineEvent | ClientEvent;

export type StoreAction =
  | {
      readonly do: 'write';
      readonly operations: readonly ClientOperation[];
      readonly sync: SyncMode;
      /** Submits each operation as a separate write, in one group commit. */
      readonly isGroup?: boolean;
    }
  | { readonly do: 'sync' }
  | { readonly do: 'flush' }
  | { readonly do: 'get'; readonly key: string }
  | Cut
  /** Restores power and runs recovery. `survive` selects which unsynced bytes remain. */
  | {
      readonly do: 'restart';
      readonly survive: Survival;
      /** The seed for `chance`. Defaults to the world's seed. */
      readonly luck?: number;
      readonly recovery?: RecoveryMode;
      /** Replaces `survive`. Only a world can set it, because a link cannot hold a function. */
      readonly policy?: RestartOptions['policy'] & {};
    }
  | { readonly do: 'rot'; readonly file: string; readonly offset: number; readonly bit: number };

/** `chance` is random. `torn` keeps the first half of every unsynced sector. */
export type Survival = 'nothing' | 'torn' | 'chance' | 'everything';

const POLICIES: Record<Survival, RestartOptions['policy'] & {}> = {
  nothing: 'lose-all',
  torn: { sector: () => 'torn' },
  chance: 'random',
  everything: 'keep-all',
};

export interface StoreWorld {
  readonly trace: (event: StoreFigureEvent) => void;
  readonly options: Omit<StoreOptions, 'files' | 'trace'>;
  disk: FaultyFiles;
  store: Store | undefined;
  writes: number;
}

/** Options for the disk and the store. Sizes are deliberately tiny, and labels should say so. */
export interface StoreWorldOptions extends Omit<StoreOptions, 'files' | 'trace'> {
  /** Makes the disk acknowledge syncs without persisting anything. */
  readonly syncLies?: boolean;
}

export function createStoreWorld(
  { seed, trace }: Context<StoreFigureEvent>,
  options: StoreWorldOptions = {},
): StoreWorld {
  const world = prepareStoreWorld({ seed, trace }, options);
  openStore(world);
  return world;
}

/** Creates the world without opening the store, for figures that cut the power during opening. */
export function prepareStoreWorld(
  { seed, trace }: Pick<Context<StoreFigureEvent>, 'seed' | 'trace'>,
  { syncLies = false, ...options }: StoreWorldOptions = {},
): StoreWorld {
  const random = new Random(seed).fork('disk');
  const disk = new FaultyFiles({ random, trace, syncLies });
  return { trace, options: { seed, ...options }, disk, store: undefined, writes: 0 };
}

/** Performs one action. Errors from the store become events, so that the reader sees them. */
export function applyStoreAction(world: StoreWorld, action: StoreAction): void {
  try {
    perform(world, action);
  } catch (error) {
    if (!(error instanceof FerrisError) || error.code === 'FERRIS_POWER_CUT') throw error;
    world.trace({ type: 'client.refused', code: error.code, message: error.message });
  }
}

/** Cuts the power: the in-memory state is lost, and the disk fails every call. */
export function cutPower(world: StoreWorld): void {
  world.store = undefined;
  world.disk.powerCut();
}

function perform(world: StoreWorld, action: StoreAction): void {
  switch (action.do) {
    case 'write':
      write(world, action);
      break;
    case 'sync':
      world.store?.sync();
      break;
    case 'flush':
      world.store?.flush();
      break;
    case 'get':
      read(world, action.key);
      break;
    case 'restart':
      cutPower(world);
      world.disk = action.policy
        ? world.disk.restart({ policy: action.policy })
        : restartDisk(world.disk, action.survive, action.luck);
      openStore(world, action.recovery);
      break;
    case 'rot':
      world.disk.rot(action.file, action.offset, action.bit);
      break;
    case 'cut':
      break;
  }
}

/** Restores power to a disk. `luck` seeds the outcome of `chance`. */
export function restartDisk(disk: FaultyFiles, survive: Survival, luck?: number): FaultyFiles {
  return disk.restart({
    policy: POLICIES[survive],
    ...(luck !== undefined && { random: new Random(luck) }),
  });
}

/** Opens the store from the disk's contents, which runs recovery. */
export function openStore(world: StoreWorld, recovery?: RecoveryMode): void {
  const { trace, options, disk } = world;
  const files = tracedFiles(disk, trace);
  world.store = Store.open({ ...options, ...(recovery && { recovery }), files, trace });
}

export function toBatch(operations: readonly ClientOperation[]): Batch {
  const batch = new Batch();
  for (const [key, value] of operations) {
    if (value === null) batch.delete(utf8(key));
    else batch.put(utf8(key), utf8(value));
  }
  return batch;
}

/** Returns the value of a key as text, or null if the key does not exist. */
export function readText(store: Store, key: string): string | null {
  const value = store.get(utf8(key));
  return value === undefined ? null : text(value);
}

function write(world: StoreWorld, action: Extract<StoreAction, { do: 'write' }>): void {
  if (world.store === undefined) return;
  const { operations: all, sync, isGroup } = action;
  const writes = isGroup ? all.map((operation) => [operation]) : [all];
  for (const operations of writes)
    world.trace({ type: 'client.write', write: world.writes++, operations, sync });
  const payloadOf = (operation: ClientOperation) => toBatch([operation]).bytes;
  if (isGroup) world.store.writeGroup(all.map(payloadOf), sync);
  else world.store.write(toBatch(all), sync);
}

function read({ store, trace }: StoreWorld, key: string): void {
  if (store !== undefined) trace({ type: 'client.read', key, value: readText(store, key) });
}

export const SURVIVALS = Object.keys(POLICIES) as Survival[];

/** The label of the button for each kind of restart. */
export const RESTART_LABELS: Record<Survival, string> = {
  nothing: 'Restart: all lost',
  torn: 'Restart: torn',
  chance: 'Restart: random',
  everything: 'Restart: all kept',
};
