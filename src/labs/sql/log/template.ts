// Extracts SQL from the lines of an ORM's log. An entry has up to three parts:
//
//     User Load (0.2ms)  SELECT * FROM "users" WHERE "id" = ?  [["id", 1]]
//     └──── prefix ────┘ └──────────── statement ───────────┘  └─ values ┘
//
// The result is a template: SQL text with a parameter in place of each placeholder. The lab fills
// in the values as literals, so that plans, advice and share links show complete statements.
// Ordinary SQL passes through unchanged. The engine's lexer is not used, because it rejects the
// parts of a log that are not SQL.

import { readValues, typedLiteral } from './values.ts';

export interface Parameter {
  /** The placeholder with the text before it, such as `email = ?`. */
  readonly label: string;
  /** A SQL literal from the log, or a default. Empty if the reader has to supply the value. */
  readonly value: string;
}

export interface Template {
  /** Pieces of SQL text, and indexes into `parameters`. */
  readonly parts: (string | number)[];
  readonly parameters: Parameter[];
}

interface Placeholder {
  readonly text: string;
  readonly offset: number;
}

const anyOf = (...patterns: RegExp[]): string => patterns.map(({ source }) => source).join('|');

const VERB =
  /(?:SELECT|WITH|VALUES|INSERT|REPLACE|UPDATE|DELETE|CREATE|ALTER|DROP|BEGIN|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|PRAGMA|EXPLAIN)\b|\/\*|--/;
const PREFIX_END = anyOf(
  /\(\d+\.\d+(?:ms)?\)/, // Rails and Django
  /prisma:query/,
  /query:(?:stream:)?/, // Drizzle, Kysely and Prisma's query event
  /Execut(?:ing|ed) \([\w-]+\):/, // Sequelize
);
const PREFIX = new RegExp(`^.{0,200}?(?:${PREFIX_END})\\s*(?=${VERB.source})`, 'gim');
/** The exception is a Rails model with the name of a verb, as in `Release Load (0.1ms)`. */
const STARTS_AS_SQL = new RegExp(`^\\s*(?:${VERB.source})(?![\\w ?]*\\([\\d.]+ms\\))`, 'i');

