// Formats entries as JSON Lines, JSON, CSV or TSV.

import { FerrisError } from '../../engine/base/errors.ts';
import { escapedEntriesHeader } from '../../engine/sql/transfer/csv/rules.ts';
import { csvHeader, csvLines } from '../../engine/sql/transfer/csv/writer.ts';
import { jsonOf } from '../data.ts';
import { EXPIRY_FIELD } from '../formats.ts';
import { compact, membersOf, plainText } from '../json-text.ts';
import { printable, quoted, textOf } from '../terminal.ts';
import type { Page, Plan } from './layout.ts';

export async function* jsonLines(pages: AsyncIterable<Page>, plan: Plan): AsyncGenerator<string> {
  for await (const page of pages) yield `${jsonRecords(page, plan).join('\n')}\n`;
}

/** Yields a JSON array with one element per line. */
export async function* jsonArray(pages: AsyncIterable<Page>, plan: Plan): AsyncGenerator<string> {
  let isEmpty = true;
  for await (const page of pages) {
    yield (isEmpty ? '[\n' : ',\n') + jsonRecords(page, plan).join(',\n');
    isEmpty = false;
  }
  yield isEmpty ? '[]\n' : '\n]\n';
}

function jsonRecords(page: Page, { layout }: Plan): string[] {
  return page.map(([key, value, expiresMs]) => {
    if (layout === 'entries')
      return JSON.stringify({ key: jsonOf(key), value: jsonOf(value), [EXPIRY_FIELD]: expiresMs });
    const json = textOf(value)!;
    return /[\r\n]/.test(json) ? compact(json) : json;
  });
}

/** @throws FERRIS_INVALID_ARGUMENT for a key or value that is not UTF-8 */
export async function* tableLines(
  pages: AsyncIterable<Page>,
  { layout, columns, hasIndentedFormula }: Plan,
  delimiter: string,
): AsyncGenerator<string> {
  if (hasIndentedFormula) yield `${escapedEntriesHeader(delimiter)}\r\n`;
  else yield csvHeader(columns, delimiter);
  for await (const page of pages) {
    const rows = page.map(([key, value]) =>
      layout === 'rows' ? rowCells(value, columns) : entryCells(key, value),
    );
    yield csvLines(rows, delimiter, 'minimal');
  }
}

function rowCells(value: Uint8Array, columns: readonly string[]): string[] {
  const fields = membersOf(textOf(value)!);
  return columns.map((column) => plainText(fields.get(column) ?? 'null'));
}

function entryCells(key: Uint8Array, value: Uint8Array): string[] {
  const keyText = textOf(key);
  const valueText = textOf(value);
  if (keyText !== undefined && valueText !== undefined) return [keyText, valueText];
  const message = `the entry ${quoted(printable(key))} contains binary data, which a table cannot hold; pass --format jsonl`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
