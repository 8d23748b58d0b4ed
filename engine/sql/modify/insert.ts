// INSERT. Rows are processed in batches: one round trip for each unique index loads the keys that
// a batch will check, and the rows are then inserted in order, each seeing those before it.

import { SqlError, unsupported } from '../errors.ts';
import { MemoryAccount } from '../query/execution.ts';
import type { Execution } from '../query/index.ts';
import type { Steps } from '../requests.ts';
import type { Table } from '../storage/schema.ts';
import type { Expression, Insert } from '../syntax/ast.ts';
import { nodesIn } from '../syntax/walk.ts';
import type { Row } from '../values/value.ts';
import { type Change, type ChangeResult, planReturning, type Returning } from './change.ts';
import { ChangedTables } from './changed-tables.ts';
import {
  type KeyResolution,
  keyResolutions,
  prefetchReplaced,
  resolveDuplicates,
} from './conflicts.ts';
import { checkForeignKeys } from './foreign-keys.ts';
import { type IdGenerator, readCounter, StatementIds } from './ids.ts';
import { planSource, type RowSource, targetColumns } from './insert-source.ts';
import {
  checkRow,
  computeGenerated,
  convertRow,
  idColumn,
  newRow,
  replaceNulls,
} from './row-rules.ts';
import { SequenceIds } from './sequences.ts';
import type { KeyedRow } from './table-writer.ts';
import { planUpsert, Upsert } from './upsert.ts';

interface InsertPlan {
  readonly statement: Insert;
  /** The changes of the current run, to which `upsert` also belongs. */
  readonly tables: ChangedTables;
  readonly source: RowSource;
  /** The position in the table of each value in a row of the source. */
  readonly columns: readonly number[];
  readonly resolutions: KeyResolution[] | undefined;
  readonly upsert: Upsert | undefined;
  readonly returning: Returning | undefined;
}

const REMEDY = 'insert fewer rows in each statement';

export function* planInsert(statement: Insert, table: Table, execution: Execution): Steps<Change> {
  const source = yield* planSource(statement, execution);
  const columns = targetColumns(statement, table, source.width);
  const isUpsert = statement.onConflict.length > 0;
  const resolutions = keyResolutions(table, statement.or, isUpsert);
  const clauses = isUpsert ? yield* planUpsert(statement, table, execution) : [];
  const returning = yield* planReturning(statement, table, execution);
  const parts = [source, ...clauses.flatMap(({ set, filter }) => [set, filter]), returning];

  return {
    columns: returning?.columns ?? [],
    run() {
      const tables = new ChangedTables(execution, table, REMEDY);
      const upsert = isUpsert ? new Upsert(tables, clauses) : undefined;
      return insertAll({ statement, tables, source, columns, resolutions, upsert, returning });
    },
    explain: () => ({
      operator: 'Insert',
      detail: `on ${table.name}`,
      children: parts.flatMap((part) => part?.explain() ?? []),
    }),
  };
}

function* insertAll(plan: InsertPlan): Steps<ChangeResult> {
  const { tables, source, returning } = plan;
  const { table, pending } = tables.target;
  const { context } = tables.execution;
  let ids: IdGenerator | undefined;
  if (table.autoincrement)
    ids = new SequenceIds(context, table, pending, yield* readCounter(context, table));
  else if (table.generatesIds) ids = new StatementIds(context, table, pending);

  const inserter = new Inserter(plan, ids);
  let succeeded = false;
  try {
    yield* source.forEachBatch((batch) => inserter.insert(batch));
    if (tables.execution.hasReadSession && !table.withoutRowid) rejectStaleInsertId(plan.statement);
    ids?.save?.();
    if (table.foreignKeys.length + table.referencedBy.length > 0) yield* checkForeignKeys(tables);
    yield* pending.flush();
    succeeded = true;
  } finally {
    ids?.release?.(succeeded);
  }
  const { changes, lastInsertId } = inserter;
  const rows = returning?.takeRows() ?? [];
  if (inserter.hasInserted && !table.withoutRowid) context.counters.lastInsertId = lastInsertId;
  const isVisible = lastInsertId !== undefined && !table.columns[idColumn(table)]?.hidden;
  return isVisible ? { rows, changes, lastInsertId } : { rows, changes };
}

