// Scenario: one file on one disk. The reader appends, syncs, cuts the power and inspects the result.

import { actionParser, CUT, oneOf } from '../../play/action-schema.ts';
import type { Cut, Mark, Scenario } from '../../play/scenario.ts';
import { type FilesState, NO_FILES, projectFiles } from '../projections/files.ts';
import { FILE_NAME, Machine, RECORD_BYTES, type SurvivalPolicy } from './machine.ts';
import { caption, narrate } from './story.ts';

/** The largest file that the figure can draw. */
export const FILE_BYTES_MAX = 3072;

export type DiskAction =
  | { readonly do: 'append' }
  | { readonly do: 'sync' }
  | { readonly do: 'sync-directory' }
  | { readonly do: 'restart'; readonly luck: SurvivalPolicy }
  | Cut;

const LABELS = {
  append: 'Append an order',
  sync: 'Sync the file',
  'sync-directory': 'Sync the directory',
  cut: 'Cut the power',
  any: 'Restart',
  worst: 'Restart, worst case',
};

const MARKS: Record<string, Mark> = {
  'file.append': { kind: 'write', label: 'an order is appended' },
  'file.durable': { kind: 'sync', label: 'the file is durable' },
  'directory.durable': { kind: 'sync', label: 'the name is durable' },
  'power.cut': { kind: 'crash', label: 'the power is cut' },
};

export const disk: Scenario<Machine, DiskAction, FilesState> = {
  id: 'disk',
  version: 1,
  seed: 3,
  script: [
    { do: 'sync-directory' },
    { do: 'append' },
    { do: 'append' },
    { do: 'sync' },
    { do: 'append' },
    { do: 'append' },
  ],
  parse: actionParser<DiskAction>({
    append: {},
    sync: {},
    'sync-directory': {},
    restart: { luck: oneOf(['any', 'worst']) },
    cut: CUT,
  }),

  create: (context) => new Machine(context),
  apply(machine, action) {
    if (action.do === 'append') machine.append();
    if (action.do === 'sync') machine.sync();
    if (action.do === 'sync-directory') machine.syncDirectory();
    if (action.do === 'restart') machine.restart(action.luck);
  },
  cut: (machine) => machine.cut(),

  initial: NO_FILES,
  project: projectFiles,

  opening: ['A program is about to write orders to an empty disk.'],
  posed: () => [
    'Orders A and B were synced to the disk. C and D are only in the page cache. Cut the power to see what survives.',
  ],
  narrate,
  caption,
  mark: ({ event }) => MARKS[event.type],

  label: (action) => LABELS[action.do === 'restart' ? action.luck : action.do],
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
};

/** The same scenario with an empty script, as the starting point for an exercise. */
export const emptyDisk: typeof disk = { ...disk, script: [], posed: () => disk.opening };
