// Runs a query on the real executor, and reports each move of a row.
//
// Every plan of the figures is a chain. The scan of `orders` feeds the first operator, each operator
// feeds the next, and the last one produces the result. Only a join reads `customers`.

import type { PlanNode } from '../../../../engine/sql/plan/explain/plan-node.ts';
import type { Probe } from '../../../../engine/sql/query/observer.ts';
import type { SqlRequest } from '../../../../engine/sql/requests.ts';
import type { Row, SqlValue } from '../../../../engine/sql/values/value.ts';
import type { Store } from '../../../kit/engine.ts';
import { idOf, isData } from '../events.ts';
import { openDatabase } from '../recorded-connection.ts';
import { requestEvent } from '../request-events.ts';
import { observe } from './observe.ts';
import { QUERIES, type QueryName, SETUP, type TableName } from './queries.ts';

export type Value = string | number;
/** The columns of a row that the query uses, by name. */
export type NamedRow = Readonly<Record<string, Value>>;

export type OperatorKind = 'filter' | 'limit' | 'sort' | 'group' | 'join';

/** An operator other than a scan, which the figure draws as its table. */
export interface PlannedOperator {
  readonly kind: OperatorKind;
  readonly name: string;
  readonly detail: string;
}

export interface Group {
  readonly key: Value;
  readonly sum: number;
}

export interface RunAction {
  readonly do: 'run';
  readonly query: QueryName;
}

export type QueryEvent =
  | {
      readonly type: 'query.plan';
      readonly query: QueryName;
      readonly operators: readonly PlannedOperator[];
      readonly columns: readonly string[];
    }
  | { readonly type: 'query.read'; readonly table: TableName; readonly id: number }
  /** The scan has found no more orders. */
  | { readonly type: 'query.drained' }
  /** `to` is the position of the operator that receives the row. */
  | { readonly type: 'query.pass'; readonly to: number; readonly row: NamedRow }
  | { readonly type: 'query.filter'; readonly passes: boolean }
  | { readonly type: 'query.stop' }
  | { readonly type: 'query.sort'; readonly rows: readonly NamedRow[] }
  | { readonly type: 'query.group'; readonly groups: readonly Group[] }
  /** Each bucket lists the IDs of its customers. */
  | { readonly type: 'query.build'; readonly buckets: readonly (readonly number[])[] }
  | { readonly type: 'query.pair'; readonly customer: number; readonly isMatch: boolean }
  | { readonly type: 'query.result'; readonly row: readonly Value[] }
  | { readonly type: 'query.end' };

const KINDS: Partial<Record<PlanNode['operator'], OperatorKind>> = {
  Filter: 'filter',
  Limit: 'limit',
  Sort: 'sort',
  'Top-N Sort': 'sort',
  HashAggregate: 'group',
  'Nested Loop': 'join',
  'Hash Join': 'join',
  'Lookup Join': 'join',
};

/** A row has the columns of both tables until the select list is computed, which a sort's input is. */
const SOURCE_COLUMNS = ['id', 'customer_id', 'total', undefined, 'name', 'credit'];
const CUSTOMER_ID = 3;

export class QueryWorld {
  readonly #store: Store = openDatabase(SETUP);
  readonly #trace: (event: QueryEvent) => void;
  #operatorCount = 0;
  #columns: readonly string[] = [];

  /** Plans the first query, so that the figure opens with its operators. */
  constructor(trace: (event: QueryEvent) => void, first: QueryName) {
    this.#trace = trace;
    this.#plan(first);
  }

  apply({ query }: RunAction): void {
    this.#plan(query);
    const { text, joinMethod } = QUERIES[query];
    let position = 0;
    observe(this.#store, text, {
      joinMethod,
      attach: ({ operator, detail }) => {
        const kind = KINDS[operator];
        if (kind) return this.#probe(kind, position++);
        return detail.startsWith('on orders') ? { emit: this.#passTo(0, SOURCE_COLUMNS) } : {};
      },
      onRequest: (request, response) => this.#report(request, response),
    });
    this.#trace({ type: 'query.end' });
  }

  #plan(query: QueryName): void {
    const { text, joinMethod } = QUERIES[query];
    const operators: PlannedOperator[] = [];
    const attach = ({ operator: name, detail }: PlanNode) => {
      const kind = KINDS[name];
      if (kind) operators.push({ kind, name, detail });
      return {};
    };
    observe(this.#store, `EXPLAIN ${text}`, { joinMethod, attach });
    this.#operatorCount = operators.length;
    this.#columns = /SELECT (.*) FROM/.exec(text)![1]!.replace('o.', '').split(', ');
    this.#trace({ type: 'query.plan', query, operators, columns: this.#columns });
  }

  #probe(kind: OperatorKind, position: number): Partial<Probe> {
    const trace = this.#trace;
    const columns = kind === 'sort' ? this.#columns : SOURCE_COLUMNS;
    return {
      ...(position + 1 < this.#operatorCount && { emit: this.#passTo(position + 1, columns) }),
      test([row], matches) {
        if (row === undefined) return;
        const passes = matches.length > 0;
        if (kind === 'filter') trace({ type: 'query.filter', passes });
        else trace({ type: 'query.pair', customer: Number(row[CUSTOMER_ID]), isMatch: passes });
      },
      stop: () => trace({ type: 'query.stop' }),
      holdRows: (rows) =>
        trace({ type: 'query.sort', rows: rows.map((row) => named(row, columns)) }),
      holdBuckets(held) {
        const buckets = Array.from(held, (rows) => rows.map(([id]) => Number(id)));
        trace({ type: 'query.build', buckets });
      },
      holdGroups(held) {
        const groups = Array.from(held, ({ key, accumulators }) => ({
          key: plain(key[0]!),
          sum: Number(accumulators[0]!.result()),
        }));
        trace({ type: 'query.group', groups });
      },
    };
  }

  #passTo(to: number, columns: readonly (string | undefined)[]): Probe['emit'] {
    return ([row]) => row && this.#trace({ type: 'query.pass', to, row: named(row, columns) });
  }

  #report(request: SqlRequest, response: unknown): void {
    if (request.kind === 'rows')
      for (const row of request.rows) this.#trace({ type: 'query.result', row: row.map(plain) });
    const read = requestEvent('', request, response);
    if (read?.type !== 'sql.read' || !isData(read)) return;
    const table = read.source.table as TableName;
    for (const key of read.keys) this.#trace({ type: 'query.read', table, id: idOf(key) });
    if (read.keyCount === 0 && table === 'orders') this.#trace({ type: 'query.drained' });
  }
}

function plain(value: SqlValue): Value {
  return typeof value === 'string' ? value : Number(value);
}

/** A column that the query does not use is not decoded, and stays NULL. */
function named(row: Row, columns: readonly (string | undefined)[]): NamedRow {
  return Object.fromEntries(
    columns.flatMap((column, at) => (column && row[at] != null ? [[column, plain(row[at])]] : [])),
  );
}
