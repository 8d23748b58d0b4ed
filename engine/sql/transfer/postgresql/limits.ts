// PostgreSQL's limits, and the two ways in which a dump reports what it cannot express. A dump fails
// if PostgreSQL could not hold the data. It replaces a rule that has no equivalent with a comment.

import { utf8 } from '../../../base/bytes.ts';
import { FerrisError } from '../../../base/errors.ts';
import type { Table } from '../../storage/schema.ts';
import { createdIndexes, visibleColumns } from '../dialect.ts';
import { quoteName } from '../quote.ts';

export const INDEX_COLUMNS_MAX = 32;
/** The sizes of a B-tree entry and of a row with the default 8 kB pages, without their headers. */
export const INDEX_ENTRY_BYTES_MAX = 2704 - 16;
export const ROW_BYTES_MAX = 8160 - 24;
const COLUMNS_MAX = 1600;
/** PostgreSQL truncates longer names. */
const NAME_BYTES_MAX = 63;
const SYSTEM_COLUMNS = ['tableoid', 'xmin', 'cmin', 'xmax', 'cmax', 'ctid'];

export function notTranslated(text: string): string {
  return `-- Not translated: ${text.replace(/\p{Cc}+/gu, ' ')}`;
}

export function cannotDump(what: string, reason: string, remedy: string): FerrisError {
  return new FerrisError('FERRIS_UNSUPPORTED', `cannot dump ${what}, because ${reason}; ${remedy}`);
}

/** @throws FERRIS_UNSUPPORTED if PostgreSQL could not create the tables */
export function checkTables(tables: readonly Table[]): void {
  checkNames([...tables, ...tables.flatMap(createdIndexes)], []);
  for (const table of tables) {
    const columns = visibleColumns(table);
    checkNames(columns, SYSTEM_COLUMNS);
    if (columns.length <= COLUMNS_MAX) continue;
    const reason = `PostgreSQL allows only ${COLUMNS_MAX} columns`;
    throw cannotDump(`table ${quoteName(table.name)}`, reason, 'split the table');
  }
}

export function isValidName(name: string): boolean {
  return name !== '' && !name.includes('\0');
}

/** Returns a name as PostgreSQL stores it. */
export function truncated(name: string): string {
  // A streaming decoder holds back a character that was cut in half.
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  return decoder.decode(utf8(name).subarray(0, NAME_BYTES_MAX), { stream: true });
}

function checkNames(named: readonly { name: string }[], reserved: readonly string[]): void {
  const taken = new Set<string>();
  for (const { name } of named) {
    const stored = truncated(name);
    let problem: string | undefined;
    if (!isValidName(name) || reserved.includes(name)) problem = 'does not allow it';
    if (taken.has(stored))
      problem = `keeps only ${NAME_BYTES_MAX} bytes, which another name shares`;
    if (problem)
      throw cannotDump(`the name ${quoteName(name)}`, `PostgreSQL ${problem}`, 'rename it');
    taken.add(stored);
  }
}
