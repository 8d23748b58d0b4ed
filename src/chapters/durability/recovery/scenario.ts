// The two scenarios of the recovery figures: a run that can crash at any event, and a single
// recovery shown step by step.

import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { DURABLE } from '../../../kit/text/concepts.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import { CLIENT_EVENTS } from '../../../systems/store/client-events.ts';
import type { ClientOperation } from '../../../systems/store/world.ts';
import { ACTIONS } from './actions.ts';
import { type CrashState, NO_CRASH, projectCrash } from './projection.ts';
import { narrate } from './story.ts';
import { type CrashAction, type CrashEvent, CrashWorld, type Restart } from './world.ts';

const WRITES_MAX = 7;
/** The key for writes that the reader adds. The script does not use it. */
const READERS_KEY = 'flo';

function write(sync: 'none' | 'normal' | 'full', ...operations: ClientOperation[]): CrashAction {
  return { do: 'write', operations, sync };
}

const HONEST_DISK: CrashAction = { do: 'disk', lies: false };
export const CUT: CrashAction = { do: 'cut' };
/** Tears the fifth record. */
export const TORN: Restart = { do: 'restart', survive: 'torn', tears: 4 };

/** Six writes, of which a power cut can tear any of the last three. */
export const crashAnywhere = defineScenario<CrashWorld, CrashAction, CrashState, CrashEvent>({
  id: 'crash-anywhere',
  version: 2,
  script: [
    HONEST_DISK,
    write('none', ['ann', '10']),
    write('none', ['sam', '20']),
    write('full', ['joe', '30']),
    write('none', ['ann', '5']),
    write('none', ['eve', '40']),
    write('none', ['sam', '25']),
  ],
  setupCount: 1,
  actions: ACTIONS,

  create: (context) => new CrashWorld(context),
  cutPower: (world) => world.cutPower(),

  initial: NO_CRASH,
  project: projectCrash,

  opening: 'A new store is about to open on an empty disk.',
  prompt:
    'The store has made six writes, and has synced the first three. Cut the power, or select an unsynced record to tear it.',
  narrate,
  events: {
    ...CLIENT_EVENTS,
    'client.disk': ({ lies }) =>
      lies
        ? sentence`This disk lies: it reports data as ${DURABLE} without writing it.`
        : 'The store opens on an empty disk.',
  },

  buttons,
});

/** A flush, a torn tail, and the recovery that follows. */
export const recoverySteps: typeof crashAnywhere = {
  ...crashAnywhere,
  id: 'recovery-steps',
  script: [
    HONEST_DISK,
    write('full', ['ann', '10']),
    write('full', ['sam', '20']),
    { do: 'flush' },
    write('none', ['joe', '30']),
    write('full', ['ann', '5']),
    write('none', ['eve', '40']),
    CUT,
    TORN,
  ],
  setupCount: 4,
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'power.cut') + 1,
  prompt: 'The power has failed before write 5 was synced. Restart to follow recovery.',
};

function buttons({ store }: CrashState): ActionButton<CrashAction>[] {
  const count = store.writes.length;
  const full = count >= WRITES_MAX ? 'The figure is full.' : undefined;
  const cannotWrite = store.phase === 'running' ? full : 'The store is not running.';
  const off = store.files.power === 'off' ? 'The machine has no power.' : undefined;
  const running = off ? undefined : 'The machine is running.';
  return [
    {
      action: write('full', [READERS_KEY, String((count + 1) * 10)]),
      label: 'Write',
      unavailable: cannotWrite,
    },
    { action: CUT, kind: 'fault', unavailable: off },
    { action: TORN, label: 'Restart', unavailable: running },
  ];
}
