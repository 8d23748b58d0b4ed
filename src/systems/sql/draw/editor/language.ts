// Highlighting and completion for the SQL editor.

import {
  type Completion,
  type CompletionContext,
  type CompletionResult,
  ifNotIn,
} from '@codemirror/autocomplete';
import { SQLDialect, sql } from '@codemirror/lang-sql';
import type { Extension } from '@codemirror/state';
import { quoteIfNeeded } from '../../../../../engine/sql/syntax/parser.ts';
import type { Tables } from '../../answer-schema.ts';

const KEYWORDS = `abort add all alter analyze and as asc autoincrement begin between by cascade case
  cast check collate column commit conflict constraint create cross default delete desc distinct do
  drop else end escape except exists explain false foreign from full group having if ignore in index
  inner insert intersect into is join key left like limit not nothing null offset on or order outer
  over partition pragma primary recursive references rename replace returning right rollback
  savepoint select set table then to true union unique update using vacuum values view when where
  with`;

/** The library's dialects treat common column names, such as `day` and `id`, as keywords. */
const dialect = SQLDialect.define({
  keywords: KEYWORDS.replaceAll(/\s+/g, ' '),
  types: 'blob boolean integer numeric real text',
  identifierQuotes: '"`[',
  doubleDollarQuotedStrings: true,
});

/** The syntax nodes in which an unqualified column cannot appear. */
const NOT_A_COLUMN = [
  'String',
  'LineComment',
  'BlockComment',
  'QuotedIdentifier',
  'CompositeIdentifier',
  '.',
];

export function sqlLanguage(tables: Tables): Extension {
  const entries = Object.entries(tables).map(([table, columns]) => [
    table.replaceAll('.', '\\.'), // otherwise the dot would follow the name of a schema
    { self: optionOf(table, 'table'), children: columns.map((name) => optionOf(name, table)) },
  ]);
  return [
    sql({ dialect, schema: Object.fromEntries(entries), upperCaseKeywords: true }),
    dialect.language.data.of({
      autocomplete: ifNotIn(NOT_A_COLUMN, (context) => unqualifiedColumns(tables, context)),
    }),
  ];
}

/**
 * Offers the columns of the tables that the text names, or of all tables if it names none. The
 * library offers a column only after its table's name and a dot.
 */
function unqualifiedColumns(tables: Tables, context: CompletionContext): CompletionResult | null {
  const word = context.matchBefore(/[\p{L}\d_]+/u);
  if (!word && !context.explicit) return null;
  const text = context.state.doc.toString().toLowerCase();
  const all = Object.entries(tables);
  const named = all.filter(([table]) => text.includes(table.toLowerCase()));
  const options = (named.length > 0 ? named : all).flatMap(([table, columns]) =>
    columns.map((name) => optionOf(name, table)),
  );
  return { from: word?.from ?? context.pos, options, validFor: /^[\p{L}\d_]*$/u };
}

function optionOf(name: string, detail: string): Completion {
  return { label: name, detail, apply: quoteIfNeeded(name) };
}
