// Converts the text of a CSV file into the statements that import it.

import Papa from 'papaparse';
import type { DecimalMark } from '../../../../engine/sql/transfer/cells.ts';
import type { Remedies } from '../../../../engine/sql/transfer/column-survey.ts';
import { type ImportPlan, planImport } from '../../../../engine/sql/transfer/import-plan.ts';
import { FerrisError } from '../../../kit/engine.ts';
import { CSV_ROWS_MAX, DECIMAL_LABELS } from '../actions.ts';

const REMEDIES: Remedies = {
  decimal: (mark) => `press “${DECIMAL_LABELS[mark]}”`,
  missing: () => 'leave the cell empty',
  text: () => 'set its type in a command-line import',
};

/** The first row names the columns. @throws FERRIS_INVALID_ARGUMENT, FERRIS_TOO_LARGE */
export function planCsv(table: string, text: string, decimal?: DecimalMark): ImportPlan {
  if (text.includes('\0')) throw invalid('it is not UTF-8 text; export it as CSV');
  const { data, errors, meta } = Papa.parse<string[]>(text.replace(/\r\n?/g, '\n'), {
    delimitersToGuess: [',', ';', '\t', '|'],
    skipEmptyLines: true,
  });
  const quoting = errors.find(({ type }) => type === 'Quotes');
  if (quoting) throw invalid(`row ${quoting.row} has an unmatched quote`);
  if (data.length - 1 > CSV_ROWS_MAX) {
    const message = `it has more than ${CSV_ROWS_MAX.toLocaleString('en')} rows`;
    throw new FerrisError('FERRIS_TOO_LARGE', message);
  }
  return planImport(table, data, { delimiter: meta.delimiter, decimal }, REMEDIES);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
