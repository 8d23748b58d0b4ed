// Runs the reader's SQL on PGlite, one statement at a time, as psql does.

import type { messages, PGlite, protocol } from '@electric-sql/pglite';
import { type Census, type Change, changesBetween, takeCensus } from './changes.ts';
import { type Heap, readHeap } from './heap.ts';

export const ROWS_MAX = 50;
/** The number of rows that are in memory at a time. */
const BATCH_ROWS = 100;
const CELL_LENGTH_MAX = 200;
const LINES_MAX = 40;
const STATEMENTS_MAX = 50;
const IN_FAILED_TRANSACTION = '25P02';

/** The response to one statement. */
export interface Outcome {
  /** Command tags and notices, such as `UPDATE 1`. */
  readonly lines: string[];
  table?: { readonly columns: readonly string[]; readonly rows: string[][]; isCut: boolean };
  error?: string;
  /** The offset of the error in the reader's text, if PostgreSQL reports a position. */
  errorOffset?: number;
  /** Whether a transaction block is open and has not failed. */
  isInTransaction?: boolean;
}

/** A comment, a quoted string or name, a dollar-quoted string, a word, or any other character. */
const TOKEN =
  /--[^\n]*|\/\*.*?\*\/|e'(?:\\.|''|[^'\\])*'|'[^']*'|"[^"]*"|(\$\w*\$).*?\1|\w[\w$]*|./gis;

/** Splits a text at its semicolons. In one request, its statements would share a transaction. */
export function statementsIn(text: string): string[] {
  const statements = [''];
  for (const [token] of text.matchAll(TOKEN))
    if (token === ';') statements.push('');
    else statements[statements.length - 1] += token;
  return statements.filter((statement) => statement.trim() !== '');
}

const TABLES = `SELECT relname AS name, array_agg(attname::text ORDER BY attnum) AS columns
  FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid
  WHERE relkind IN ('r', 'p', 'v', 'm') AND relnamespace <> 'pg_catalog'::regnamespace
    AND pg_table_is_visible(pg_class.oid) AND attnum > 0 AND NOT attisdropped
  GROUP BY relname ORDER BY relname`;

/** The columns of each table. */
export type Tables = Record<string, string[]>;

export class Session {
  readonly #db: PGlite;
  readonly #serialize: typeof protocol.serialize;
  #census: Census = [];

  constructor(db: PGlite, serialize: typeof protocol.serialize) {
    this.#db = db;
    this.#serialize = serialize;
  }

  /** Runs statements until one fails. Of too many outcomes, those without rows are omitted first. */
  async run(text: string): Promise<{ outcomes: Outcome[]; omittedCount: number }> {
    const outcomes: Outcome[] = [];
    let omittedCount = 0;
    let offset = 0;
    for (const statement of statementsIn(text)) {
      if (outcomes.length === STATEMENTS_MAX) {
        const plain = outcomes.findIndex(({ table }) => !table);
        outcomes.splice(Math.max(plain, 0), 1);
        omittedCount++;
      }
      const outcome: Outcome = { lines: [] };
      outcomes.push(outcome);
      offset = text.indexOf(statement, offset);
      const position = await this.#execute(statement, outcome);
      // PostgreSQL counts code points from 1, and JavaScript counts UTF-16 units from 0.
      if (position)
        outcome.errorOffset = offset + [...statement].slice(0, position - 1).join('').length;
      if (outcome.error) break;
      offset += statement.length;
    }
    return { outcomes, omittedCount };
  }

  /** Returns the schema and the changes since the last survey, unless `inspect` would fail too. */
  async survey(shownPage: number): Promise<{ tables: Tables; changes: Change[] } | undefined> {
    try {
      const { rows } = await this.#db.query<{ name: string; columns: string[] }>(TABLES);
      const before = this.#census;
      this.#census = await takeCensus(this.#db);
      return {
        tables: Object.fromEntries(rows.map(({ name, columns }) => [name, columns])),
        changes: changesBetween(before, this.#census, shownPage),
      };
    } catch {
      return undefined;
    }
  }

  /** Returns the table, or a sentence that says why it cannot be drawn. */
  async inspect(page: number): Promise<Heap | string> {
    try {
      const heap = await readHeap(this.#db, page);
      if (!heap) return 'There is no table named accounts. Create one, or restart from the figure.';
      return heap.pages > 0 ? heap : 'The file of accounts has no pages. Insert a row to add one.';
    } catch (error) {
      if ((error as messages.DatabaseError).code === IN_FAILED_TRANSACTION)
        return 'The transaction is aborted. Run ROLLBACK to end it and see the table again.';
      return `The table cannot be drawn: ${(error as Error).message}.`;
    }
  }

  /** Runs a statement to its end, in batches of rows. Returns the position of its error, or 0. */
  async #execute(text: string, outcome: Outcome): Promise<number> {
    const wire = this.#serialize;
    let earlierRows = 0;
    let position = 0;
    /** Returns whether the statement has more rows to send. */
    const send = async (request: Uint8Array): Promise<boolean> => {
      const response = await this.#db.execProtocol(request, { throwOnError: false });
      for (const message of response.messages) addMessage(outcome, message, earlierRows);
      const error = response.messages.find(({ name }) => name === 'error');
      position ||= Number((error as messages.DatabaseError | undefined)?.position ?? 0);
      return response.messages.some(({ name }) => name === 'portalSuspended');
    };
    for (const request of [wire.parse({ text }), wire.bind(), wire.describe({ type: 'P' })])
      await send(request);
    while (await send(wire.execute({ rows: BATCH_ROWS }))) earlierRows += BATCH_ROWS;
    await send(wire.sync());
    if (outcome.error) delete outcome.table;
    return position;
  }
}

function addMessage(outcome: Outcome, message: messages.BackendMessage, earlierRows: number): void {
  switch (message.name) {
    case 'rowDescription': {
      const columns = (message as messages.RowDescriptionMessage).fields.map(({ name }) => name);
      outcome.table = { columns, rows: [], isCut: false };
      break;
    }
    case 'dataRow':
      if (outcome.table?.rows.length === ROWS_MAX) outcome.table.isCut = true;
      else outcome.table?.rows.push((message as messages.DataRowMessage).fields.map(cellOf));
      break;
    case 'commandComplete': {
      // The tag counts only the rows of the last batch.
      const { text } = message as messages.CommandCompleteMessage;
      outcome.lines.push(text.replace(/\d+$/, (count) => `${Number(count) + earlierRows}`));
      break;
    }
    case 'notice':
      outcome.lines.push(reportOf(message as messages.NoticeMessage));
      break;
    case 'readyForQuery':
      outcome.isInTransaction = (message as messages.ReadyForQueryMessage).status === 'T';
      break;
    case 'error':
      outcome.error ??= reportOf(message as messages.DatabaseError);
  }
  if (outcome.lines.length > LINES_MAX) outcome.lines.shift();
}

function cellOf(field: string | null): string {
  const text = field?.trimEnd() ?? 'NULL';
  return text.length > CELL_LENGTH_MAX ? `${text.slice(0, CELL_LENGTH_MAX)}…` : text;
}

function reportOf({
  severity,
  message,
  detail,
  hint,
}: messages.NoticeMessage | messages.DatabaseError): string {
  return [`${severity}: ${message}`, detail, hint].filter(Boolean).join('\n');
}
