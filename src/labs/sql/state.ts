// Folds the lab's events into the state that it draws.

import type { PlanNode } from '../../../engine/sql/plan/explain/plan-node.ts';
import type { Recorded } from '../../kit/engine.ts';
import type { Connection, ImportAction, OpenAction } from './actions.ts';
import {
  type LabEvent,
  type LogRecord,
  type Lookup,
  mergeReads,
  type Outcome,
  type Read,
  type Relation,
  type Strip,
  type Tuning,
} from './events.ts';

/** A statement, and what it has done so far. */
export interface StatementState {
  readonly who: Connection;
  readonly text: string;
  readonly startMs: number;
  readonly elapsedMs: number;
  readonly plan?: PlanNode | undefined;
  readonly analyzeSql?: string | undefined;
  /** One for each table or index. */
  readonly reads: readonly Read[];
  readonly keysRead: number;
  readonly requests: readonly number[];
  readonly records: readonly LogRecord[];
  readonly loggedBytes: number;
  /** Absent while the statement is running. */
  readonly outcome?: Outcome;
}

export interface LabState {
  /** The reader's database file. Absent for the sample. */
  readonly file?: OpenAction;
  readonly isOnStore: boolean;
  readonly lookups: readonly Lookup[];
  /** The warnings of the file that was opened last. */
  readonly warnings: readonly string[];
  /** Set if that file was a CSV file. */
  readonly imported?: ImportAction;
  readonly strips: readonly Strip[];
  readonly schema: readonly Relation[];
  readonly tuning: Tuning | undefined;
  readonly statements: readonly StatementState[];
  readonly leader: number | undefined;
  readonly down: number | undefined;
  /** The tables that have been loaded from the sample or from a file. */
  readonly loaded: readonly string[];
  /** The reason that the latest action had no effect. */
  readonly notice: string;
}

export const INITIAL: LabState = {
  isOnStore: false,
  lookups: [],
  warnings: [],
  strips: [],
  schema: [],
  tuning: undefined,
  statements: [],
  leader: undefined,
  down: undefined,
  loaded: [],
  notice: '',
};

export function project(previous: LabState, { event }: Recorded<LabEvent>): LabState {
  const statements = projectStatements(previous.statements, event);
  const { strips, schema, tuning } = event;
  const csv = 'csv' in event && event.csv;
  const file = csv && { imported: csv.action, warnings: csv.warnings };
  const state = { ...previous, ...file, statements, strips, schema, tuning, notice: '' };
  switch (event.type) {
    case 'lab.ready':
      return { ...INITIAL, isOnStore: event.isOnStore ?? false };
    case 'lab.open':
      return { ...state, file: event.file, warnings: event.warnings, lookups: event.lookups };
    case 'lab.load':
      return { ...state, loaded: [...state.loaded, event.table] };
    case 'lab.leader':
      return { ...state, leader: event.server };
    case 'lab.crash': {
      const leader = state.leader === event.server ? undefined : state.leader;
      return { ...state, leader, down: event.server };
    }
    case 'lab.restart':
      return { ...state, down: undefined };
    case 'lab.rejected':
      return { ...state, notice: event.message };
    default:
      return state;
  }
}

/** The sample's orders load with the first action. */
export function isPending({ file, loaded }: LabState, table: string): boolean {
  return table === 'orders' && !file && !loaded.includes(table);
}

export function isInTransaction({ statements }: LabState, who: Connection): boolean {
  const last = statements.findLast((statement) => statement.who === who && statement.outcome);
  return last?.outcome?.inTransaction ?? false;
}

/** Returns the reads of the whole transaction, if the latest statement has ended one. */
export function endedTransactionReads({ statements }: LabState): readonly Read[] | undefined {
  const own = statements.filter(({ who }) => who === statements.at(-1)?.who);
  const first = own.slice(0, -1).findLastIndex(({ outcome }) => !outcome?.inTransaction) + 1;
  if (first === own.length - 1 || own.at(-1)?.outcome?.inTransaction !== false) return undefined;
  return own
    .slice(first)
    .flatMap(({ reads }) => reads)
    .reduce(withRead, []);
}

function withRead(reads: readonly Read[], read: Read): Read[] {
  const earlier = reads.find(({ strip }) => strip === read.strip);
  return [...reads.filter((other) => other !== earlier), mergeReads(earlier, read)];
}

function projectStatements(
  statements: readonly StatementState[],
  event: LabEvent,
): readonly StatementState[] {
  const { nowMs, requests } = event;
  if (event.type === 'lab.statement') {
    const counts = { elapsedMs: 0, reads: [], keysRead: 0, records: [], loggedBytes: 0 };
    const { who, text } = event;
    return [...statements, { who, text, startMs: nowMs, requests, ...counts }];
  }
  const running = statements.at(-1);
  if (running === undefined || running.outcome !== undefined) return statements;
  const timed = { ...running, requests, elapsedMs: nowMs - running.startMs };
  return statements.with(-1, advance(timed, event));
}

function advance(statement: StatementState, event: LabEvent): StatementState {
  switch (event.type) {
    case 'lab.plan':
      return { ...statement, plan: event.plan };
    case 'lab.read': {
      const keysRead = statement.keysRead + event.read.keyCount;
      return { ...statement, reads: withRead(statement.reads, event.read), keysRead };
    }
    case 'lab.commit': {
      const loggedBytes = statement.loggedBytes + event.record.sizeBytes;
      return { ...statement, records: [...statement.records, event.record], loggedBytes };
    }
    case 'lab.result': {
      const { outcome, plan = statement.plan, analyzeSql } = event;
      return { ...statement, outcome, plan, analyzeSql };
    }
    default:
      return statement;
  }
}
