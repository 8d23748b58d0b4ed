// Numbers and link targets for the manifest page, computed by running the figure's scenario.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { type History, run, scriptOf } from '../../../kit/play/history.ts';
import { manifest, THREE_TABLES } from './scenario.ts';
import type { ManifestAction, Survival } from './world.ts';

const whole = run(manifest, scriptOf(manifest));
const { script } = manifest;

/** Locates the point at which the compaction's edit is appended but not yet synced. */
export function cutBeforeSync(): { cursor: number; action: number; after: number } {
  const action = script.findIndex(({ do: name }) => name === 'compact');
  const { first = 0, end = 0 } = whole.spans[action] ?? {};
  const at = whole.entries.findIndex(
    ({ event, index }) =>
      index >= first && index < end && event.type === 'file.append' && event.file.endsWith('.man'),
  );
  return { cursor: at + 1, action, after: at + 1 - first };
}

export function historyOfCut(survive: Survival): History<ManifestAction> {
  const { action, after } = cutBeforeSync();
  const actions: ManifestAction[] = [
    ...script.slice(0, action + 1),
    { do: 'cut', after },
    { do: 'restart', survive },
  ];
  return { ...scriptOf(manifest), actions };
}

/** Returns the tables that recovery finds after a power cut there, and the count of wrong keys. */
export function afterCut(survive: Survival): { tables: readonly number[]; wrong: number } {
  const { version, check } = resultOfRun(manifest, historyOfCut(survive).actions).state;
  return { tables: version, wrong: check?.wrong ?? 0 };
}

/** A compaction during a scan, which pins the input tables. */
export const PINNED: readonly ManifestAction[] = [
  ...THREE_TABLES,
  { do: 'scan' },
  { do: 'compact' },
];

const edits = whole.entries.flatMap(({ event }) =>
  event.type === 'file.append' && event.file.endsWith('.man') && event.offset > 0
    ? [event.bytes.length]
    : [],
);

export const FACTS = {
  /**
   * The sizes of the edit that adds the first table and of the edit that replaces three with one.
   */
  addBytes: edits[1] ?? 0,
  swapBytes: edits[4] ?? 0,
  /** Cursors: the compaction starts, and the superblocks are switched. */
  compaction: cursorOf('compaction.begin'),
  switched: lastCursorOf('superblock.write'),
} as const;

function cursorOf(type: string): number {
  return whole.entries.findIndex(({ event }) => event.type === type) + 1;
}

function lastCursorOf(type: string): number {
  return whole.entries.findLastIndex(({ event }) => event.type === type) + 1;
}