const BEFORE_VALUES = anyOf(
  /(?=\[\[(?:"|nil))/, // Rails
  /-- (?:params|PARAMETERS): (?=\[)/, // Drizzle
  /; args=/, // Django
  /\n[ \t]*[Pp]aram(?:eter)?s: *(?=\[)/, // Prisma's query event
  /; (?=[{[])/, // Sequelize
  /(?=\[\s+(?:['"]|-?[\d.]+n?(?:,| \])|null\b))/, // console.log(sql, parameters)
);
/** Other output that commonly follows a statement. */
const OTHER_OUTPUT = anyOf(
  / Elapsed time: /,
  /\n[ \t]*(?:↳|=> |#<|Duration: |kysely:|prisma:|\[\d+[/-]\w+[/-]\d+[ T:])/,
  /\n[ \t]*(?:Render(?:ed|ing) \S+[ /]\w+[/.]|Completed \d{3} |Redirected to )/,
  /\n[ \t]*(?:Started )?(?:GET|POST|PUT|PATCH|DELETE) "?\/(?!\*)/,
);
/** Strings, names and comments are matched only so that their contents are skipped. */
const SKIPPED =
  /'[^']*'?|"[^"]*"?|`[^`]*`?|\[[^\]]*\]?|--[^\n]*|\/\*.*?(?:\*\/|$)|::|[\w\u0080-\uffff][\w$]*/;
const PLACEHOLDER = /\?\d*|[$:@][\w\u0080-\uffff]+|%(?:\(\w+\))?s\b/;
const TOKEN = new RegExp(
  `(${BEFORE_VALUES})|(${OTHER_OUTPUT})|${SKIPPED.source}|(${PLACEHOLDER.source})`,
  'gs',
);
/** Anywhere else, `%s` is the remainder of a division by the column `s`. */
const EXPECTS_OPERAND =
  /([-+*/%|&<>=(,]|\b(SELECT|WHERE|AND|OR|NOT|IN|IS|LIKE|GLOB|ESCAPE|BETWEEN|CASE|WHEN|THEN|ELSE|HAVING|ON|LIMIT|OFFSET))$/i;
// biome-ignore lint/suspicious/noControlCharactersInRegex: log files contain terminal color codes
const COLOR = /\u001b\[[\d;]*m/g;

/** Prisma adds both clauses to every query. These values return all rows. */
const DEFAULTS = new Map([
  ['LIMIT ?', '-1'],
  ['OFFSET ?', '0'],
]);
/** The number of characters before a placeholder that its label is taken from. */
const CONTEXT_LENGTH = 80;

export function readTemplate(pasted: string): Template {
  const text = pasted.replace(COLOR, '');
  const entries = STARTS_AS_SQL.test(text) ? [] : text.split(PREFIX).slice(1);
  const template: Template = { parts: [], parameters: [] };
  if (entries.length === 0) appendEntry(template, text);
  for (const [index, entry] of entries.entries()) {
    // Prisma prints a statement twice if the application also logs the query event.
    if (entries[index + 1]?.startsWith(`${entry}Params:`)) continue;
    // The line break ends a comment.
    if (template.parts.length > 0) template.parts.push('\n;');
    appendEntry(template, entry);
  }
  return template;
}

/** Returns the SQL text, given what the reader typed for each parameter. */
export function fillTemplate({ parts }: Template, values: readonly string[]): string {
  const texts = parts.map((part, index) => {
    if (typeof part === 'string') return part;
    // Spaces keep a literal from merging with its neighbors, as in `1--1` or `LIMIT5`.
    const before = /[-\w']$/.test(`${parts[index - 1]}`) ? ' ' : '';
    const after = /^[\w']/.test(`${parts[index + 1]}`) ? ' ' : '';
    return `${before}${typedLiteral(values[part] ?? '')}${after}`;
  });
  return texts.join('');
}

function appendEntry({ parts, parameters }: Template, entry: string): void {
  const { sql, placeholders, list } = splitEntry(entry);
  const values = readValues(list);
  const isPython = placeholders.some(({ text }) => text.startsWith('%'));
  const appendSql = (text: string) => parts.push(isPython ? text.replaceAll('%%', '%') : text);
  const indexes = new Map<string, number>();
  let position = 0;
  let end = 0;
  for (const { text, offset } of placeholders) {
    // As in SQLite, an anonymous placeholder follows the highest position so far.
    const name = /^(?:[?$:@]|%\()([^)]+)/.exec(text)?.[1] ?? `${position + 1}`;
    if (!indexes.has(name)) {
      position = Math.max(position, Number(name) || position + 1);
      const label = `${labelOf(contextOf(sql, offset))} ${text}`.replace('( ', '(');
      const fallback = list === '' ? DEFAULTS.get(label.toUpperCase()) : undefined;
      indexes.set(name, parameters.length);
      parameters.push({ label, value: values.get(name) ?? fallback ?? '' });
    }
    appendSql(sql.slice(end, offset));
    parts.push(indexes.get(name) as number);
    end = offset + text.length;
  }
  appendSql(sql.slice(end));
}

/** Separates an entry's statement from its list of values, and finds the placeholders. */
function splitEntry(entry: string): { sql: string; placeholders: Placeholder[]; list: string } {
  const placeholders: Placeholder[] = [];
  for (const match of entry.matchAll(TOKEN)) {
    const [, beforeValues, otherOutput, text] = match;
    const offset = match.index;
    // Without a placeholder, `-- params:` is an ordinary comment that more SQL can follow.
    if (beforeValues?.startsWith('--') && placeholders.length === 0) continue;
    if (beforeValues !== undefined || otherOutput !== undefined) {
      const list = beforeValues === undefined ? '' : entry.slice(offset + beforeValues.length);
      return { sql: entry.slice(0, offset).trimEnd(), placeholders, list };
    }
    if (text && (!text.startsWith('%') || EXPECTS_OPERAND.test(contextOf(entry, offset))))
      placeholders.push({ text, offset });
  }
  return { sql: entry, placeholders, list: '' };
}

function contextOf(sql: string, offset: number): string {
  return sql.slice(Math.max(0, offset - CONTEXT_LENGTH), offset).trimEnd();
}

/** Returns the last name and the operators that follow it. */
function labelOf(context: string): string {
  const text = context.replace(/["`[\]]|\$\d+|%s/g, '').replace(/\s+/g, ' ');
  const clause = /\b(LIMIT|OFFSET)$/i.exec(text);
  const operand = /[\p{L}\d_]+(?:[^\p{L}\d_]|\b(?:NOT|IN|IS|LIKE|BETWEEN|AND)\b)*$/iu.exec(text);
  return ((clause ?? operand)?.[0] ?? '…').replace(/\([?, ]+$/, '(…,');
}
