// The scenarios of the manifest figure and of its exercise.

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
  cutPower: (world) => world.cut(),

  initial: NOTHING_YET,
  project: projectManifest,

  opening: [
    'The disk is empty. The store will record which files belong to the database as it creates them.',
  ],
  narrate: narrateManifest,
  caption: captionOfManifest,
  mark: ({ event }) => MARKS[event.type],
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
  prompt: () => [
    'The manifest lists three tables. Press “Crash a compaction” to cut the power while they are being replaced.',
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
  buttons: (state) =>
    buttons(state).map((one) => ({ ...one, isSuggested: one.action.do === 'cut' })),
  prompt: () => [
    'The compaction has finished. Go back to one of its steps, and press “Cut the power”.',
  ],
};

const MARKS: Partial<Record<ManifestEvent['type'], Mark>> = {
  'manifest.edit': { kind: 'sync', label: 'an edit is durable' },
  'superblock.write': { kind: 'fork', label: 'the superblocks are switched' },
  'compaction.begin': { kind: 'write', label: 'a compaction' },
  'client.fill': { kind: 'write', label: 'the client writes' },
  'power.cut': { kind: 'crash', label: 'the power is cut' },
};

const LABELS = {
  open: 'Open the store',
  fill: 'Write and flush',
  compact: 'Compact',
  crash: 'Crash a compaction',
  scan: 'Begin a scan',
  'end-scan': 'End the scan',
  reopen: 'Close and reopen',
  cut: 'Cut the power',
} as const;

function label(action: ManifestAction): string {
  if (action.do === 'restart')
    return `Restart, unsynced ${action.survive === 'nothing' ? 'lost' : 'kept'}`;
  return LABELS[action.do];
}

/** As many as the picture has room for. */
const FILLS_MAX = 12;

function buttons(state: ManifestState): ActionButton<ManifestAction>[] {
  const { phase, fills, isScanning } = state;
  const off = phase === 'running' ? undefined : 'The machine has no power.';
  const running = phase === 'off' ? undefined : 'The machine is running.';
  return [
    { action: FILL, unavailable: fills < FILLS_MAX ? off : 'The figure has no room for more.' },
    { action: { do: 'compact' }, unavailable: off },
    { action: { do: 'scan' }, unavailable: isScanning ? 'A scan is already open.' : off },
    { action: { do: 'end-scan' }, unavailable: isScanning ? off : 'No scan is open.' },
    { action: { do: 'reopen' }, unavailable: off },
    { action: { do: 'cut' }, kind: 'fault', unavailable: running ? undefined : off },
    { action: { do: 'restart', survive: 'nothing' }, unavailable: running },
    { action: { do: 'restart', survive: 'everything' }, unavailable: running },
  ];
}

function crashButton(state: ManifestState, when: CrashPoint): ActionButton<ManifestAction> {
  const unavailable = state.version.length < 2 ? 'A compaction needs two tables.' : undefined;
  return { action: { do: 'crash', when }, kind: 'fault', unavailable };
}
