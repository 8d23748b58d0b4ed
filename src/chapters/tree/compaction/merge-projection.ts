// The state of the compaction page's first figure: the tables, the merge, and the cost of a read.

import type { Recorded } from '../../../kit/engine.ts';
import { compareKeys } from '../../../systems/store/lsm/state.ts';
import { INCREMENT, type MergeEvent, READ_KEY, type SmallTable } from './merge-world.ts';

export interface MergeState {
  /** The live tables, newest first. */
  readonly tables: readonly SmallTable[];
  /** The number of tables that the compaction merges, if they are only the newest. */
  readonly inputCount: number | undefined;
  /** The table that the compaction is writing. */
  readonly output: SmallTable | undefined;
  /** The sequence numbers of the entries that the compaction has dropped. */
  readonly dropped: readonly number[];
  /** The inputs of the finished compaction, until the next flush. */
  readonly deleted: readonly SmallTable[];
  /** The last sequence number that the snapshot sees. A release shows until the next merge ends. */
  readonly snapshot: number | 'released' | undefined;
  /** The key of the latest read. */
  readonly key: string;
  /** The key that was last read, merged or flushed. */
  readonly latest: string;
  /** The result of a finished `get`, which is null if the key is absent. */
  readonly value: string | null | undefined;
  /** The tables that the current read has checked. */
  readonly checks: readonly { readonly table: number; readonly isFound: boolean }[];
  /** The number of tables that a read checked before the compaction, and after it. */
  readonly cost: { readonly before?: number; readonly after?: number };
}

export const NO_TABLES: MergeState = {
  tables: [],
  inputCount: undefined,
  output: undefined,
  dropped: [],
  deleted: [],
  snapshot: undefined,
  key: READ_KEY,
  latest: READ_KEY,
  value: undefined,
  checks: [],
  cost: {},
};

/** Returns the numbers of the tables that have entries from before the open snapshot. */
export function snapshotTables({ snapshot, tables }: MergeState): number[] {
  if (typeof snapshot !== 'number') return [];
  return tables
    .filter(({ rows }) => rows.some(({ sequence }) => sequence <= snapshot))
    .map(({ number }) => number);
}

/** Returns the output of the finished compaction, until the next flush. */
export function installedOf({ tables, deleted: [newest] }: MergeState): SmallTable | undefined {
  return tables.find(({ number }) => newest && number > newest.number);
}

/** Returns the `data-part` name of a key's column, which must not contain spaces. */
export const columnPart = (key: string): string => `key-${encodeURIComponent(key)}`;

/** Returns the number of tables that a read of `wanted` checks. */
function readCost(tables: readonly SmallTable[], wanted: string): number {
  const inRange = tables.filter(
    ({ rows }) =>
      rows.some(({ key }) => compareKeys(key, wanted) <= 0) &&
      rows.some(({ key }) => compareKeys(key, wanted) >= 0),
  );
  const last = inRange.findIndex(({ rows }) =>
    rows.some(({ key, value }) => key === wanted && value !== INCREMENT),
  );
  return last < 0 ? inRange.length : last + 1;
}

export function projectMerge(state: MergeState, { event }: Recorded<MergeEvent>): MergeState {
  const { tables, output, snapshot, inputCount = tables.length } = state;
  switch (event.type) {
    case 'merge.flush': {
      const { table } = event;
      const latest = table?.rows[0]?.key ?? state.latest;
      return { ...NO_TABLES, snapshot, latest, tables: table ? [table, ...tables] : tables };
    }
    case 'merge.snapshot': {
      const sequences = tables.flatMap(({ rows }) => rows.map(({ sequence }) => sequence));
      return { ...state, snapshot: Math.max(0, ...sequences) };
    }
    case 'merge.release':
      return { ...state, snapshot: 'released' };
    case 'merge.read': {
      const { key = READ_KEY } = event;
      const replaced = [...state.deleted, ...tables.filter((one) => one !== installedOf(state))];
      const cost =
        state.deleted.length > 0 ? { before: readCost(replaced, key), after: 0 } : { before: 0 };
      return { ...state, key, latest: key, value: undefined, checks: [], cost };
    }
    case 'merge.result':
      return { ...state, value: event.value };
    case 'lookup.ask': {
      const checks = [...state.checks, { table: event.number, isFound: event.ends }];
      const when = state.deleted.length > 0 ? 'after' : 'before';
      return { ...state, checks, cost: { ...state.cost, [when]: checks.length } };
    }
    case 'merge.begin':
      return {
        ...state,
        key: READ_KEY,
        cost: event.count === undefined ? { before: readCost(tables, READ_KEY) } : {},
        inputCount: event.count,
        output: event.output === undefined ? undefined : { number: event.output, rows: [] },
        deleted: [],
        value: undefined,
        checks: [],
      };
    case 'merge.key':
      return {
        ...state,
        latest: event.key,
        output: output && {
          ...output,
          rows: output.rows.concat(event.kept ?? [], event.held ?? []),
        },
        dropped: [...state.dropped, ...event.dropped.map(({ sequence }) => sequence)],
      };
    case 'merge.end':
      return {
        ...state,
        tables: [...(output ? [output] : []), ...tables.slice(inputCount)],
        output: undefined,
        deleted: tables.slice(0, inputCount),
        snapshot: snapshot === 'released' ? undefined : snapshot,
      };
  }
}
