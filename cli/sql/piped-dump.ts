// Distinguishes the output of `sqlite3 .dump` from other scripts. A dump is one transaction of any
// size, so it has to be loaded in batches. A migration can start with the same two lines, but must
// stay atomic. The difference is that a dump only creates objects and fills its own tables.

import { SqlError } from '../../engine/sql/errors.ts';
import { foldName } from '../../engine/sql/storage/schema.ts';
import { Lexer, type Token } from '../../engine/sql/syntax/lexer.ts';
import { piecesOf, type TextChunks } from '../../engine/sql/transfer/splitter.ts';

/** Enough for an INSERT that lists the largest possible number of columns. */
const HEAD_TOKENS_MAX = 5000;
/** The statements of a dump that involve none of its tables. */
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
  if (statement.startsWith('CREATE TABLE ')) {
    const head = tokensBefore('(', statement);
    const name = nameOf(head.at(-1));
    if (name === undefined || head.some(({ keyword }) => keyword === 'AS')) return false;
    tables.add(name);
    return true;
  }
  let table: string | undefined;
  if (statement.startsWith('INSERT INTO ')) table = nameOf(tokensBefore('VALUES', statement)[2]);
  if (/^CREATE (UNIQUE )?INDEX\b/.test(statement))
    table = nameOf(tokensBefore('(', statement).at(-1));
  return table !== undefined && tables.has(table);
}

/** Returns the tokens before a keyword, or none if the statement lacks it or is malformed. */
function tokensBefore(keyword: string, statement: string): Token[] {
  const lexer = new Lexer(statement);
  const tokens: Token[] = [];
  try {
    for (let token = lexer.next(); token.kind !== 'end'; token = lexer.next()) {
      if (token.keyword === keyword) return tokens;
      if (tokens.push(token) > HEAD_TOKENS_MAX) break;
    }
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
  }
  return [];
}

function nameOf(token: Token | undefined): string | undefined {
  return typeof token?.value === 'string' ? foldName(token.value) : undefined;
}
