// The statements that the ticket exercise accepts: those that the model runs as PostgreSQL does.
//
// 1. `shows` keeps its one row, so a statement that waits has no other rows to recheck.
// 2. A locking SELECT returns plain rows, so it locks exactly those that its WHERE clause matches.
// 3. Integers, text and conditions never mix, because FerrisDB's SQL would convert between them
//    where PostgreSQL reports an error.
//
// The patterns match normalized text, which has no comments, lowercase words, values in place of
// parameters, and one space between tokens. `#` marks an integer that was a parameter or in quotes,
// whose type PostgreSQL has to infer from the other operand.

import { shortened } from '../../../../tools/runner/harness.ts';
import type { QueryResult } from '../locking-transaction.ts';

const oneOf = (...patterns: string[]): string => `(?:${patterns.join('|')})`;
const optional = (pattern: string): string => `(?: ${pattern})?`;
const listOf = (item: string, separator = ','): string => `${item}(?: ${separator} ${item})*`;
const inParentheses = (pattern: string): string => `[(] ${pattern} [)]`;
/** The parser checks later that the parentheses are balanced. */
const where = (test: string): string =>
  `where ${listOf(`(?:not |[(] )*${test}(?: [)])*`, oneOf('and', 'or'))}`;

const ALIAS = optional('as [a-z]');
const FROM = `from (?:shows|tickets)${ALIAS}`;
const QUALIFIER = '(?:(?:shows|tickets|[a-z]) [.] )?';
const COLUMN = `${QUALIFIER}(?:id|seats|customer)`;
const STRING = "'[a-z]*'";
const TEXT = oneOf(`${QUALIFIER}customer`, STRING);
const UNTYPED = '#-?\\d{1,6}';
const TYPED = oneOf(`${QUALIFIER}(?:id|seats)`, '\\d{1,6}');
const SUM = oneOf(TYPED + optional(`[-+] ${oneOf(TYPED, UNTYPED)}`), `${UNTYPED} [-+] ${TYPED}`);
const INTEGER = oneOf(SUM, inParentheses(SUM));
const OPERATOR = '(?:[<>!]?=|<>?|>)';
const COMPARISON = oneOf(
  `${INTEGER} ${OPERATOR} ${oneOf(INTEGER, UNTYPED)}`,
  `${UNTYPED} ${OPERATOR} ${INTEGER}`,
  `${TEXT} ${OPERATOR} ${TEXT}`,
);
const SOURCE = FROM + optional(where(COMPARISON));
const FIRST_ROW = optional(`order by ${COLUMN}(?: asc| desc)?`) + optional('limit 1');

const COUNT = `count ${inParentheses('(?:[*1]|(?:(?:tickets|t) [.] )?customer)')}`;
const EXISTS = `exists ${inParentheses(`select ${oneOf('[*1]', COLUMN)} ${SOURCE}(?: limit 1)?`)}`;
const SUBQUERY = inParentheses(`select (?:seats(?= from shows)|count [(] [*] [)]) ${SOURCE}`);
const WHERE = optional(where(oneOf(COMPARISON, EXISTS, `${SUBQUERY} ${OPERATOR} ${TYPED}`)));

/** A label must not be a column's name, because PostgreSQL's WHERE cannot refer to labels. */
const LABEL = 'as "(?!(?:id|seats|customer)")\\w+"';
const labeled = (pattern: string): string => pattern + optional(LABEL);
const OUTPUT = oneOf(
  `${QUALIFIER}[*]`,
  labeled(oneOf(COLUMN, '1')),
  `${oneOf(SUM, COMPARISON)} ${LABEL}`,
);
const ANY_OUTPUT = oneOf(OUTPUT, labeled(EXISTS), `${oneOf(SUBQUERY, `not ${EXISTS}`)} ${LABEL}`);
const RETURNING = optional(`returning ${listOf(OUTPUT)}`);

const KEY = inParentheses('customer');
const NEW_ROW = oneOf(
  `values ${inParentheses(STRING)}`,
  `select ${STRING}(?: from shows)?${WHERE}`,
);
const ON_CONFLICT = oneOf(
  `on conflict${optional(KEY)} do nothing`,
  `on conflict ${KEY} do update set customer = excluded [.] customer`,
);
const ASSIGNMENT = oneOf(`seats = ${oneOf(INTEGER, UNTYPED)}`, 'id = (?:id|1)');

