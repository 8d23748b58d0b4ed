// Chooses the first queries to offer for an unfamiliar database: lookups that applications usually
// make, by columns that no index starts with. Foreign keys come first, and larger tables first.

import { quoteIfNeeded } from '../../../../engine/sql/syntax/parser.ts';
import type { SourceTable, SqliteSource } from '../../../../engine/sql/transfer/load/source.ts';
import { type Staging, StagingError } from '../../../../engine/sql/transfer/load/staging.ts';
import { quoteName } from '../../../../engine/sql/transfer/quote.ts';
import { formatLiteral } from '../../../../engine/sql/values/format.ts';
import type { Lookup } from '../events.ts';

const LOOKUPS_MAX = 3;
/** Testing a column scans its table. */
const TESTED_COLUMNS_MAX = 12;
/** An index reads two keys for each match, so it is of little use if more rows than this match. */
const MATCHING_SHARE_MAX = 0.1;
const TABLE_ROWS_MIN = 10;
const VALUE_LENGTH_MAX = 80;

const REFERENCE = /(_id|_ID|[a-z]Id|[a-z]ID)$/;
const IDENTIFIER = /email|name|title|slug|code|sku|uuid/i;
/** The query shows a value on the screen, and a share link would contain it. */
const SECRET = /passw|secret|token|hash|salt|digest|key/i;

interface Candidate {
  readonly table: SourceTable;
  readonly column: string;
  /** Lower is better. */
  readonly rank: number;
}

export function findLookups({ staging, tables }: SqliteSource): Lookup[] {
  const candidates = tables
    .filter(({ rows }) => rows >= TABLE_ROWS_MIN)
    .flatMap((table) => candidatesOf(staging, table))
    .sort((a, b) => a.rank - b.rank || b.table.rows - a.table.rows);
  const lookups: Lookup[] = [];
  for (const candidate of candidates.slice(0, TESTED_COLUMNS_MAX)) {
    const lookup = lookupOf(staging, candidate);
    if (lookup && lookups.push(lookup) === LOOKUPS_MAX) break;
  }
  return lookups;
}

function candidatesOf(staging: Staging, table: SourceTable): Candidate[] {
  const names = (query: string) => staging.all(query, table.name).map(([name]) => name);
  const indexed = [
    ...names('SELECT name FROM pragma_table_info(?) WHERE pk = 1'),
    ...names(`SELECT part.name FROM pragma_index_list(?) list, pragma_index_info(list.name) part
      WHERE part.seqno = 0 AND NOT list.partial`),
  ];
  const foreign = names('SELECT "from" FROM pragma_foreign_key_list(?) WHERE seq = 0');
  return table.columns.flatMap(({ name, isGenerated }) => {
    if (isGenerated || indexed.includes(name) || SECRET.test(name)) return [];
    const isReference = foreign.includes(name) || REFERENCE.test(name);
    return { table, column: name, rank: isReference ? 0 : IDENTIFIER.test(name) ? 1 : 2 };
  });
}

/** Returns a query for one of the column's values, unless that value is too common. */
function lookupOf(staging: Staging, { table, column }: Candidate): Lookup | undefined {
  const [from, name] = [`FROM main.${quoteName(table.name)}`, quoteName(column)];
  const sample = `SELECT ${name} ${from} WHERE typeof(${name}) IN ('integer', 'text')
    AND length(${name}) BETWEEN 1 AND ${VALUE_LENGTH_MAX} LIMIT 1`;
  try {
    const [row] = staging.all(`SELECT (${sample}), count(*) ${from} WHERE ${name} = (${sample})`);
    const [value = null, count] = row ?? [];
    if (value === null || Number(count) > table.rows * MATCHING_SHARE_MAX) return undefined;
    return {
      label: `${table.name} by ${column}`,
      text: `SELECT * FROM ${quoteIfNeeded(table.name)} WHERE ${quoteIfNeeded(column)} = ${formatLiteral(value)}`,
    };
  } catch (error) {
    if (error instanceof StagingError) return undefined;
    throw error;
  }
}
