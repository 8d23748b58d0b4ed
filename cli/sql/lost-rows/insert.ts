// Inserts missing rows in batches. A unit is one row, or a cycle of rows that need each other.
//
// 1. A batch is one transaction of whole units, so the foreign keys hold after every commit.
// 2. A rejected batch is halved until the unit that caused the rejection is alone.
// 3. The children of a skipped row are skipped too, because another row may have its key.

import { DISCARD } from '../../../engine/sql/api/collector.ts';
import { bind } from '../../../engine/sql/api/script.ts';
import { driverOf } from '../../../engine/sql/database.ts';
import type { Bound } from '../../../engine/sql/drivers/transact.ts';
import type { SqlDatabase } from '../../../engine/sql/index.ts';
import { rowBytes } from '../../../engine/sql/query/execution.ts';
import { parse } from '../../../engine/sql/syntax/parse.ts';
import { quoteName, quoteNames } from '../../../engine/sql/transfer/quote.ts';
import { failureOf } from '../../failure.ts';
import { Comparison } from './compare.ts';
import type { Links, LostRow } from './links.ts';
import { runSteps } from './table-copy.ts';

type Unit = readonly LostRow[];

export const KEY_TAKEN = 'a different row has the same key';

/** A batch ends when it reaches either size. */
const BATCH_ROWS = 200;
const BATCH_BYTES = 1 << 18;
/** Below SQL's limit on the parameters of a statement. */
const STATEMENT_VALUES = 30_000;

export class Inserter {
  readonly #target: SqlDatabase;
  readonly #links: Links;
  #batch = { units: [] as Unit[], rows: 0, bytes: 0 };

  constructor(target: SqlDatabase, links: Links) {
    this.#target = target;
    this.#links = links;
  }

  /** Adds a unit, which must follow the units of its parents. */
  async add(unit: Unit): Promise<void> {
    const batch = this.#batch;
    batch.units.push(unit);
    batch.rows += unit.length;
    for (const { values } of unit) batch.bytes += rowBytes(values);
    if (batch.rows >= BATCH_ROWS || batch.bytes >= BATCH_BYTES) await this.flush();
  }

  flush(): Promise<void> {
    const { units } = this.#batch;
    this.#batch = { units: [], rows: 0, bytes: 0 };
    return this.#insert(units);
  }

  skip(row: LostRow, reason: string): Promise<void> {
    this.#links.markSkipped(row);
    return row.table.reportSkipped(row.values, reason);
  }

  async #insert(given: readonly Unit[]): Promise<void> {
    const units: Unit[] = [];
    for (const unit of given) {
      const parent = unit.map((row) => this.#links.skippedParent(row)).find(Boolean);
      if (parent === undefined) units.push(unit);
      else await this.#skipUnit(unit, `it depends on a skipped row of ${parent.restored.name}`);
    }
    if (units.length === 0) return;
    const rows = units.flat();
    const reason = await this.#commit(rows).catch(reasonOf);
    if (reason === undefined) for (const { table } of rows) table.counts.copied++;
    else if (units.length > 1) {
      await this.#insert(units.slice(0, units.length >> 1));
      await this.#insert(units.slice(units.length >> 1));
    } else if (reason === KEY_TAKEN && (await haveAppeared(rows)))
      for (const { table } of rows) table.counts.present++;
    else await this.#skipUnit(rows, reason);
  }

  async #skipUnit(unit: Unit, reason: string): Promise<void> {
    const cycle = unit.length > 1 ? `its cycle of ${unit.length} rows cannot be inserted: ` : '';
    for (const row of unit) await this.skip(row, cycle + reason);
  }

  async #commit(rows: Unit): Promise<undefined> {
    const driver = driverOf(this.#target);
    const inserts = [...insertsOf(rows)];
    if (inserts.length === 1) await driver.run(inserts[0] as Bound, DISCARD);
    else {
      // The commit would also find a missing parent, but might scan the child table each time.
      await runSteps(this.#target, (context) => this.#links.requireParents(context, rows));
      await driver.runTogether(
        [bind(parse('PRAGMA defer_foreign_keys = ON')), ...inserts],
        DISCARD,
      );
    }
  }
}

/** OR ABORT overrides a table's conflict clauses, which could delete a row or change a value. */
function* insertsOf(rows: Unit): Generator<Bound, void, void> {
  for (const table of new Set(rows.map((row) => row.table))) {
    const own = rows.filter((row) => row.table === table);
    const names = table.columns.concat(table.rowid ?? []);
    const head = `INSERT OR ABORT INTO ${quoteName(table.live.name)} (${quoteNames(names)}) VALUES`;
    const tuple = `(${names.map(() => '?').join()})`;
    while (own.length > 0) {
      const some = own.splice(0, Math.floor(STATEMENT_VALUES / names.length));
      const parameters = some.flatMap(({ values, keepsId }) => [
        ...values.slice(0, table.columns.length),
        ...(table.rowid ? (keepsId ? values.slice(-1) : [null]) : []),
      ]);
      yield { statement: parse(`${head} ${some.map(() => tuple).join()}`), parameters };
    }
  }
}

/** Reports whether another client has inserted the same rows since they were compared. */
async function haveAppeared(rows: Unit): Promise<boolean> {
  for (const { table, values } of rows)
    if ((await new Comparison(table).lookUp([values])).get(values) !== 'present') return false;
  return true;
}

/** Returns the message of an error that the rows have caused, and rethrows any other error. */
function reasonOf(error: unknown): string {
  const { code, message } = failureOf(error);
  if (code === 'FERRIS_SQL_CONSTRAINT') return message.startsWith('UNIQUE') ? KEY_TAKEN : message;
  // The remedies in these messages are options that the command does not have.
  if (code === 'FERRIS_TOO_LARGE' || code === 'FERRIS_TOO_OLD') return message.replace(/;.*/s, '');
  // An expression in an index or a CHECK can fail on one row, but these errors concern the schema.
  const isSchemaError = /^(no such table|foreign key mismatch|cannot assign|table )/.test(message);
  if (code === 'FERRIS_SQL_INVALID' && !isSchemaError) return message;
  throw error;
}