const FORMS = [
  `select ${listOf(OUTPUT)} ${SOURCE}${FIRST_ROW} for (?:update|no key update|share)`,
  `select ${listOf(ANY_OUTPUT)}${optional(FROM + WHERE + FIRST_ROW)}`,
  `select ${COUNT}${optional(oneOf(LABEL, '[a-z]'))} ${SOURCE}(?: limit 1)?`,
  `update shows set ${ASSIGNMENT}${WHERE}${RETURNING}`,
  `update shows as [a-z] set ${ASSIGNMENT}${WHERE}(?: returning seats)?`,
  `insert into tickets${optional(KEY)} ${NEW_ROW}${optional(ON_CONFLICT)}${RETURNING}`,
  `delete from tickets where customer = ${STRING}${RETURNING}`,
].map((form) => new RegExp(`^${form}$`));

/** Bounds the backtracking of the patterns. */
const LENGTH_MAX = 500;

/** A comment that contains no other, a quoted string or name, a word, or a symbol. */
const TOKEN = /--[^\n\r]*|\/\*(?:(?!\/\*).)*?\*\/|'[^']*'|"\w+"|[\w$]+|[<>!=]+|[^ \t\n\r]/gs;

/** Ends a case without a verdict on the answer. The reader's code cannot catch it. */
export class UnsupportedStatement extends Error {
  constructor(sql: string, remedy: string) {
    super(`The model does not support “${shortened(sql.trim())}”. ${remedy}`);
  }
}

/** Returns the normalized statement, or throws `UnsupportedStatement`. */
export function supportedStatement(sql: string, parameters: unknown): string {
  const text = boundTokens(sql, parameters ?? [])
    .map((token) => (/^['"]/.test(token) ? token : token.toLowerCase()))
    .join(' ')
    .replace(/(?: ;)+$/, '')
    .replaceAll(/'(-?\d+)'/g, '#$1')
    .replaceAll(/"(shows|tickets|id|seats|customer)"/g, '$1')
    .replaceAll(/ as ([a-z_]\w*)/g, ' as "$1"')
    .replaceAll(/\b(shows|tickets) (?:as "([a-z])"|([a-z])\b)/g, '$1 as $2$3');
  if (text.length <= LENGTH_MAX && FORMS.some((form) => form.test(text)))
    return text.replaceAll('#', '');
  throw new UnsupportedStatement(sql, 'Check its spelling, and see “Supported SQL” above.');
}

/** Replaces each `$1` with its quoted value. As in many drivers, `?` stands for the next value. */
function boundTokens(sql: string, values: unknown): string[] {
  const mismatch = (): Error =>
    new UnsupportedStatement(sql, 'Pass an array with one value for each parameter.');
  if (!Array.isArray(values)) throw mismatch();
  const tokens = (sql.match(TOKEN) ?? []).filter((token) => !/^(?:--|\/\*)/.test(token));
  const used = new Set<number>();
  const bound = tokens.map((token) => {
    if (!/^(?:\?|\$\d+)$/.test(token)) return token;
    const index = token === '?' ? used.size : Number(token.slice(1)) - 1;
    if (!['string', 'number', 'bigint'].includes(typeof values[index])) throw mismatch();
    used.add(index);
    return `'${String(values[index]).replaceAll("'", "''")}'`;
  });
  if (used.size < values.length) throw mismatch();
  return bound;
}

const BOOLEAN_OUTPUT = new RegExp(`${oneOf(EXISTS, COMPARISON)}${optional('as "(\\w+)"')}`, 'g');

/** Gives the result of a supported statement PostgreSQL's column names and booleans. */
export function postgresResult(statement: string, { rows, rowCount }: QueryResult): QueryResult {
  const booleans = [...statement.matchAll(BOOLEAN_OUTPUT)].map(([text, label]) => label ?? text);
  const convert = ([name, value]: [string, unknown]): [string, unknown] => [
    /^[a-z_]\w*/i.exec(name)?.[0] ?? '?column?',
    booleans.includes(name) ? value === 1 : value,
  ];
  return {
    rowCount,
    rows: rows.map((row) => Object.fromEntries(Object.entries(row).map(convert))),
  };
}
