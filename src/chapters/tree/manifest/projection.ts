// State of the manifest figure, folded from events: the files on disk, and what the store knows
// about them.

import type { EngineEvent, Recorded } from '../../../kit/engine.ts';
import { type FilesState, NO_FILES, projectFiles } from '../../../systems/disk/projection.ts';
import type { ManifestEvent } from './world.ts';

export type Phase = 'off' | 'opening' | 'running';

export interface ManifestState {
  readonly phase: Phase;
  readonly files: FilesState;
  /** The tables that the store has in use, according to its memory. */
  readonly version: readonly number[];
  /** The numbers of the tables that are being written or whose edit is pending. */
  readonly pendingTables: readonly number[];
  /** The inputs of the compaction in progress. */
  readonly inputs: readonly number[];
  /** The tables pinned by the open scan. */
  readonly pinnedTables: readonly number[];
  readonly fills: number;
  /** The result of the client's check after the store opens, until it writes a table. */
  readonly check: { readonly keys: number; readonly wrong: number } | undefined;
}

export const NOTHING_YET: ManifestState = {
  phase: 'off',
  files: NO_FILES,
  version: [],
  pendingTables: [],
  inputs: [],
  pinnedTables: [],
  fills: 0,
  check: undefined,
};

export function projectManifest(
  state: ManifestState,
  entry: Recorded<ManifestEvent>,
): ManifestState {
  const { event } = entry;
  switch (event.type) {
    case 'client.fill':
      return { ...state, fills: state.fills + 1 };
    case 'client.scan':
      return { ...state, pinnedTables: event.tables };
    case 'client.scan-end':
      return { ...state, pinnedTables: [] };
    case 'client.check':
      return { ...state, check: event };
    default:
      return projectStore({ ...state, files: filesAfter(state.files, { ...entry, event }) }, event);
  }
}

/** Keeps the deleted files during a power cut, because the restart may bring them back. */
function filesAfter(state: FilesState, entry: Recorded<EngineEvent>): FilesState {
  if (entry.event.type === 'power.cut') return { ...state, power: 'off' };
  const next = projectFiles(state, entry);
  if (entry.event.type !== 'power.restored') return next;
  return { ...next, files: next.files.filter(({ named }) => named !== 'deleted') };
}

function projectStore(state: ManifestState, event: EngineEvent): ManifestState {
  switch (event.type) {
    case 'store.open.begin':
      return { ...state, phase: 'opening', check: undefined };
    case 'store.open.end':
      return { ...state, phase: 'running' };
    case 'power.cut':
      return { ...clearMemory(state), phase: 'off' };
    case 'store.close':
      return clearMemory(state);
    case 'manifest.load':
      return { ...state, version: event.tables };
    case 'compaction.begin':
      return { ...state, inputs: event.inputs };
    case 'compaction.end':
      return { ...state, inputs: [] };
    case 'table.create':
      return { ...state, pendingTables: [...state.pendingTables, event.table], check: undefined };
    case 'manifest.edit': {
      const { added, removed } = event;
      const version = [...state.version.filter((number) => !removed.includes(number)), ...added];
      const pendingTables = state.pendingTables.filter((number) => !added.includes(number));
      return { ...state, version, pendingTables };
    }
    default:
      return state;
  }
}

/** Clears the state that the store held only in memory. */
function clearMemory(state: ManifestState): ManifestState {
  return { ...state, pinnedTables: [], version: [], pendingTables: [], inputs: [] };
}
