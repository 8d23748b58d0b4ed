// The scenario of the acknowledged-writes figure: a client, a store and a faulty disk.
//
// Each write is a 180-byte order with sync mode none, normal or full. Its log record is 219 bytes,
// so records never line up with sectors.
//
// Setup opens the store and durably writes order 0, so the log already exists and the first visible
// event comes from the client. The figure omits file reads and events about files other than logs
// (the only manifest does not change here).

import { type Recorded, Recorder, type SyncMode } from '../../../kit/engine.ts';
import { actionParser, boolean, CUT, oneOf } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Context, Cut, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { NO_STORE } from '../../../kit/worlds/projections/store.ts';
import {
  applyStoreAction,
  createStoreWorld,
  cutPower,
  type StoreFigureEvent,
  type StoreWorld,
  type Survival,
} from '../../../kit/worlds/store/world.ts';
import { caption, OPENING } from './caption.ts';
import {
  clientWrites,
  type PromiseEvent,
  type PromiseState,
  projectPromise,
} from './projection.ts';
import { narrate } from './story.ts';

/** The number of rows that fit in the figure. */
const WRITES_MAX = 6;
/** The limit on unsynced bytes with sync 'normal'. The engine's default is 1 MiB. */
export const SYNC_EVERY_BYTES = 512;

/** Large enough for all of the figure's writes. Every restart allocates a new memtable. */
const MEMTABLE_BYTES = 16 << 10;
const SEED = 7;
const VALUE = 'one crab, boiled. '.repeat(10);
export const SYNCS: readonly SyncMode[] = ['none', 'normal', 'full'];
const SURVIVALS: readonly Survival[] = ['everything', 'nothing', 'torn', 'chance'];

export type PromiseAction =
  | { readonly do: 'write'; readonly sync: SyncMode }
  /** Sets whether the disk acknowledges syncs without writing the data. */
  | { readonly do: 'lie'; readonly lies: boolean }
  | { readonly do: 'fail-sync' }
  | { readonly do: 'restart'; readonly survive: Survival }
  | Cut;

interface World {
  readonly store: StoreWorld;
  readonly trace: (event: PromiseEvent) => void;
}

function create({ seed, trace, stamp }: Context<PromiseEvent>): World {
  let begun = false;
  const onEvent = (event: StoreFigureEvent) => {
    if (begun && isShown(event)) trace(event);
  };
  const store = openShop({ seed, trace: onEvent, stamp });
  begun = true;
  return { store, trace };
}

/** Opens a store and writes order 0. */
function openShop(context: Context<StoreFigureEvent>): StoreWorld {
  const world = createStoreWorld(context, {
    syncEveryBytes: SYNC_EVERY_BYTES,
    memtableBytes: MEMTABLE_BYTES,
  });
  writeOrder(world, 'full');
  return world;
}

function writeOrder(world: StoreWorld, sync: SyncMode): void {
  applyStoreAction(world, { do: 'write', operations: [[`order-${world.writes}`, VALUE]], sync });
}

function isShown(event: StoreFigureEvent): boolean {
  if (event.type === 'file.read') return false;
  if ('file' in event) return String(event.file).endsWith('.wal');
  return !/^(manifest|superblock|table)\./.test(event.type);
}

/** Computes the state after setup, before the first visible event. */
function before(): PromiseState {
  const recorder = new Recorder<StoreFigureEvent>();
  const trace = (event: StoreFigureEvent) => recorder.trace(event);
  openShop({ seed: SEED, trace, stamp: () => {} });
  const shown = recorder.entries.filter(({ event }) => isShown(event));
  const nothing: PromiseState = { store: NO_STORE, lies: false, syncWillFail: false };
  return shown.reduce(projectPromise, nothing);
}

