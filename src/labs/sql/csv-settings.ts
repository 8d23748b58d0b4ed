// The fields that override the detection of a CSV file's format, as the command line's flags do.

import type { DecimalMark } from '../../../engine/sql/transfer/cells.ts';
import type { CsvOptions } from '../../../engine/sql/transfer/csv/options.ts';

export interface CsvSettings extends Omit<CsvOptions, 'format' | 'verbatim'> {
  readonly decimal?: DecimalMark;
}

type Value = string | number | boolean;

interface Field {
  readonly label: string;
  /** Maps the text of each choice to its value. A field for a number has none. */
  readonly choices: Readonly<Record<string, Value>>;
}

const ENCODINGS = [
  'Windows-1252',
  'Windows-1250',
  'Windows-1251',
  'Macintosh',
  'Shift_JIS',
  'GBK',
  'Big5',
  'EUC-KR',
  'UTF-16LE',
  'UTF-16BE',
  'UTF-8',
];

export const CSV_FIELDS: Record<keyof CsvSettings, Field> = {
  encoding: {
    label: 'Encoding',
    choices: Object.fromEntries(ENCODINGS.map((name) => [name, name.toLowerCase()])),
  },
  delimiter: {
    label: 'Delimiter',
    choices: { Comma: ',', Semicolon: ';', Tab: '\t', 'Vertical bar': '|', None: 'none' },
  },
  header: { label: 'Header line', choices: {} },
  footer: { label: 'Totals and notes', choices: { Skip: 'skip', Keep: 'keep' } },
  quotes: { label: 'Quotes', choices: { Off: false } },
  decimal: { label: 'Decimal mark', choices: { Point: '.', Comma: ',' } },
};

export function choiceOf(name: keyof CsvSettings, value: unknown): string | undefined {
  return Object.entries(CSV_FIELDS[name].choices).find(([, other]) => other === value)?.[0];
}

/** Returns a remedy such as "set Delimiter to Tab". */
export function setField(name: keyof CsvSettings, value?: Value): string {
  const choice = choiceOf(name, value) ?? value;
  return `set ${CSV_FIELDS[name].label}${choice === undefined ? '' : ` to ${choice}`}`;
}
