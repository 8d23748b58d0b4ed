// The scenarios of the manifest figure and of its exercise.

import { oneOf } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { type ManifestState, NOTHING_YET, projectManifest } from './projection.ts';
import { MANIFEST_EVENTS, narrateManifest } from './story.ts';
import { tablesOf } from './view.ts';
import { type ManifestAction, type ManifestEvent, ManifestWorld } from './world.ts';

const FILL: ManifestAction = { do: 'fill' };
export const COMPACT: ManifestAction = { do: 'compact' };
/** The actions that precede the compaction. */
export const THREE_TABLES: readonly ManifestAction[] = [{ do: 'open' }, FILL, FILL, FILL];
/** As many as the figure has room for, besides the output of a compaction. */
const TABLES_MAX = 5;
const FILLS_MAX = 12;

export const manifest = defineScenario<ManifestWorld, ManifestAction, ManifestState, ManifestEvent>(
  {
    id: 'manifest',
    version: 2,
    setupCount: 1,
    script: [...THREE_TABLES, COMPACT],
    actions: {
      open: 'Open the store',
      fill: 'Add table',
      compact: 'Compact',
      scan: 'Begin a scan',
      'end-scan': 'End the scan',
      reopen: 'Close and reopen',
      cut: 'Cut the power',
      restart: {
        label: ({ survive }) => (survive === 'nothing' ? 'Restart' : 'Restart, unsynced kept'),
        fields: { survive: oneOf(['nothing', 'everything']) },
      },
    },
    create: (context) => new ManifestWorld(context),
    cutPower: (world) => world.cutPower(),
    keepsPace: (action) => action.do === 'compact',
    initial: NOTHING_YET,
    project: projectManifest,
    opening:
      'The disk is empty. The store will record which files belong to the database as it creates them.',
    poster: (entries) => entries.findIndex(({ event }) => event.type === 'compaction.begin'),
    prompt:
      'The manifest lists three tables. Press “Compact” to replace them with one, and cut the power at any moment.',
    narrate: narrateManifest,
    events: MANIFEST_EVENTS,
    buttons: (state) => [
      cutButton(state),
      state.phase === 'off' ? restartButton(state) : compactButton(state),
      fillButton(state),
    ],
  },
);

/** The exercise: three tables in level 0 and a reopened store, whose next edit starts a manifest. */
export const betweenSteps: typeof manifest = {
  ...manifest,
  id: 'between-two-steps',
  script: [...THREE_TABLES, { do: 'reopen' }, COMPACT],
  opening:
    'The store is about to write three tables and compact them. Choose where to cut the power.',
  // The output is durable after the two events of the directory's sync.
  poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'table.finish') + 3,
  prompt:
    'Choose a moment of this compaction with Step and Back, cut the power, restart, and compact again.',
  buttons: (state) => [
    { ...cutButton(state), isSuggested: false },
    restartButton(state),
    { action: COMPACT, unavailable: unlessRunning(state), isSuggested: !!state.check },
  ],
};

function unlessRunning({ phase }: ManifestState): string | undefined {
  return phase === 'running' ? undefined : 'The machine has no power.';
}

function restartButton({ phase }: ManifestState): ActionButton<ManifestAction> {
  const unavailable = phase === 'off' ? undefined : 'The machine is running.';
  return { action: { do: 'restart', survive: 'nothing' }, unavailable };
}

/** The suggested presses are a compaction, a power cut, a restart, and then a new table. */
function cutButton(state: ManifestState): ActionButton<ManifestAction> {
  const unavailable = state.phase === 'off' ? unlessRunning(state) : undefined;
  const isSuggested = state.version.length < 2 && !state.check;
  return { action: { do: 'cut' }, kind: 'fault', unavailable, isSuggested };
}

function compactButton({ version }: ManifestState): ActionButton<ManifestAction> {
  const unavailable = version.length < 2 ? 'A compaction needs two tables.' : undefined;
  return { action: COMPACT, unavailable, isSuggested: true };
}

function fillButton(state: ManifestState): ActionButton<ManifestAction> {
  const kept = tablesOf(state).filter(({ role }) => role === 'live' || role === 'pinned');
  const isFull = kept.length >= TABLES_MAX || state.fills >= FILLS_MAX;
  const unavailable = isFull ? 'The figure has no room for more.' : unlessRunning(state);
  return { action: FILL, unavailable, isSuggested: true };
}
