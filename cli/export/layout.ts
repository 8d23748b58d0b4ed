// Chooses the layout of a text export.
//
//     1  {"id":"1","name":"Ada"}      rows:      id,name
//     2  {"id":"2","name":"Grace"}               1,Ada
//                                                2,Grace
//
//     crab  orange                    entries:   key,value
//                                                crab,orange
//
// Entries always import back exactly. Rows are the default only if import would derive the same keys
// from them and no key expires, and they come with a warning if import would change any value.

import { FerrisError } from '../../engine/base/errors.ts';
import {
  areEntryColumns,
  cleanCell,
  escapeFormula,
  isIndentedFormula,
  toNfc,
} from '../../engine/sql/transfer/csv/rules.ts';
import { EXPIRY_FIELD } from '../formats.ts';
import { JsonRow } from '../import/json-row.ts';
import { isContainer, plainText } from '../json-text.ts';
import { counted, printable, quoted, textOf } from '../terminal.ts';

export type Layout = 'rows' | 'entries';
export type Page = readonly (readonly [key: Uint8Array, value: Uint8Array, expiresMs?: number])[];

export function hasExpiry(entry: Page[number]): boolean {
  return entry[2] !== undefined;
}

export interface Plan {
  readonly layout: Layout;
  /** The header of a table. */
  readonly columns: readonly string[];
  /** True if a table of entries needs `escapedEntriesHeader`. */
  readonly hasIndentedFormula?: boolean;
  readonly warnings: readonly string[];
}

const ENTRIES: Plan = { layout: 'entries', columns: ['key', 'value'], warnings: [] };
const FALLBACK_WARNING =
  'wrote "key" and "value" so that the entries import unchanged; pass --layout rows to write the fields of each value instead';

/** @throws FERRIS_INVALID_ARGUMENT if rows were requested and a value is not a JSON object */
export async function planLayout(
  scan: () => AsyncIterable<Page>,
  isTable: boolean,
  requested: Layout | undefined,
): Promise<Plan> {
  const plan = await chooseLayout(scan(), isTable, requested);
  if (!isTable || plan.layout === 'rows') return plan;
  for await (const page of scan())
    if (page.some(([key, value]) => holdsIndentedFormula(key) || holdsIndentedFormula(value)))
      return { ...plan, hasIndentedFormula: true };
  return plan;
}

/** Most cells start with a visible ASCII character, and need not be decoded. */
function holdsIndentedFormula(cell: Uint8Array): boolean {
  const first = cell[0] ?? 0;
  return (first <= 0x20 || first >= 0x80) && isIndentedFormula(textOf(cell) ?? '');
}

async function chooseLayout(
  pages: AsyncIterable<Page>,
  isTable: boolean,
  requested: Layout | undefined,
): Promise<Plan> {
  if (requested === 'entries') return ENTRIES;
  const survey = new Survey(isTable);
  for await (const page of pages) {
    if (page.some(hasExpiry)) return ENTRIES;
    for (const [key, value] of page) {
      const row = parseRow(value);
      if (row === undefined || (isTable && hasLoneSurrogate(row))) {
        if (requested !== 'rows') return ENTRIES;
        const problem = row ? 'has an unpaired surrogate' : 'is not a JSON object';
        const message = `the value of ${quoted(printable(key))} ${problem}; narrow the range, or omit --layout rows`;
        throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
      }
      survey.add(key, row);
      if (survey.keepsKeys || requested === 'rows') continue;
      const [firstField = ''] = row.fields.values();
      const areRowsExpected = isTable || plainText(firstField) === textOf(key);
      return areRowsExpected ? { ...ENTRIES, warnings: [FALLBACK_WARNING] } : ENTRIES;
    }
  }
  if (isTable && survey.columns.size === 0) return ENTRIES;
  const warnings = requested === undefined ? survey.warnings() : [];
  return { layout: 'rows', columns: [...survey.columns.keys()], warnings };
}

function parseRow(value: Uint8Array): JsonRow | undefined {
  const text = textOf(value);
  if (!text?.startsWith('{')) return undefined;
  try {
    JSON.parse(text);
  } catch {
    return undefined;
  }
  return new JsonRow(0, text, {});
}

/** Collects the columns of a table and predicts the result of importing the rows. */
class Survey {
  /** Maps each column to the name that import would store, as a JSON string. */
  readonly columns = new Map<string, string>();
  keepsKeys = true;
  readonly #isTable: boolean;
  #keyColumn: string | undefined;
  #rows = 0;
  #changedRows = 0;

  constructor(isTable: boolean) {
    this.#isTable = isTable;
  }

  add(key: Uint8Array, row: JsonRow): void {
    this.#keyColumn ??= row.columns[0];
    if (this.#isTable) this.#addColumns(row);
    this.keepsKeys &&= this.#yieldsKey(row, key);
    const isUnchanged = this.#isTable ? this.#survivesTable(row) : row.json() === row.source;
    if (!isUnchanged) this.#changedRows++;
    this.#rows++;
  }

  warnings(): string[] {
    if (this.#changedRows === 0) return [];
    const lost = this.#isTable ? 'JSON types, missing fields or formatting' : 'formatting';
    return [
      `importing this export will not restore the ${lost} of ${counted(this.#changedRows, 'value')}; pass --layout entries for an exact copy`,
    ];
  }

  #addColumns(row: JsonRow): void {
    for (const column of row.columns) {
      if (this.columns.has(column)) continue;
      this.columns.set(column, JSON.stringify(cleanCell(escapeFormula(column.toWellFormed()))));
      this.#changedRows = this.#rows; // every earlier row gains an empty cell
    }
  }

  #yieldsKey(row: JsonRow, key: Uint8Array): boolean {
    const [column] = row.columns;
    if (column === undefined || column !== this.#keyColumn) return false;
    const json = row.fields.get(column)!;
    if (isContainer(json) || areEntryColumns(row.columns) || row.fields.has(EXPIRY_FIELD))
      return false;
    const imported = this.#isTable ? throughTable(plainText(json)) : row.text(column);
    return imported !== '' && imported === textOf(key);
  }

  #survivesTable(row: JsonRow): boolean {
    if (row.fields.size !== this.columns.size || row.fields.has('')) return false;
    const fields: string[] = [];
    for (const [column, name] of this.columns) {
      const cell = throughTable(plainText(row.fields.get(column)!));
      fields.push(`${name}:${JSON.stringify(cell)}`);
    }
    return `{${fields.join(',')}}` === row.source;
  }
}

/** Only a JSON escape can produce one, and a nested array or object keeps its escapes. */
function hasLoneSurrogate({ source, fields }: JsonRow): boolean {
  if (!source.includes('\\u')) return false;
  return [...fields].some(
    ([name, json]) => !name.isWellFormed() || !plainText(json).isWellFormed(),
  );
}

/** Returns what a cell contains after it has been exported and imported. */
function throughTable(text: string): string {
  return toNfc(text.toWellFormed());
}
