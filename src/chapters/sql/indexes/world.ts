// Runs one query of the indexes figure on a new copy of the shop.

import type { PlanNode } from '../../../../engine/sql/plan/explain/plan-node.ts';
import type { ReadEvent, ResultEvent, ShownKey } from '../../../systems/sql/events.ts';
import {
  openDatabase,
  planOf,
  RecordedConnection,
} from '../../../systems/sql/recorded-connection.ts';
import { shopStatements } from '../../../systems/sql/shop.ts';
import { storedKeys } from '../../../systems/sql/stored.ts';

export const CONDITIONS = {
  status: "status = 'new'",
  day: 'day = 4',
  both: "status = 'sent' AND day >= 5",
  'lower(status)': "lower(status) = 'new'",
} as const;
export const WHERES = Object.keys(CONDITIONS) as (keyof typeof CONDITIONS)[];

export const INDEXES = ['none', 'day, status', 'status, day'] as const;

/** `limit` asks for the two earliest matches, and `covered` only for columns of the index. */
export const VARIANTS = ['limit', 'covered'] as const;

/** Small enough that a phone can show every key. */
export const SMALL = { customers: 4, orders: 18 };
export const LARGE_SIZES = [300, 3000];

export interface QueryAction {
  readonly do: 'query';
  readonly where: keyof typeof CONDITIONS;
  readonly index: (typeof INDEXES)[number];
  /** The number of orders, if it is one of `LARGE_SIZES`. */
  readonly orders?: number;
  readonly variant?: (typeof VARIANTS)[number];
}

export interface PlanEvent {
  readonly type: 'shop.plan';
  readonly query: QueryAction;
  readonly plan: PlanNode;
  readonly rows: readonly ShownKey[];
  readonly entries: readonly ShownKey[];
}

export type IndexesEvent = PlanEvent | ReadEvent | ResultEvent;

export interface IndexesState extends Omit<PlanEvent, 'type' | 'plan'> {
  readonly plan: PlanEvent['plan'] | undefined;
  readonly reads: readonly ReadEvent[];
  /** The IDs of the first rows that the query returned, once it has finished. */
  readonly returned: readonly string[] | undefined;
  readonly rowCount: number;
}

export function queryText({ where, variant }: QueryAction): string {
  const columns = variant === 'covered' ? 'id, day' : '*';
  const limit = variant === 'limit' ? ' ORDER BY day LIMIT 2' : '';
  return `SELECT ${columns} FROM orders\nWHERE ${CONDITIONS[where]}${limit}`;
}

/** Returns a name such as `status_day`. */
export function indexName({ index }: QueryAction): string {
  return index.replace(', ', '_');
}

export function runQuery(query: QueryAction, trace: (event: IndexesEvent) => void): void {
  const name = indexName(query);
  const indexes = query.index === 'none' ? [] : [`CREATE INDEX ${name} ON orders (${query.index})`];
  const store = openDatabase(
    shopStatements({ ...SMALL, orders: query.orders ?? SMALL.orders }, indexes),
  );
  trace({
    type: 'shop.plan',
    query,
    plan: planOf(store, queryText(query)),
    rows: storedKeys(store, 'orders'),
    entries: storedKeys(store, 'orders', name),
  });
  const connection = new RecordedConnection(store, (event) => {
    if (event.type === 'sql.error') throw new Error(event.message);
    const readsData = event.type === 'sql.read' && event.source.kind !== 'schema';
    if (readsData || event.type === 'sql.result') trace(event);
  });
  connection.run(queryText(query));
  store.close();
}