/** `last_insert_rowid()` changes after the statement, so RETURNING would report an earlier row. */
function rejectStaleInsertId({ returning }: Insert): void {
  const call = nodesIn(returning).find(
    (node): node is Expression => node.kind === 'call' && node.name === 'last_insert_rowid',
  );
  if (call === undefined) return;
  throw unsupported('last_insert_rowid() in RETURNING', call.span, 'return the ID column instead');
}

class Inserter {
  changes = 0;
  /** False if every row so far was skipped or updated another. */
  hasInserted = false;
  lastInsertId: bigint | undefined;
  readonly #plan: InsertPlan;
  /** The number of rows that the source has supplied. */
  #rowCount = 0;
  #memory: MemoryAccount | undefined;
  readonly #ids: IdGenerator | undefined;
  readonly #resolutions: KeyResolution[] | undefined;

  constructor(plan: InsertPlan, ids: IdGenerator | undefined) {
    this.#plan = plan;
    this.#ids = ids;
    this.#resolutions = plan.resolutions;
  }

  /** Inserts a batch of the source's rows. */
  *insert(batch: Row[]): Steps<void> {
    const { statement, tables, upsert, returning } = this.#plan;
    const { target, execution } = tables;
    const { table } = target;
    const ids = this.#ids;
    const id = idColumn(table);
    const rows = batch.map((values) => this.#newRow(values));
    this.#rowCount += rows.length;
    let idsWanted = ids ? rows.filter((row) => row[id] === null).length : 0;
    // A single row has nothing to share a round trip with.
    const keyedRows = rows.length > 1 ? yield* this.#prefetch(rows) : [];

    for (let i = 0; i < rows.length; i++) {
      const row = rows[i] as Row;
      let keyed = keyedRows[i];
      if (ids && row[id] === null) {
        row[id] = yield* ids.next(idsWanted--);
        computeGenerated(table, row);
        keyed = undefined;
      }
      ids?.offered?.(row[id] as bigint);
      if (!checkRow(table, row, execution, statement.or)) continue;
      keyed ??= target.keyed(row);
      let written: Row | undefined = row;
      if (upsert || this.#resolutions) written = yield* this.#insertOrResolve(keyed);
      else yield* target.change({ before: undefined, after: keyed });
      if (written === undefined) continue;
      this.changes++;
      ids?.written(written[id] as bigint);
      this.hasInserted ||= written === row;
      if (ids && written === row) this.lastInsertId = row[id] as bigint;
      if (returning) yield* returning.add(written);
    }
    if (this.changes === this.#rowCount) return;
    // The write limit does not bound the keys that were read for skipped rows.
    this.#memory ??= new MemoryAccount(
      execution,
      'the set of keys that INSERT has checked',
      REMEDY,
    );
    this.#memory.release();
    this.#memory.add(tables.pending.readKeyBytes);
  }

  #newRow(values: Row): Row {
    const { statement, tables, columns } = this.#plan;
    const { table } = tables.target;
    const row = newRow(table, columns, values, tables.execution);
    replaceNulls(table, row, tables.execution, statement.or);
    convertRow(table, row);
    return row;
  }

  /** Reads the keys that inserting `rows` will need. Returns the rows that could be encoded. */
  *#prefetch(rows: Row[]): Steps<(KeyedRow | undefined)[]> {
    const { tables, upsert } = this.#plan;
    const keyedRows = rows.map((row) => {
      try {
        return tables.target.keyed(row);
      } catch (error) {
        // An index expression can fail on a row that a CHECK will reject or skip first.
        if (error instanceof SqlError) return undefined;
        throw error;
      }
    });
    const batch = keyedRows.filter((keyed) => keyed !== undefined);
    yield* tables.target.prefetch(batch.map((after) => ({ before: undefined, after })));
    if (upsert) yield* upsert.prefetch(batch);
    if (this.#resolutions) yield* prefetchReplaced(tables, this.#resolutions, batch);
    return keyedRows;
  }

  /** Inserts a row that may be a duplicate. Returns the row that was inserted or updated, if any. */
  *#insertOrResolve(keyed: KeyedRow): Steps<Row | undefined> {
    const { tables, upsert } = this.#plan;
    const conflict = upsert && (yield* upsert.findConflict(keyed));
    if (upsert && conflict) return yield* upsert.resolve(conflict, keyed.row);
    if (this.#resolutions && !(yield* resolveDuplicates(tables, this.#resolutions, keyed)))
      return undefined;
    yield* tables.target.change({ before: undefined, after: keyed });
    return keyed.row;
  }
}
