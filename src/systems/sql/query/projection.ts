// The state of a query figure: what each operator has received and holds, and the row that moves.

import type { Recorded } from '../../../kit/engine.ts';
import { customerOf, type QueryName, type TableName } from './queries.ts';
import type { Group, NamedRow, OperatorKind, PlannedOperator, QueryEvent, Value } from './world.ts';

export interface OperatorState extends PlannedOperator {
  /** The row that the operator received last, unless the scan has since read another. */
  readonly row?: NamedRow | undefined;
  readonly isDiscarded?: boolean;
  readonly receivedCount: number;
}

export interface Pair {
  readonly order: number;
  readonly customer: number;
  readonly isMatch: boolean;
}

export interface Costs {
  readonly read: number;
  /** The largest number of rows or groups that a sort or an aggregation has held. */
  readonly held: number;
  readonly pairs: number;
}

export interface QueryState {
  readonly query: QueryName;
  readonly operators: readonly OperatorState[];
  readonly columns: readonly string[];
  /** The IDs that have been read, in order. */
  readonly reads: Readonly<Record<TableName, readonly number[]>>;
  /** The row that is being processed in each table. */
  readonly current: Readonly<Partial<Record<TableName, number>>>;
  /** The part of the plan that acted last. */
  readonly active: OperatorKind | 'scan' | undefined;
  /** The part of the drawing that has just received a row, and the part that the row has left. */
  readonly move: { readonly from: string; readonly part: string } | undefined;
  readonly verdicts: readonly boolean[];
  readonly isStopped: boolean;
  readonly sorted: readonly NamedRow[];
  /** `terms` lists the values that have been added, which the operator itself does not keep. */
  readonly groups: readonly (Group & { readonly terms: readonly number[] })[];
  /** The key of the group that the current row was added to. */
  readonly currentGroup: Value | undefined;
  readonly heldMax: number;
  readonly buckets: readonly (readonly number[])[];
  readonly pairs: readonly Pair[];
  /** The rows that a join has passed to the next operator, each with the ID of its order. */
  readonly joined: readonly NamedRow[];
  readonly result: readonly (readonly Value[])[];
  /** The costs of the queries that have run to their end. */
  readonly finished: Readonly<Partial<Record<QueryName, Costs>>>;
}

const NO_ROW = { current: {}, currentGroup: undefined, move: undefined };

export function initialState(query: QueryName): QueryState {
  return {
    ...NO_ROW,
    query,
    operators: [],
    columns: [],
    reads: { orders: [], customers: [] },
    active: undefined,
    verdicts: [],
    isStopped: false,
    sorted: [],
    groups: [],
    heldMax: 0,
    buckets: [],
    pairs: [],
    joined: [],
    result: [],
    finished: {},
  };
}

export function costsOf({ reads, heldMax, pairs }: QueryState): Costs {
  return { read: reads.orders.length, held: heldMax, pairs: pairs.length };
}

export function project(state: QueryState, { event }: Recorded<QueryEvent>): QueryState {
  switch (event.type) {
    case 'query.plan': {
      const operators = event.operators.map((operator) => ({ ...operator, receivedCount: 0 }));
      const { columns, query } = event;
      return { ...initialState(query), operators, columns, finished: state.finished };
    }
    case 'query.read':
      return read(state, event.table, event.id);
    case 'query.drained':
      return withoutRow(state);
    case 'query.pass':
      return pass(state, event.to, event.row);
    case 'query.filter': {
      const verdicts = [...state.verdicts, event.passes];
      return { ...update(state, 'filter', { isDiscarded: !event.passes }), verdicts };
    }
    case 'query.stop':
      return { ...update(state, 'limit'), isStopped: true };
    case 'query.sort':
      return sort(state, event.rows);
    case 'query.group':
      return group(state, event.groups);
    case 'query.build': {
      const id = state.current.customers;
      const move = { from: `customers-${id}`, part: `held-${id}` };
      return { ...update(state, 'join'), buckets: event.buckets, move };
    }
    case 'query.pair':
      return pair(state, event.customer, event.isMatch);
    case 'query.result': {
      const last = state.operators.at(-1)!.kind;
      const from = last === 'group' ? `held-${event.row[0]}` : sourceOf(last, event.row[0]);
      const move = { from, part: `result-${state.result.length}` };
      return { ...state, active: last, result: [...state.result, event.row], move };
    }
    case 'query.end': {
      const finished = { ...state.finished, [state.query]: costsOf(state) };
      return { ...withoutRow(state), finished };
    }
  }
}

