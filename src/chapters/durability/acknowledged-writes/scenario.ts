// The scenario of the acknowledged-writes figure and its exercises.

import { Recorder, type SyncMode } from '../../../kit/engine.ts';
import { boolean, integer, oneOf, optional } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { DURABLE } from '../../../kit/text/concepts.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { CLIENT_EVENTS } from '../../../systems/store/client-events.ts';
import { NO_STORE } from '../../../systems/store/projections/store.ts';
import { RESTART_LABELS, SURVIVALS } from '../../../systems/store/world.ts';
import { clientWrites, type OrdersState, projectOrders } from './projection.ts';
import { narrate } from './story.ts';
import { IDLE_MS, type OrdersAction, type OrdersEvent, OrdersWorld } from './world.ts';

/** More orders would fill the memtable, and the figure draws no flush. */
export const WRITES_MAX = 40;
const SEED = 7;
export const SYNCS: readonly SyncMode[] = ['none', 'normal', 'full'];

export const acknowledgedWrites = defineScenario<
  OrdersWorld,
  OrdersAction,
  OrdersState,
  OrdersEvent
>({
  id: 'promise',
  seed: SEED,
  script: [
    { do: 'write', sync: 'full' },
    { do: 'write', sync: 'full' },
    { do: 'write', sync: 'none' },
    { do: 'write', sync: 'full' },
  ],
  actions: {
    write: {
      label: ({ sync, isGroup }) => `Write${isGroup ? ' two orders together' : ''}, sync ${sync}`,
      fields: { sync: oneOf(SYNCS), isGroup: optional(boolean), pauses: optional(boolean) },
    },
    lie: {
      label: ({ lies }) => (lies ? 'Let the disk lie' : 'Make the disk honest'),
      fields: { lies: boolean },
    },
    'fail-sync': 'Fail the next sync',
    restart: {
      label: ({ survive }) => RESTART_LABELS[survive],
      fields: { survive: oneOf(SURVIVALS), luck: optional(integer(0, 1000)) },
    },
    cut: 'Cut the power',
  },

  create: (context) => new OrdersWorld(context),
  cutPower: (world) => world.cutPower(),
  keepsPace: (action) => action.do === 'write' && action.pauses === true,

  initial: stateAfterSetup(),
  project: projectOrders,

  opening: 'The store is open. A client is about to write orders.',
  // The last order is in the page cache, but has not been acknowledged yet.
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'wal.append') + 1,
  prompt:
    'The store has acknowledged orders 1 to 3, but order 3 is still only in memory. Cut the power.',
  narrate,
  events: {
    ...CLIENT_EVENTS,
    'client.write': ({ write, sync }) =>
      sentence`A client writes order ${write} with sync ${code(sync)}.`,
    'client.pause': () => `No client writes for ${IDLE_MS} ms.`,
    'disk.habit': ({ lies }) =>
      lies
        ? sentence`The disk now lies: it reports data as ${DURABLE} without writing it.`
        : sentence`The disk is now honest: it writes data before reporting it as ${DURABLE}.`,
    'disk.plan': () => 'The next sync will fail with a disk error.',
  },

  buttons,
});

function stateAfterSetup(): OrdersState {
  const recorder = new Recorder<OrdersEvent>();
  const ignore = () => {};
  new OrdersWorld({ seed: SEED, trace: ignore, stamp: ignore }, (event) => recorder.trace(event));
  const empty: OrdersState = { store: NO_STORE, lies: false };
  return recorder.entries.reduce(projectOrders, empty);
}

function buttons({ store, lies }: OrdersState): ActionButton<OrdersAction>[] {
  const isOff = store.phase === 'off';
  const off = isOff ? 'The machine has no power.' : undefined;
  const unable = off ?? (store.phase === 'refused' ? 'The store could not be opened.' : undefined);
  const written = clientWrites(store).length;
  const full = written >= WRITES_MAX ? 'The figure is full.' : undefined;
  const running = isOff ? undefined : 'The machine is running.';
  return [
    ...SYNCS.map((sync) => ({
      action: { do: 'write', sync } as const,
      unavailable: unable ?? full,
    })),
    { action: { do: 'lie', lies: !lies }, kind: 'fault', unavailable: off },
    { action: { do: 'cut' }, kind: 'fault', unavailable: off, isSuggested: written > 0 },
    {
      action: { do: 'restart', survive: 'nothing' },
      label: 'Turn it on again',
      unavailable: running,
    },
  ];
}
