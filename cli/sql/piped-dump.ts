// Distinguishes the output of `sqlite3 .dump` from other scripts. A dump is one transaction of any
// size, so it has to be loaded in batches. A migration can start with the same two lines, but must
// stay atomic. The difference is that a dump only creates objects and fills its own tables.

import { SqlError } from '../../engine/sql/errors.ts';
import { Lexer } from '../../engine/sql/syntax/lexer.ts';
import { piecesOf, type TextChunks } from '../../engine/sql/transfer/splitter.ts';

const NAME = String.raw`("(?:[^"]|"")*"|'(?:[^']|'')*'|\x60(?:[^\x60]|\x60\x60)*\x60|\[[^\]]*\]|[^\s(]+)`;
const CREATE_TABLE = new RegExp(
  String.raw`^CREATE TABLE (?:IF NOT EXISTS )?${NAME}\s*(?:\(|--|/\*)`,
);
const CREATE_INDEX = new RegExp(String.raw`^CREATE (?:UNIQUE )?INDEX\b.*?\bON\b\s*${NAME}`, 'is');
const INSERT = new RegExp(String.raw`^INSERT INTO ${NAME}(?:\(.*?\))? ?VALUES\(`, 's');
const OTHER =
  /^(CREATE (VIEW|TRIGGER)\b|(ANALYZE|DELETE FROM|INSERT INTO) "?sqlite_|PRAGMA (foreign_keys=OFF|writable_schema=)|BEGIN TRANSACTION$)/;

/** Reports whether a script that starts like a dump is one. It may lack its last statement. */
export async function isDump(script: TextChunks): Promise<boolean> {
  const tables = new Set<string>();
  let last: string | undefined;
  for await (const { text } of piecesOf(script)) {
    // The last statement is COMMIT, or else the load reports that the dump is incomplete.
    if (last !== undefined && !belongsInDump(last, tables)) return false;
    last = text;
  }
  return true;
}

/** @param tables the tables that the script has created, to which this function adds */
function belongsInDump(statement: string, tables: Set<string>): boolean {
  if (OTHER.test(statement)) return true;
  const [, created] = CREATE_TABLE.exec(statement) ?? [];
  if (created !== undefined) {
    tables.add(unquoted(created));
    return true;
  }
  const [, table] = INSERT.exec(statement) ?? CREATE_INDEX.exec(statement) ?? [];
  return table !== undefined && tables.has(unquoted(table));
}

function unquoted(name: string): string {
  try {
    return String(new Lexer(name).next().value).toLowerCase();
  } catch (error) {
    if (error instanceof SqlError) return name;
    throw error;
  }
}
