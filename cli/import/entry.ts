// Converts rows to keys and values.
//
//     default               the key is the first column, and the value is the row as JSON
//     columns key, value    the literal key and value, as `export` writes them
//     --key id              another column
//     --key 'user/{id}'     a template

import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from '../../engine/lsm/entry.ts';
import { areEntryColumns } from '../../engine/sql/transfer/csv/rules.ts';
import { EXPIRY_FIELD } from '../formats.ts';
import { counted, quoted, quotedList } from '../terminal.ts';
import { JsonRow } from './json-row.ts';
import { type ImportOptions, InputError, type Interpretation, type Row } from './row.ts';

export interface Entry {
  readonly key: string | Uint8Array;
  readonly value: string | Uint8Array;
  readonly expiresMs?: number;
}

const PLACEHOLDER = /\{([^{}]+)\}/g;

export class EntryBuilder {
  readonly #options: ImportOptions;
  readonly #interpretation: Interpretation;
  /** The first row fixes the default, because later objects may order their fields differently. */
  #keyColumn: string | undefined;
  hasLiteralEntries = false;

  constructor(options: ImportOptions, interpretation: Interpretation) {
    this.#options = options;
    this.#interpretation = interpretation;
    this.#keyColumn = options.key;
  }

  /** @throws InputError if a column is missing, the key is empty, or the entry is too large */
  build(row: Row): Entry {
    const entry = this.#select(row);
    this.#interpretation.key = this.#keyColumn ?? 'key';
    if (this.hasLiteralEntries && this.#keyColumn !== undefined) {
      const message =
        'only some rows consist of "key" and "value"; pass --key to store every row whole, or add --value';
      throw new InputError(row.line, message);
    }
    this.#check(row, 'key', entry.key, KEY_BYTES_MAX);
    this.#check(row, 'value', entry.value, VALUE_BYTES_MAX);
    return row.columns.includes(EXPIRY_FIELD) ? { ...entry, expiresMs: expiryOf(row) } : entry;
  }

  #select(row: Row): Entry {
    const options = this.#options;
    if (isEntry(row) && options.key === undefined && options.value === undefined) {
      this.hasLiteralEntries = true;
      return { key: row.exact('key'), value: row.exact('value') };
    }
    this.#keyColumn ??= row.columns[0] ?? '';
    const key = expand(row, this.#keyColumn, keyPart);
    if (options.value !== undefined) return { key, value: expand(row, options.value, valuePart) };
    return { key, value: options.map && isEntry(row) ? row.exact('value') : row.json() };
  }

  #check(row: Row, part: string, data: string | Uint8Array, bytesMax: number): void {
    if (typeof data === 'string' && !data.isWellFormed())
      throw new InputError(
        row.line,
        `the ${part} has an unpaired surrogate, which UTF-8 cannot encode; remove it`,
      );
    const bytes = Buffer.byteLength(data);
    if (bytes <= bytesMax) return;
    const advice =
      row instanceof JsonRow && !this.#options.map ? `, or ${row.containerAdvice()}` : '';
    const message = `the ${part} is ${counted(bytes, 'byte')}, over the limit of ${counted(bytesMax, 'byte')}; shorten it${advice}`;
    throw new InputError(row.line, message, 'FERRIS_TOO_LARGE');
  }
}

export function isEntry({ columns }: Row): boolean {
  return columns.length <= 3 && areEntryColumns(columns.filter((name) => name !== EXPIRY_FIELD));
}

/** Returns 0 for an empty field. */
function expiryOf(row: Row): number {
  const expiresMs = Number(row.text(EXPIRY_FIELD));
  if (Number.isSafeInteger(expiresMs) && expiresMs >= 0) return expiresMs;
  throw new InputError(row.line, `${EXPIRY_FIELD} must be a number of milliseconds since 1970`);
}

/** Evaluates a column name or a template. */
function expand(row: Row, pattern: string, part: (row: Row, column: string) => string): string {
  if (row.columns.includes(pattern) || pattern.search(PLACEHOLDER) === -1)
    return part(row, pattern);
  return pattern.replace(PLACEHOLDER, (_, column: string) => part(row, column));
}

function keyPart(row: Row, column: string): string {
  const text = row.keyText(column);
  if (text) return text;
  const state = text === undefined ? 'missing' : 'empty';
  const message = `the key column ${quoted(column)} is ${state}; fill it in, or pass --key with one of ${quotedList(row.columns)}`;
  throw new InputError(row.line, message);
}

function valuePart(row: Row, column: string): string {
  const text = row.text(column);
  if (text !== undefined) return text;
  const message = `the value column ${quoted(column)} is missing; pass --value with one of ${quotedList(row.columns)}`;
  throw new InputError(row.line, message);
}