function apply({ store, trace }: World, action: PromiseAction): void {
  switch (action.do) {
    case 'write':
      writeOrder(store, action.sync);
      break;
    case 'lie':
      store.disk.lie(action.lies);
      trace({ type: 'disk.habit', lies: action.lies });
      break;
    case 'fail-sync':
      store.disk.failNext('sync', 'FERRIS_IO');
      trace({ type: 'disk.plan' });
      break;
    case 'restart':
      applyStoreAction(store, { do: 'restart', survive: action.survive });
      break;
    case 'cut':
      break;
  }
}

export const promise: Scenario<World, PromiseAction, PromiseState, PromiseEvent> = {
  id: 'promise',
  version: 1,
  seed: SEED,
  script: [
    { do: 'write', sync: 'full' },
    { do: 'write', sync: 'full' },
    { do: 'write', sync: 'none' },
    { do: 'write', sync: 'full' },
  ],

  create,
  apply,
  cutPower: ({ store }) => cutPower(store),

  initial: before(),
  project: projectPromise,

  opening: OPENING,
  narrate,
  caption,
  mark,
  label,
  buttons,
  parse: actionParser<PromiseAction>({
    write: { sync: oneOf(SYNCS) },
    lie: { lies: boolean },
    'fail-sync': {},
    restart: { survive: oneOf(SURVIVALS) },
    cut: CUT,
  }),

  // The last order is in the page cache, but has not been acknowledged yet.
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'wal.append') + 1,
  prompt: () => [
    'The store has acknowledged orders 1 to 3, but order 3 is still only in memory. Cut the power.',
  ],
};

/** The same scenario with an empty script, as the starting point for exercises. */
export const promiseAtStart: typeof promise = { ...promise, script: [], prompt: () => OPENING };

function mark({ event }: Recorded<PromiseEvent>): Mark | undefined {
  if (event.type === 'client.write') return { kind: 'write', label: 'the client writes' };
  if (event.type === 'file.durable') return { kind: 'sync', label: 'the log is durable' };
  if (event.type === 'power.cut') return { kind: 'crash', label: 'the power is cut' };
  if (event.type === 'disk.error' || event.type === 'client.refused')
    return { kind: 'error', label: 'an error' };
  if (event.type === 'store.open.end') return { kind: 'sync', label: 'the store is open again' };
  return undefined;
}

const RESTARTS: Record<Survival, string> = {
  everything: 'Restart: all kept',
  nothing: 'Restart: all lost',
  torn: 'Restart: torn',
  chance: 'Restart: random',
};

function label(action: PromiseAction): string {
  switch (action.do) {
    case 'write':
      return `Write, sync ${action.sync}`;
    case 'lie':
      return action.lies ? 'Let the disk lie' : 'Make the disk honest';
    case 'fail-sync':
      return 'Fail the next sync';
    case 'restart':
      return RESTARTS[action.survive];
    case 'cut':
      return 'Cut the power';
  }
}

function buttons({ store, lies, syncWillFail }: PromiseState): ActionButton<PromiseAction>[] {
  const isOff = store.phase === 'off';
  const off = isOff ? 'The machine has no power.' : undefined;
  const unable = off ?? (store.phase === 'refused' ? 'The store could not be opened.' : undefined);
  const written = clientWrites(store).length;
  const full = written >= WRITES_MAX ? 'The figure is full.' : undefined;
  const running = isOff ? undefined : 'The machine is running.';
  const failing = syncWillFail ? 'The next sync will fail.' : undefined;
  return [
    ...SYNCS.map((sync) => ({
      action: { do: 'write', sync } as const,
      unavailable: unable ?? full,
    })),
    { action: { do: 'lie', lies: !lies }, kind: 'fault', unavailable: off },
    { action: { do: 'fail-sync' }, kind: 'fault', unavailable: off ?? failing },
    { action: { do: 'cut' }, kind: 'fault', unavailable: off, isSuggested: written > 0 },
    { action: { do: 'restart', survive: 'everything' }, unavailable: running },
    { action: { do: 'restart', survive: 'nothing' }, unavailable: running },
    { action: { do: 'restart', survive: 'torn' }, unavailable: running },
  ];
}