function read(state: QueryState, table: TableName, id: number): QueryState {
  const start = table === 'orders' ? withoutRow(state) : state;
  return {
    ...start,
    reads: { ...state.reads, [table]: [...state.reads[table], id] },
    current: { ...start.current, [table]: id },
    active: table === 'orders' ? 'scan' : 'join',
    move: undefined,
  };
}

function pass(state: QueryState, to: number, row: NamedRow): QueryState {
  const { kind, receivedCount } = state.operators[to]!;
  const sender = state.operators[to - 1];
  const from = sender ? sourceOf(sender.kind, row.id) : `orders-${state.current.orders}`;
  const received = update(state, kind, { row, receivedCount: receivedCount + 1 });
  const added = sender?.kind === 'join' ? [{ ...row, id: state.current.orders! }] : [];
  return { ...received, joined: [...state.joined, ...added], move: { from, part: `${kind}-row` } };
}

function sort(state: QueryState, sorted: readonly NamedRow[]): QueryState {
  const id = state.current.orders;
  const holds = (rows: readonly NamedRow[]) => rows.some((row) => row.id === id);
  const isNew = holds(sorted) && !holds(state.sorted);
  return {
    ...update(state, 'sort', { isDiscarded: id !== undefined && !holds(sorted) }),
    sorted,
    heldMax: Math.max(state.heldMax, sorted.length),
    move: isNew ? { from: 'sort-row', part: `held-${id}` } : undefined,
  };
}

function group(state: QueryState, held: readonly Group[]): QueryState {
  // The aggregation is the last operator, and its detail ends with the column that it groups by.
  const { row, detail } = state.operators.at(-1)!;
  const changed = held.findIndex(({ key }) => key === row?.[detail.split(' ').at(-1)!]);
  const { key, sum } = held[changed]!;
  const before = state.groups[changed] ?? { sum: 0, terms: [] };
  const terms = [...before.terms, sum - before.sum];
  return {
    ...update(state, 'group'),
    groups: state.groups.toSpliced(changed, 1, { key, sum, terms }),
    currentGroup: key,
    heldMax: held.length,
    move: { from: 'group-row', part: `sum-${key}` },
  };
}

function pair(state: QueryState, customer: number, isMatch: boolean): QueryState {
  const order = state.current.orders!;
  const { row } = state.operators[0]!;
  const joined = isMatch ? { row: { ...row, name: customerOf(customer)[1] } } : {};
  return {
    ...update(state, 'join', joined),
    // A join that holds the customers does not return to their table.
    current: state.buckets.length > 0 ? { orders: order } : state.current,
    pairs: [...state.pairs, { order, customer, isMatch }],
  };
}

/** Returns the part of the drawing from which an operator sends the row with this ID. */
function sourceOf(kind: OperatorKind, id: Value | undefined): string {
  return kind === 'sort' ? `held-${id}` : `${kind}-row`;
}

/** Makes an operator the active one, and changes it. No plan has two of one kind. */
function update(
  state: QueryState,
  kind: OperatorKind,
  change: Partial<OperatorState> = {},
): QueryState {
  const operators = state.operators.map((one) => (one.kind === kind ? { ...one, ...change } : one));
  return { ...state, operators, active: kind, move: undefined };
}

function withoutRow(state: QueryState): QueryState {
  const operators = state.operators.map((one) => ({ ...one, row: undefined, isDiscarded: false }));
  return { ...state, ...NO_ROW, operators };
}
