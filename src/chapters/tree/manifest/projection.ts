// State of the manifest figure, folded from events: the files on disk, the current manifest and the
// files being created.

import type { EngineEvent, Recorded } from '../../../kit/engine.ts';
import { type FilesState, NO_FILES, projectFiles } from '../../../kit/worlds/projections/files.ts';
import {
  type LevelsState,
  NO_LEVELS,
  projectLevels,
} from '../../../kit/worlds/projections/levels.ts';
import type { Leftover, ManifestEvent } from './world.ts';

export type Phase = 'off' | 'opening' | 'running';

export interface ManifestState {
  readonly phase: Phase;
  readonly files: FilesState;
  /** Tracks the compaction in progress, and the finished tables whose edit is pending. */
  readonly tree: LevelsState;
  /** The tables that the store has in use, according to its memory. */
  readonly version: readonly number[];
  /** The numbers of the tables that are being written or whose edit is pending. */
  readonly unborn: readonly number[];
  /** The number of the store's current manifest, or 0 if there is none yet. */
  readonly manifest: number;
  /** The manifest that each superblock refers to, as last read or written, or 0 for none. */
  readonly named: readonly [number, number];
  /** The number of the manifest being created, or 0 for none. */
  readonly making: number;
  /** The tables pinned by the open scan. */
  readonly scanned: readonly number[];
  readonly isScanning: boolean;
  readonly fills: number;
  /** The result of the client's check after the store was last opened. */
  readonly check:
    | { readonly keys: number; readonly wrong: number; readonly leftovers: readonly Leftover[] }
    | undefined;
  /** The files that the current event refers to. */
  readonly current: readonly string[];
}

export const NOTHING_YET: ManifestState = {
  phase: 'off',
  files: NO_FILES,
  tree: NO_LEVELS,
  version: [],
  unborn: [],
  manifest: 0,
  named: [0, 0],
  making: 0,
  scanned: [],
  isScanning: false,
  fills: 0,
  check: undefined,
  current: [],
};

export function projectManifest(
  state: ManifestState,
  entry: Recorded<ManifestEvent>,
): ManifestState {
  const { event } = entry;
  switch (event.type) {
    case 'client.fill':
      return { ...state, fills: state.fills + 1, check: undefined, current: [] };
    case 'client.scan':
      return { ...state, isScanning: true, scanned: event.tables, current: [] };
    case 'client.scan-end':
      return { ...state, isScanning: false, scanned: [], current: [] };
    case 'client.check': {
      const { type: _, ...check } = event;
      return { ...state, check, current: [] };
    }
    default: {
      const files = projectFiles(state.files, entry as Recorded<EngineEvent>);
      const current = 'file' in event ? [event.file] : [];
      const tree = projectLevels(state.tree, event);
      return projectStore({ ...state, files, tree, current }, event);
    }
  }
}

function projectStore(state: ManifestState, event: EngineEvent): ManifestState {
  switch (event.type) {
    case 'store.open.begin':
      return { ...state, phase: 'opening', check: undefined, named: [0, 0] };
    case 'store.open.end':
      return { ...state, phase: 'running' };
    case 'power.cut':
      return { ...lost(state), phase: 'off' };
    case 'store.close':
      return lost(state);
    case 'superblock.read':
      return { ...state, named: naming(state, event.slot, event.valid ? event.manifest : 0) };
    case 'manifest.create':
      return { ...state, making: event.manifest };
    case 'superblock.write': {
      const { slot, manifest } = event;
      return { ...state, named: naming(state, slot, manifest), manifest, making: 0 };
    }
    case 'manifest.load':
      return { ...state, manifest: event.manifest, version: event.tables, unborn: [] };
    case 'table.create':
      return { ...state, unborn: [...state.unborn, event.table] };
    case 'manifest.edit': {
      const { added, removed } = event;
      const version = [...state.version.filter((number) => !removed.includes(number)), ...added];
      const unborn = state.unborn.filter((number) => !added.includes(number));
      return { ...state, version, unborn };
    }
    default:
      return state;
  }
}

/** Clears the state that the store held only in memory. */
function lost(state: ManifestState): ManifestState {
  return { ...state, isScanning: false, scanned: [], version: [], unborn: [], making: 0 };
}

function naming({ named }: ManifestState, slot: number, manifest: number): [number, number] {
  return slot === 0 ? [manifest, named[1]] : [named[0], manifest];
}
