// The scenario of the hero figure. Customers send orders, the store confirms each one once it is
// durable, and the reader can cut the power at any event.
//
// The simulation runs a real store on a faulty disk. It keeps only the events that change the
// picture: orders, log records, syncs, memtable inserts, power changes and recovery. The chapters
// cover the creation of the log and the manifest. Every visible event is a possible crash point.

import { FileHeader, Random, type Recorded } from '../../../kit/engine.ts';
import { actionParser, CUT } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Context, Cut, Mark, Scenario } from '../../../kit/play/scenario.ts';
import {
  applyStoreAction,
  createStoreWorld,
  cutPower,
  type StoreFigureEvent,
  type StoreWorld,
} from '../../../kit/worlds/store/world.ts';
import { type CrashState, NO_ORDERS, projectCrash } from './projection.ts';
import { caption, narrate } from './story.ts';

/** The customers' orders, in sequence. No more orders are accepted after the last one. */
export const ORDERS = [
  'two coffees',
  'lemon cake',
  'a bagel',
  'green tea',
  'apple pie',
  'hot cocoa',
  'rye bread',
  'oat cookies',
] as const;

export type CrashAction = { readonly do: 'order' } | { readonly do: 'restart' } | Cut;

/** The simulated store and a count of its visible events. */
interface Shop {
  readonly world: StoreWorld;
  /** The event count seeds the disk, so the outcome of a power cut depends on its timing. */
  readonly told: { events: number };
  readonly seed: number;
}

type CrashScenario = Scenario<Shop, CrashAction, CrashState, StoreFigureEvent>;

export const crashHero: CrashScenario = {
  id: 'crash',
  version: 1,
  seed: 12,
  script: Array.from({ length: 4 }, () => ({ do: 'order' }) as const),

  create: open,

  apply(shop, action) {
    if (action.do === 'order') order(shop.world);
    if (action.do === 'restart') restart(shop);
  },

  cutPower: ({ world }) => cutPower(world),

  initial: NO_ORDERS,
  project: projectCrash,

  opening: ['This store has memory and a disk. Customers are about to send it orders.'],
  narrate,
  caption,
  mark,
  label,
  buttons,
  parse: actionParser<CrashAction>({ order: {}, restart: {}, cut: CUT }),

  // The last order is in the log, but is neither durable nor confirmed.
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'wal.append') + 1,
  prompt: () => ['The store has confirmed three orders and is writing a fourth. Cut the power.'],
};

function open({ seed, trace, stamp }: Context<StoreFigureEvent>): Shop {
  const told = { events: 0 };
  const listen = (event: StoreFigureEvent) => {
    if (!isShown(event)) return;
    told.events++;
    trace(event);
  };
  return { world: createStoreWorld({ seed, stamp, trace: listen }), told, seed };
}

function restart({ world, told, seed }: Shop): void {
  const luck = new Random(seed).fork(`power back after ${told.events}`).u32();
  applyStoreAction(world, { do: 'restart', survive: 'chance', luck });
}

function order(world: StoreWorld): void {
  const { writes } = world;
  const value = ORDERS[writes % ORDERS.length] as string;
  const operations = [[`order ${writes + 1}`, value]] as const;
  applyStoreAction(world, { do: 'write', operations, sync: 'full' });
}

/** Keeps the events in `SHOWN`, and file events about a log except for the sync of its header. */
function isShown(event: StoreFigureEvent): boolean {
  switch (event.type) {
    case 'file.sync':
      return isLog(event.file) && event.size > FileHeader.size;
    case 'file.durable':
      return isLog(event.file) && event.durableBytes > FileHeader.size;
    case 'power.file':
      return isLog(event.file);
    default:
      return SHOWN.has(event.type);
  }
}

const SHOWN: ReadonlySet<string> = new Set([
  'client.write',
  'wal.append',
  'memtable.insert',
  'store.write.acknowledge',
  'power.cut',
  'power.restored',
  'store.open.begin',
  'wal.replay.begin',
  'wal.replay.record',
  'wal.replay.bad',
  'wal.replay.end',
  'store.open.end',
] satisfies StoreFigureEvent['type'][]);

function isLog(file: string): boolean {
  return file.endsWith('.wal');
}

function mark({ event }: Recorded<StoreFigureEvent>): Mark | undefined {
  if (event.type === 'client.write') return { kind: 'write', label: `order ${event.write + 1}` };
  if (event.type === 'store.write.acknowledge')
    return { kind: 'sync', label: 'the order is confirmed' };
  if (event.type === 'power.cut') return { kind: 'crash', label: 'the power is cut' };
  return undefined;
}

function label(action: CrashAction): string {
  if (action.do === 'order') return 'Send an order';
  if (action.do === 'restart') return 'Turn it on again';
  return 'Cut the power';
}

function buttons({ phase, orders }: CrashState): ActionButton<CrashAction>[] {
  const off = phase === 'off' ? 'The power is off.' : undefined;
  const soldOut = orders.length >= ORDERS.length ? 'Sold out.' : undefined;
  return [
    { action: { do: 'order' }, unavailable: off ?? soldOut },
    { action: { do: 'cut' }, kind: 'fault', unavailable: off },
    { action: { do: 'restart' }, unavailable: off ? undefined : 'The power is on.' },
  ];
}
