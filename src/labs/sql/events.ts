// The events of the SQL lab. They summarize the simulator's trace, which has thousands of events
// for one large statement. They are plain JSON, because they pass from a worker to the page.

import type { IndexAdvice, PlanNode } from '../../../engine/sql/plan/explain/plan-node.ts';
import type { Connection, ImportAction, OpenAction } from './actions.ts';

/** The keys of a table's rows or of one of its indexes. */
export interface Strip {
  /** Tables and indexes share one namespace. */
  readonly name: string;
  readonly kind: 'table' | 'index' | 'unfinished index';
  readonly columns: readonly string[];
  readonly keyCount: number;
}

/** A table or view, as the Schema panel lists it. */
export interface Relation {
  readonly name: string;
  readonly columns: readonly { readonly name: string; readonly definition: string }[];
  readonly indexes: readonly { readonly name: string; readonly definition: string }[];
  readonly rowCount: number;
  /** The query for its first rows. */
  readonly preview: string;
  readonly viewSql?: string;
}

/** The keys of a strip from position `first` up to, but not including, `end`. */
export type Stretch = readonly [first: number, end: number];

/** The part of one strip that was read. */
export interface Read {
  readonly strip: string;
  readonly keyCount: number;
  readonly stretches: readonly Stretch[];
  /** The lowest and the highest key that were found, such as `orders/7`. Empty if none was. */
  readonly firstKey: string;
  readonly lastKey: string;
}

/** A commit record in the replicated log. */
export interface LogRecord {
  readonly sizeBytes: number;
  /** Whether the transaction aborted. Its record stays in the log, but has no effect. */
  readonly isConflict: boolean;
  readonly writeCount: number;
  /** The first writes, such as `put orders/7`. */
  readonly writes: readonly string[];
}

/** The code of a statement that the reader has stopped. */
export const STOPPED = 'Stopped';
export const STOPPED_TEXT = 'Stopped. The action had no effect.';

export interface Failure {
  readonly code: string;
  readonly message: string;
  /** The position of the error in the statement's text. */
  readonly offset?: number;
}

export interface Outcome {
  readonly columns: readonly string[];
  readonly rowCount: number;
  /** The first rows, as SQL literals. */
  readonly rows: readonly (readonly string[])[];
  readonly changes: number;
  readonly inTransaction: boolean;
  /** Set if the lab ran the statement only to measure it. */
  readonly isRolledBack?: true;
  readonly failure?: Failure;
}

/** The measurements of one run of a statement. */
export interface Cost {
  readonly keysRead: number;
  /** These two are measured only on a cluster. */
  readonly roundTrips?: number;
  readonly elapsedMs?: number;
  /** The rows that it returned or changed. */
  readonly rowCount: number;
  /** False if the statement failed. */
  readonly isComplete: boolean;
  readonly isStopped?: true;
}

/** An index that the reader has created or dropped to see its effect on a statement. */
export interface Trial {
  readonly text: string;
  readonly before: Cost;
  readonly index: 'used' | 'unused' | 'dropped';
  /** The statement that drops the new index. */
  readonly undo?: string;
}

/** The statement that the reader can try indexes on. */
export interface Tuning {
  readonly text: string;
  readonly isOneOfSeveral: boolean;
  readonly cost: Cost;
  /** The ranges refer to `text`. */
  readonly advice: readonly IndexAdvice[];
  readonly trial?: Trial;
  /** The reason that the latest index could not be tried. */
  readonly problem?: string;
}

export interface CsvImport {
  /** The action that would import the file again. */
  readonly action: ImportAction;
  readonly warnings: readonly string[];
}

/** A query that the lab offers for the reader's database. */
export interface Lookup {
  readonly label: string;
  readonly text: string;
}

/** The worker's current task. */
export interface Progress {
  readonly text: string;
  /** The share of a load that is done, from 0 to 1. */
  readonly fraction?: number;
}
export type OnProgress = (progress: Progress) => void;

export type LabStep =
  | { readonly type: 'lab.ready'; readonly isOnStore?: true }
  | {
      readonly type: 'lab.open';
      readonly file: OpenAction;
      readonly warnings: readonly string[];
      readonly lookups: readonly Lookup[];
    }
  | { readonly type: 'lab.trial' }
  | {
      readonly type: 'lab.load';
      readonly table: string;
      readonly rowCount: number;
      readonly csv?: CsvImport;
    }
  | { readonly type: 'lab.statement'; readonly who: Connection; readonly text: string }
  | { readonly type: 'lab.plan'; readonly plan: PlanNode }
  | { readonly type: 'lab.read'; readonly read: Read }
  | {
      readonly type: 'lab.commit';
      /** `sql`, or the purpose of one of the statement's separate transactions. */
      readonly purpose: string;
      readonly record: LogRecord;
    }
  | {
      readonly type: 'lab.result';
      readonly outcome: Outcome;
      /** The plan of a query, with the measurements of its operators. */
      readonly plan?: PlanNode;
      /** Analyzes the tables that a query has read, if any has changed since it was analyzed. */
      readonly analyzeSql?: string;
    }
  | { readonly type: 'lab.crash' | 'lab.restart' | 'lab.leader'; readonly server: number }
  | {
      readonly type: 'lab.rejected';
      readonly message: string;
      readonly missing?: number;
      readonly csv?: CsvImport;
    };

/** Measurements that accompany every event. */
export interface Gauges {
  readonly nowMs: number;
  /** The requests that the client has sent to each server for the latest statement. */
  readonly requests: readonly number[];
  readonly strips: readonly Strip[];
  readonly schema: readonly Relation[];
  readonly tuning?: Tuning;
}

export type LabEvent = LabStep & Gauges;

/** Combines two reads of the same strip. */
export function mergeReads(earlier: Read | undefined, later: Read): Read {
  if (earlier === undefined) return later;
  const startOf = ({ stretches }: Read) => stretches[0]?.[0] ?? 0;
  const endOf = ({ stretches }: Read) => stretches.at(-1)?.[1] ?? 0;
  const found = [earlier, later].filter(({ firstKey }) => firstKey !== '');
  return {
    strip: later.strip,
    keyCount: earlier.keyCount + later.keyCount,
    stretches: mergeStretches([...earlier.stretches, ...later.stretches]),
    firstKey: found.toSorted((a, b) => startOf(a) - startOf(b))[0]?.firstKey ?? '',
    lastKey: found.toSorted((a, b) => endOf(a) - endOf(b)).at(-1)?.lastKey ?? '',
  };
}

/** Sorts the stretches, and joins those that touch. */
export function mergeStretches(stretches: readonly Stretch[]): Stretch[] {
  const merged: [number, number][] = [];
  for (const [first, end] of stretches.toSorted((a, b) => a[0] - b[0])) {
    const last = merged.at(-1);
    if (last !== undefined && first <= last[1]) last[1] = Math.max(last[1], end);
    else merged.push([first, end]);
  }
  return merged;
}
