// PRAGMA statistics, which shows the results of ANALYZE in the manner of PostgreSQL's pg_stats. It
// has a row for each distribution, and lists values as SQL literals.

import type { SqlContext } from '../context.ts';
import type { Steps } from '../requests.ts';
import { type Distribution, readStatistics } from '../statistics/stored.ts';
import { listTables, readTable } from '../storage/catalog.ts';
import { columnNames, type KeyPart, type Table } from '../storage/schema.ts';
import { formatLiteral } from '../values/format.ts';
import type { Row } from '../values/value.ts';
import type { Report } from './report.ts';

export const STATISTICS_REPORT: Report = {
  columns: [
    'table_name',
    'column_name',
    'row_count',
    'null_share',
    'distinct_count',
    'common_values',
    'common_shares',
    'histogram',
  ],
  rows: statisticsRows,
};

function* statisticsRows(context: SqlContext, name: string | undefined): Steps<Row[]> {
  const named = name === undefined ? yield* listTables(context) : [yield* readTable(context, name)];
  const tables = named.filter((table) => table !== undefined);
  const stored = yield* readStatistics(context, tables);
  return tables.flatMap((table, i) => {
    const { rows = 0, distributions = [] } = stored[i] ?? {};
    return distributions
      .filter(({ parts }) => !table.columns[parts[0]!.column]?.hidden)
      .map((distribution) => rowOf(table, rows, distribution));
  });
}

function rowOf(table: Table, rows: number, distribution: Distribution): Row {
  const { parts, nullShare, distinct, common, histogram } = distribution;
  const literals = common.map(({ values }) => values.map(formatLiteral).join(', '));
  return [
    table.name,
    listOf(parts.map((part) => nameOf(table, part))),
    BigInt(rows),
    rounded(nullShare),
    BigInt(distinct),
    listOf(parts.length > 1 ? literals.map((each) => `(${each})`) : literals),
    listOf(common.map(({ share }) => `${rounded(share)}`)),
    listOf(histogram.map(formatLiteral)),
  ];
}

function nameOf(table: Table, part: KeyPart): string {
  const name = columnNames(table, [part]).join();
  const isOwn = part.collation === table.columns[part.column]?.collation;
  return isOwn ? name : `${name} COLLATE ${part.collation ?? 'BINARY'}`;
}

function listOf(items: readonly string[]): string | null {
  return items.length === 0 ? null : items.join(', ');
}

function rounded(share: number): number {
  return Number(share.toPrecision(4));
}
