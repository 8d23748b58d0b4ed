// The scenarios of the manifest figure and of its exercise.

import type { Recorded } from '../../../kit/engine.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { captionOfManifest } from './caption.ts';
import { type ManifestState, NOTHING_YET, projectManifest } from './projection.ts';
import { type ManifestAction, type ManifestEvent, ManifestWorld, type Survival } from './world.ts';

export type ManifestScenario = Scenario<
  ManifestWorld,
  ManifestAction,
  ManifestState,
  ManifestEvent
>;

const FILL: ManifestAction = { do: 'fill' };

const store: ManifestScenario = {
  id: 'manifest',
  version: 1,
  seed: 1,
  script: [{ do: 'open' }, FILL, FILL, FILL, { do: 'compact' }, { do: 'reopen' }, FILL],

  create: (context) => new ManifestWorld(context),
  apply: (world, action) => world.apply(action),
  cut: (world) => world.cut(),

  initial: NOTHING_YET,
  project: projectManifest,

  opening: [
    'The disk is empty. The store will record which files belong to the database as it creates them.',
  ],
  caption: captionOfManifest,
  mark,
  label,
  buttons,
  parse,
};

export const manifest: ManifestScenario = {
  ...store,
  poster: (entries) => firstDeletion(entries),
  posed: () => [
    'A compaction has replaced three tables with one in a single manifest edit. The old files are still on disk. If the power fails now, which tables will the store use?',
  ],
};

/**
 * The exercise: three tables in level 0 and a reopened store, whose next edit starts a manifest.
 */
export const betweenSteps: ManifestScenario = {
  ...store,
  id: 'between-two-steps',
  script: [{ do: 'open' }, FILL, FILL, FILL, { do: 'reopen' }, { do: 'compact' }],
  opening: [
    'The store is about to write three tables and compact them. Choose where to cut the power.',
  ],
  poster: (entries) => entries.length,
};

/** Returns the cursor at which the compaction's edit is durable but its inputs still exist. */
function firstDeletion(entries: readonly Recorded<ManifestEvent>[]): number {
  const isOfTable = ({ event }: Recorded<ManifestEvent>) =>
    event.type === 'store.obsolete' && event.file.endsWith('.sst');
  return entries.findIndex(isOfTable);
}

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

function parse(given: unknown): ManifestAction | undefined {
  const { do: name, after, survive } = given as Record<string, unknown>;
  switch (name) {
    case 'open':
    case 'fill':
    case 'compact':
    case 'scan':
    case 'end-scan':
    case 'reopen':
      return { do: name };
    case 'cut':
      if (after === undefined) return { do: 'cut' };
      return Number.isInteger(after) && (after as number) > 0
        ? { do: 'cut', after: after as number }
        : undefined;
    case 'restart':
      return survive === 'nothing' || survive === 'everything' ? { do: name, survive } : undefined;
    default:
      return undefined;
  }
}
