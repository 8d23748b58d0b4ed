// Prints keys and values readably. Counters and SQL rows are binary, so they are decoded:
//
//     crab       orange
//     visits     2 (counter)
//     pets/1     id: 1, name: 'crab', legs: 10

import type { Database } from '../api/database.ts';
import { SCAN_OPTIONS, type ScanOptions } from '../api/scan.ts';
import { show, text } from '../base/bytes.ts';
import { copyOptions } from '../base/options.ts';
import { COUNTER_BYTES } from '../lsm/counter.ts';
import { printTable } from './messages.ts';

export type Entry = readonly [key: Uint8Array, value: Uint8Array];

/** The options of a scan, or a prefix. */
export type ScanArgument = ScanOptions<'utf8'> | string;

/** The start of every key of the SQL layer, as text. */
const SQL_PREFIX = '\x02sql\0';

/** Reports whether decoded bytes were text. */
export function isText(decoded: string): boolean {
  return !/[\p{Cc}\uFFFD]/u.test(decoded.replace(/[\t\n\r]/g, ''));
}

/** Formats a value as text, as a counter or in hexadecimal. */
function valueText(value: Uint8Array): string {
  const isCounter = value.length === COUNTER_BYTES && !isText(text(value));
  return isCounter
    ? `${new DataView(value.buffer, value.byteOffset).getBigInt64(0, true)} (counter)`
    : keyText(value);
}

function keyText(key: Uint8Array): string {
  return isText(text(key)) ? text(key) : show(key);
}

/** Prints the entries in a range, and returns them. @param hasStrings false for other encodings */
export async function printScan(
  database: Database<'utf8'>,
  argument?: ScanArgument,
  hasStrings = true,
): Promise<[string, string][]> {
  const given = typeof argument === 'string' ? { prefix: argument } : argument;
  const options = copyOptions('scan', given, SCAN_OPTIONS);
  const none = emptyScanText(argument);
  if (!hasStrings || Object.keys(options).some((name) => /encoding/i.test(name))) {
    const decoded = await database.scan(options).all();
    const rows = decoded.map(([key, value]) => ({ key, value }));
    printTable(rows, none);
    return decoded;
  }
  const entries = await database.scan({ ...options, encoding: 'bytes' }).all();
  const hasSql = entries.some(([key]) => text(key).startsWith(SQL_PREFIX));
  const describe = hasSql
    ? await (await import('./sql-console.ts')).sqlDescriber(database)
    : undefined;
  const rows = entries.map(
    ([key, value]) => describe?.(key, value) ?? { key: keyText(key), value: valueText(value) },
  );
  printTable(rows, none);
  return entries.map(([key, value]) => [text(key), text(value)]);
}

function emptyScanText(argument: ScanArgument | undefined): string {
  if (argument === undefined) return 'There are no keys.';
  const prefix = typeof argument === 'string' ? argument : argument?.prefix;
  const isPattern = typeof prefix === 'string' && /[*%]/.test(prefix);
  return `No key is in this range.${isPattern ? ' A prefix has no wildcards, so leave them out.' : ''}`;
}

/** Returns the value of a key as a string, and prints it decoded if it is not text. */
export async function getText(
  database: Database<'utf8'>,
  key: Uint8Array | string,
): Promise<string | undefined> {
  const value = await database.get(key, { encoding: 'bytes' });
  if (value === undefined) return undefined;
  if (!isText(text(value))) console.info(`This value is not text: ${valueText(value)}.`);
  return text(value);
}
