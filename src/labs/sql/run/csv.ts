// Converts the text of a CSV file into the statements that import it.

import Papa from 'papaparse';
import { type ImportPlan, planImport } from '../../../../engine/sql/transfer/import-plan.ts';
import { FerrisError } from '../../../kit/engine.ts';
import { CSV_ROWS_MAX } from '../actions.ts';

/** The first row names the columns. @throws FERRIS_INVALID_ARGUMENT, FERRIS_TOO_LARGE */
export function planCsv(table: string, text: string): ImportPlan {
  if (text.includes('\0')) throw invalid('it is not UTF-8 text; export it as CSV');
  const { data, errors } = Papa.parse<string[]>(text.replace(/\r\n?/g, '\n'), {
    delimitersToGuess: [',', ';', '\t', '|'],
    skipEmptyLines: true,
  });
  const quoting = errors.find(({ type }) => type === 'Quotes');
  if (quoting) throw invalid(`row ${quoting.row} has an unmatched quote`);
  if (data.length - 1 > CSV_ROWS_MAX) {
    const message = `it has more than ${CSV_ROWS_MAX.toLocaleString('en')} rows`;
    throw new FerrisError('FERRIS_TOO_LARGE', message);
  }
  return planImport(table, data);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
