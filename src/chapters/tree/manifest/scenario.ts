// The scenarios of the manifest figure and of its exercise.

import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, CUT, oneOf } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { captionOfManifest } from './caption.ts';
import { type ManifestState, NOTHING_YET, projectManifest } from './projection.ts';
import { narrateManifest } from './story.ts';
import {
  type CrashPoint,
  type ManifestAction,
  type ManifestEvent,
  ManifestWorld,
  type Survival,
} from './world.ts';

export type ManifestScenario = Scenario<
  ManifestWorld,
  ManifestAction,
  ManifestState,
  ManifestEvent
>;

const FILL: ManifestAction = { do: 'fill' };
/** The actions that precede the compaction. */
export const THREE_TABLES: readonly ManifestAction[] = [{ do: 'open' }, FILL, FILL, FILL];
const CRASH_POINTS: readonly CrashPoint[] = ['after', 'before'];

const store: ManifestScenario = {
  id: 'manifest',
  version: 1,
  seed: 1,
  script: [...THREE_TABLES, { do: 'compact' }, { do: 'reopen' }, FILL],

  create: (context) => new ManifestWorld(context),
  apply: (world, action) => world.apply(action),
  cut: (world) => world.cut(),

  initial: NOTHING_YET,
  project: projectManifest,

  opening: [
    'The disk is empty. The store will record which files belong to the database as it creates them.',
  ],
  narrate: narrateManifest,
  caption: captionOfManifest,
  mark,
  label,
  buttons,
  parse: actionParser<ManifestAction>({
    open: {},
    fill: {},
    compact: {},
    crash: { when: oneOf(CRASH_POINTS) },
    scan: {},
    'end-scan': {},
    reopen: {},
    cut: CUT,
    restart: { survive: oneOf(['nothing', 'everything']) },
  }),
};

export const manifest: ManifestScenario = {
  ...store,
  buttons: (state) => [...CRASH_POINTS.map((when) => crashButton(state, when)), ...buttons(state)],
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'compaction.begin'),
  posed: () => [
    'The manifest lists three tables. Press Crash a compaction to cut the power while they are being replaced.',
  ],
};

/**
 * The exercise: three tables in level 0 and a reopened store, whose next edit starts a manifest.
 */
export const betweenSteps: ManifestScenario = {
  ...store,
  id: 'between-two-steps',
  script: [...THREE_TABLES, { do: 'reopen' }, { do: 'compact' }],
  opening: [
    'The store is about to write three tables and compact them. Choose where to cut the power.',
  ],
};

function mark({ event }: Recorded<ManifestEvent>): Mark | undefined {
  switch (event.type) {
    case 'manifest.edit':
      return { kind: 'sync', label: 'an edit is durable' };
    case 'superblock.write':
      return { kind: 'fork', label: 'the superblocks are switched' };
    case 'compaction.begin':
      return { kind: 'write', label: 'a compaction' };
    case 'client.fill':
      return { kind: 'write', label: 'the client writes' };
    case 'power.cut':
      return { kind: 'crash', label: 'the power is cut' };
    default:
      return undefined;
  }
}

function label(action: ManifestAction): string {
  switch (action.do) {
    case 'open':
      return 'Open the store';
    case 'fill':
      return 'Write and flush';
    case 'compact':
      return 'Compact';
    case 'crash':
      return 'Crash a compaction';
    case 'scan':
      return 'Begin a scan';
    case 'end-scan':
      return 'End the scan';
    case 'reopen':
      return 'Close and reopen';
    case 'cut':
      return 'Cut the power';
    case 'restart':
      return action.survive === 'nothing' ? 'Restart, unsynced lost' : 'Restart, unsynced kept';
  }
}

/** As many as the picture has room for. */
const FILLS_MAX = 12;

function buttons(state: ManifestState): ActionButton<ManifestAction>[] {
  const on = state.phase === 'running';
  const off = on ? {} : { unavailable: 'The machine has no power.' };
  const running = { unavailable: 'The machine is running.' };
  const full = state.fills < FILLS_MAX ? off : { unavailable: 'The figure has no room for more.' };
  const restart = (survive: Survival): ActionButton<ManifestAction> => {
    return { action: { do: 'restart', survive }, ...(state.phase === 'off' ? {} : running) };
  };
  return [
    { action: { do: 'fill' }, ...full },
    { action: { do: 'compact' }, ...off },
    {
      action: { do: 'scan' },
      ...(state.isScanning ? { unavailable: 'A scan is already open.' } : off),
    },
    {
      action: { do: 'end-scan' },
      ...(state.isScanning ? off : { unavailable: 'No scan is open.' }),
    },
    { action: { do: 'reopen' }, ...off },
    { action: { do: 'cut' }, kind: 'fault', ...(state.phase === 'off' ? off : {}) },
    restart('nothing'),
    restart('everything'),
  ];
}

function crashButton(state: ManifestState, when: CrashPoint): ActionButton<ManifestAction> {
  const unavailable = state.version.length < 2 ? 'A compaction needs two tables.' : undefined;
  return { action: { do: 'crash', when }, kind: 'fault', unavailable };
}
