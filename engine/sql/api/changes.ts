// `sql.changes`: a change stream whose commits are decoded as rows.

import {
  CHANGE_STREAM_OPTIONS,
  ChangeStream,
  type ChangeStreamOptions,
  COPYING,
  type DecodedCommits,
} from '../../api/change-stream.ts';
import { readLog } from '../../api/read-log.ts';
import { FerrisError } from '../../base/errors.ts';
import { optionsOf } from '../../base/options.ts';
import { formatPosition } from '../../lsm/change-log.ts';
import type { TransactDriver } from '../drivers/transact.ts';
import { listTables } from '../storage/catalog.ts';
import { prefixRange } from '../storage/keys.ts';
import { ChangeDecoder, type DecodedChange } from '../streams/decoder.ts';
import { layoutOf, type TableLayout } from '../streams/table-layout.ts';
import { formatSchema, parseStart, type Start, tablesAt } from './change-position.ts';
import { DISCARD } from './collector.ts';
import type { SqlChange, TableChange } from './types.ts';

/** See `SqlDatabase.changes`. */
export function streamChanges(
  driver: TransactDriver,
  options: ChangeStreamOptions | undefined,
): ChangeStream<SqlChange> {
  const given = optionsOf('sql.changes', options, CHANGE_STREAM_OPTIONS);
  return new ChangeStream(driver.subscriptionHome, given, (after, follow) =>
    decodeLog(driver, parseStart(after, driver.context.prefix), follow),
  );
}

async function* decodeLog(
  driver: TransactDriver,
  start: Start,
  follow: boolean,
): DecodedCommits<SqlChange> {
  const { backend } = driver.subscriptionHome;
  const { prefix } = driver.context;
  let decoder = new ChangeDecoder(await startingTables(driver, start), prefix);
  let schema = formatSchema(decoder.tables, prefix);
  for await (const step of readLog(backend, start.position, prefixRange(prefix), follow)) {
    if (step?.startsCopy) decoder = new ChangeDecoder([], prefix);
    const changes: SqlChange[] = step ? decoder.decode(step).map(checkReadable) : [];
    if (step?.startsCopy) changes.unshift({ type: 'reset' });
    if (!changes.every(isRowChange)) schema = formatSchema(decoder.tables, prefix);
    const position = step?.position ? formatPosition(step.position) + schema : COPYING;
    yield step && { ...step, position, changes };
  }
}

async function startingTables(
  driver: TransactDriver,
  { position, tables }: Start,
): Promise<readonly TableLayout[]> {
  if (position === undefined || tables !== undefined) return tables ?? [];
  const { context, subscriptionHome } = driver;
  const current = await driver.read(() => listTables(context), DISCARD);
  return tablesAt(subscriptionHome.backend, position, current.map(layoutOf), context.prefix);
}

function isRowChange({ type }: SqlChange): boolean {
  return type === 'put' || type === 'delete' || type === 'deleteAll';
}

/** @throws FERRIS_CORRUPTION, because skipping the change would leave the consumer with wrong rows */
function checkReadable(change: DecodedChange): TableChange {
  if (change.type !== 'unreadable') return change;
  const { table = 'the SQL tables', reason } = change;
  const message = `cannot decode a change to ${table}: ${reason}; only SQL statements may write these keys, so check the table, and omit after to start with a copy`;
  throw new FerrisError('FERRIS_CORRUPTION', message);
}
