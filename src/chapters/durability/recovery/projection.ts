// State of the recovery figures: the store and its disk, the manifest, and the entries of each table.

import type { Recorded } from '../../../kit/engine.ts';
import {
  NO_STORE,
  projectStore,
  type StoreState,
  type WriteState,
} from '../../../systems/store/projections/store.ts';
import type { Row } from '../../../systems/store/tables.ts';
import type { StoreFigureEvent } from '../../../systems/store/world.ts';
import type { CrashEvent } from './world.ts';

export interface CrashState {
  readonly isLying: boolean;
  readonly store: StoreState;
  /** The tables that the manifest lists, and the first log to replay. */
  readonly manifest: { readonly tables: readonly number[]; readonly logNumber: number };
  readonly tables: readonly { readonly number: number; readonly rows: Row[] }[];
}

export const NO_CRASH: CrashState = {
  isLying: false,
  store: NO_STORE,
  manifest: { tables: [], logNumber: 0 },
  tables: [],
};

export function projectCrash(before: CrashState, entry: Recorded<CrashEvent>): CrashState {
  const { event } = entry;
  const state = {
    ...before,
    store: projectStore(before.store, entry as Recorded<StoreFigureEvent>),
  };
  switch (event.type) {
    case 'client.disk':
      return { ...NO_CRASH, isLying: event.lies };
    case 'table.finish': {
      // A flush keeps the newest version of each key, which comes first.
      const rows = state.store.frozen.filter(({ key }, nth, all) => key !== all[nth - 1]?.key);
      const others = state.tables.filter(({ number }) => number !== event.table);
      return { ...state, tables: [...others, { number: event.table, rows }] };
    }
    case 'manifest.load':
      return { ...state, manifest: event };
    case 'manifest.edit': {
      const kept = state.manifest.tables.filter((table) => !event.removed.includes(table));
      const tables = [...kept, ...event.added];
      return { ...state, manifest: { tables, logNumber: event.logNumber } };
    }
    default:
      return state;
  }
}

/** Returns the client's writes that were neither rejected nor lost, oldest first. */
export function livingWrites({ store }: CrashState): WriteState[] {
  return store.writes.filter(({ stage, fate }) => stage !== 'refused' && fate !== 'lost');
}

/** Returns the length of the prefix of `livingWrites` that was acknowledged as durable. */
export function promisedCount(state: CrashState): number {
  return livingWrites(state).findLastIndex(({ promised }) => promised) + 1;
}
