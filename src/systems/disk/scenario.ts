// Scenario: one file on one disk. The reader appends, syncs, cuts the power and inspects the result.

import { oneOf } from '../../kit/play/action-schema.ts';
import { defineScenario } from '../../kit/play/scenario.ts';
import { type FilesState, NO_FILES, projectFiles } from './projection.ts';
import { narrate } from './story.ts';
import { type DiskAction, DiskWorld, FILE_NAME, RECORD_BYTES } from './world.ts';

/** The largest file that the figure can draw. */
export const FILE_BYTES_MAX = 3072;

export const disk = defineScenario<DiskWorld, DiskAction, FilesState>({
  id: 'disk',
  seed: 3,
  script: [
    { do: 'sync-directory' },
    { do: 'append' },
    { do: 'append' },
    { do: 'sync' },
    { do: 'append' },
    { do: 'append' },
  ],
  actions: {
    append: 'Append an order',
    sync: 'Sync the file',
    'sync-directory': 'Sync the directory',
    restart: {
      label: ({ luck }) => (luck === 'worst' ? 'Restart, worst case' : 'Restart'),
      fields: { luck: oneOf(['any', 'worst', 'gap']) },
    },
    cut: 'Cut the power',
  },

  create: (context) => new DiskWorld(context),
  cutPower: (world) => world.cutPower(),

  initial: NO_FILES,
  project: projectFiles,

  opening: 'A program has just created an empty file for its orders.',
  prompt: 'Orders A and B were synced to the disk. C and D were not. Cut the power.',
  narrate,

  buttons({ power, files }) {
    const off = power === 'off' ? 'The machine has no power.' : undefined;
    const running = off ? undefined : 'The machine is running.';
    const sizeBytes = files.find(({ name }) => name === FILE_NAME)?.size ?? 0;
    const full = sizeBytes + RECORD_BYTES > FILE_BYTES_MAX ? 'The figure is full.' : undefined;
    return [
      { action: { do: 'append' }, unavailable: off ?? full },
      { action: { do: 'sync' }, unavailable: off },
      { action: { do: 'sync-directory' }, unavailable: off },
      { action: { do: 'cut' }, unavailable: off, kind: 'fault', isSuggested: sizeBytes > 0 },
      { action: { do: 'restart', luck: 'any' }, unavailable: running },
      { action: { do: 'restart', luck: 'worst' }, unavailable: running },
    ];
  },
});

/** The same scenario with an empty script, as the starting point for an exercise. */
export const emptyDisk: typeof disk = { ...disk, script: [], prompt: disk.opening };
