// The state of the compaction page's first figure: the tables, the merge, and the cost of a read.

import type { Recorded } from '../../../kit/engine.ts';
import type { MergeEvent, SmallTable } from './merge-world.ts';

export interface MergeState {
  /** The live tables, newest first. */
  readonly tables: readonly SmallTable[];
  /** The table that the compaction is writing. */
  readonly output: SmallTable | undefined;
  /** The sequence numbers of the entries that the compaction has dropped. */
  readonly dropped: readonly number[];
  /** The inputs of the finished compaction, until the next flush. */
  readonly deleted: readonly SmallTable[];
  /** The tables that the current read has checked. */
  readonly checks: readonly { readonly table: number; readonly isFound: boolean }[];
  /** The number of tables that a read checked before the compaction, and after it. */
  readonly cost: { readonly before?: number; readonly after?: number };
}

export const NO_TABLES: MergeState = {
  tables: [],
  output: undefined,
  dropped: [],
  deleted: [],
  checks: [],
  cost: {},
};

export function projectMerge(state: MergeState, { event }: Recorded<MergeEvent>): MergeState {
  const { tables, output } = state;
  switch (event.type) {
    case 'merge.flush':
      return { ...NO_TABLES, tables: [event.table, ...tables] };
    case 'merge.read':
      return { ...state, checks: [] };
    case 'lookup.ask': {
      const checks = [...state.checks, { table: event.number, isFound: event.ends }];
      const when = state.deleted.length > 0 ? 'after' : 'before';
      return { ...state, checks, cost: { ...state.cost, [when]: checks.length } };
    }
    case 'merge.begin':
      return { ...state, checks: [], output: { number: event.output, rows: [] } };
    case 'merge.key':
      return {
        ...state,
        output: output && { ...output, rows: output.rows.concat(event.kept ?? []) },
        dropped: [...state.dropped, ...event.dropped.map(({ sequence }) => sequence)],
      };
    case 'merge.end':
      return { ...state, tables: output ? [output] : [], output: undefined, deleted: tables };
  }
}

export function entryCount(tables: readonly SmallTable[]): number {
  return tables.reduce((sum, { rows }) => sum + rows.length, 0);
}
