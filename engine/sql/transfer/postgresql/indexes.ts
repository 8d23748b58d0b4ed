// Translates indexes, primary keys and UNIQUE constraints for PostgreSQL.
//
//     key part             translation
//     a COLLATE NOCASE     lower(a), which under the C collation also folds only ASCII letters
//     a COLLATE RTRIM      rtrim(a)
//     a, with long values  md5(a), because a B-tree entry must fit in a third of a page

import type { Index, KeyPart } from '../../storage/schema.ts';
import { indexSql } from '../../storage/schema-sql.ts';
import { quoteName, quoteNames } from '../quote.ts';
import { translateCheck, translateKeyPart } from './expression.ts';
import { INDEX_COLUMNS_MAX, INDEX_ENTRY_BYTES_MAX, notTranslated } from './limits.ts';
import type { SurveyedTable } from './survey.ts';

/** The header and the alignment of a value in an index entry, at most. */
const VALUE_OVERHEAD_BYTES = 8;

interface Term {
  readonly sql: string;
  readonly isString: boolean;
  readonly bytesMax: number;
}

/** Reports whether an index has the same columns in PostgreSQL, as a foreign key requires. */
export function keepsColumns(table: SurveyedTable, index: Index): boolean {
  const terms = termsOf(table, index);
  const isPlain = index.parts.every(({ column, collation }) => column >= 0 && !collation);
  return isPlain && terms !== undefined && !isTooLong(terms);
}

export function indexStatements(table: SurveyedTable, index: Index): string[] {
  const notes: string[] = [];
  const name = quoteName(index.name);
  if (index.onConflict) notes.push(notTranslated(`ON CONFLICT ${index.onConflict} of ${name}`));
  if (index.origin !== 'statement' && keepsColumns(table, index))
    return [...notes, addConstraint(table, index)];

  const terms = termsOf(table, index);
  const condition = index.whereSql === undefined ? '' : translateCheck(table, index.whereSql);
  if (terms === undefined || condition === undefined)
    return [notTranslated(indexSql(table, index))];
  const isHashed = isTooLong(terms);
  if (isHashed)
    notes.push(notTranslated(`the values in ${name} are too long, so their hashes are indexed`));
  const list = terms.map(({ sql, isString }, i) => {
    if (isHashed && isString) return `md5(${sql})`;
    return index.parts[i]!.descending ? `${sql} DESC` : sql;
  });
  let statement = index.unique ? 'CREATE UNIQUE INDEX' : 'CREATE INDEX';
  if (index.origin === 'statement') statement += ` ${name}`;
  statement += ` ON ${quoteName(table.name)} (${list.join(', ')})`;
  if (condition !== '') statement += ` WHERE ${condition}`;
  return [...notes, `${statement};`];
}

/** Unlike SQLite, PostgreSQL allows no DESC or repeated column here, and no NULL in a primary key. */
function addConstraint(table: SurveyedTable, { origin, parts }: Index): string {
  const columns = [...new Set(parts.map(({ column }) => table.columns[column]!))];
  const isPrimary = origin === 'primary key' && !columns.some(({ hasNull }) => hasNull);
  const names = quoteNames(columns.map(({ name }) => name));
  return `ALTER TABLE ${quoteName(table.name)} ADD ${isPrimary ? 'PRIMARY KEY' : 'UNIQUE'} (${names});`;
}

function termsOf(table: SurveyedTable, { parts }: Index): Term[] | undefined {
  const terms = parts.map((part) => termOf(table, part));
  if (terms.length > INDEX_COLUMNS_MAX) return undefined;
  return terms.every((term) => term !== undefined) ? terms : undefined;
}

function termOf(table: SurveyedTable, part: KeyPart): Term | undefined {
  const translation = translateKeyPart(table, part);
  if (translation === undefined) return undefined;
  const { type, bytesMax = 8 } = translation;
  let sql = part.column < 0 ? `(${translation.sql})` : translation.sql;
  if (type === 'TEXT' && part.collation === 'NOCASE') sql = `lower(${sql})`;
  if (type === 'TEXT' && part.collation === 'RTRIM') sql = `rtrim(${sql})`;
  return { sql, isString: type === 'TEXT' || type === 'BLOB', bytesMax };
}

function isTooLong(terms: readonly Term[]): boolean {
  const bytes = terms.reduce((sum, term) => sum + term.bytesMax + VALUE_OVERHEAD_BYTES, 0);
  return bytes > INDEX_ENTRY_BYTES_MAX;
}
