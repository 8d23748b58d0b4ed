// `ferrisdb TARGET copy-rows DIR --table NAME` copies lost rows from a restored directory back into a
// live database. Its parts are in lost-rows/, and its rule is in docs/decisions/0060.
//
//     restored row ──> compare ──> missing ──> parents first ──> INSERT ──> copied
//                         ├──> present              │              │
//                         └─────────────────────────┴──────────────┴──────> skipped
//
// 1. It only inserts, so it keeps every write made since the mistake, and it is safe to repeat.
// 2. The rows pass through SQL in small transactions, which maintain the indexes and enforce the
//    constraints. Every row that is neither inserted nor already present is reported.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type SqlDatabase, type SqlOptions, sqlDatabase } from '../../engine/sql/index.ts';
import { readSchema, selectTables } from '../../engine/sql/transfer/snapshot.ts';
import { Failure } from '../failure.ts';
import { Session } from '../session.ts';
import { Progress } from '../terminal.ts';
import { Comparison } from './lost-rows/compare.ts';
import { Inserter, KEY_TAKEN } from './lost-rows/insert.ts';
import { Links, type LostRow } from './lost-rows/links.ts';
import { parentsFirst, RowOrder } from './lost-rows/order.ts';
import { type CopyOptions, TableCopy } from './lost-rows/table-copy.ts';

/** Resolves with whether every row is now in the target. */
export async function copyRows(
  session: Session,
  from: string,
  options: CopyOptions,
): Promise<boolean> {
  if (existsSync(join(from, 'base.backup')))
    throw new Failure(
      'FERRIS_INVALID_ARGUMENT',
      `${from} is an archive; first restore it into a directory`,
    );
  const restored = new Session(from);
  try {
    const source = sqlDatabase(await restored.reading());
    const selected = new Set(selectTables(await readSchema(source), options.table, from));
    await session.reading(); // fails on a mistyped directory, which `writing` would create
    const target = sqlDatabase(await session.writing(), limitsOf(session));
    const tables: TableCopy[] = [];
    for (const table of selected) tables.push(await TableCopy.open(source, target, table, options));
    const links = new Links(tables, await readSchema(target));
    for (const group of parentsFirst(tables, (table) => links.parentsOf(table))) {
      await copyGroup(target, group, links);
      for (const table of group) await table.report();
    }
    return tables.every(({ counts }) => counts.skipped === 0);
  } finally {
    await restored.close();
  }
}

/** A row may have been written with a raised limit, and a cycle of rows needs one transaction. */
function limitsOf({ isLocal }: Session): SqlOptions {
  const unlimited = Number.MAX_SAFE_INTEGER;
  const local = isLocal ? { bytesMax: unlimited, ageMsMax: Infinity } : {};
  return {
    limits: { writeBytesMax: unlimited },
    transaction: { valueBytesMax: unlimited, ...local },
  };
}

/** Copies one table, or several tables that refer to each other. */
async function copyGroup(target: SqlDatabase, group: TableCopy[], links: Links): Promise<void> {
  const progress = new Progress(group.map(({ restored }) => restored.name).join(', '), 'row');
  const inserter = new Inserter(target, links);
  const order = new RowOrder(group);
  const insert = async (unit: LostRow[]): Promise<void> => {
    await inserter.add(unit);
    show();
  };
  const show = (): void => progress.show(group.reduce((sum, { finished }) => sum + finished, 0));
  try {
    for (const table of group) {
      const comparison = new Comparison(table);
      for await (const page of table.selectedRows()) {
        for (const { values, state, keepsId } of await comparison.compare(page)) {
          const row: LostRow = { table, values, keepsId, ...links.keysOf(table, values) };
          if (state === 'missing' && order.postpone(row)) continue;
          order.settle(row);
          if (state === 'present') table.counts.present++;
          else if (state === 'different') await inserter.skip(row, KEY_TAKEN);
          else await insert([row]);
        }
        show();
      }
    }
    for (const unit of order.postponed()) await insert(unit);
    await inserter.flush();
  } finally {
    progress.end();
  }
}
