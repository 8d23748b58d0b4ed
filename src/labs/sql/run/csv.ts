// Converts a CSV file into the statements that import it.

import type { Remedies } from '../../../../engine/sql/transfer/column-survey.ts';
import { type CsvReport, InputError } from '../../../../engine/sql/transfer/csv/options.ts';
import { TableReader } from '../../../../engine/sql/transfer/csv/table-reader.ts';
import { type ImportPlan, planImport } from '../../../../engine/sql/transfer/import-plan.ts';
import { FerrisError, fileText } from '../../../kit/engine.ts';
import type { ImportAction } from '../actions.ts';
import { setField } from '../csv-settings.ts';
import { CSV_ROWS_MAX } from '../limits.ts';

const REMEDIES: Remedies = {
  decimal: (mark) => setField('decimal', mark),
  missing: () => 'leave the cell empty',
  text: () => 'set its type in a command-line import',
};

/**
 * @param warnings receives the guesses even if the file is rejected, since they may explain why
 * @throws FERRIS_INVALID_ARGUMENT, FERRIS_TOO_LARGE
 */
export function planCsv(
  table: string,
  bytes: Uint8Array,
  settings: Partial<ImportAction> = {},
  warnings: string[] = [],
): ImportPlan {
  const report: CsvReport = { format: settings.isTsv ? 'tsv' : 'csv', warnings };
  const text = fileText(bytes, {
    encoding: settings.encoding,
    remedy: (encoding) => setField('encoding', encoding),
    warn: (message) => warnings.push(message),
  });
  const reader = new TableReader(settings, report, setField);
  try {
    const rows = reader.push(text).concat(reader.finish());
    if (rows.length > CSV_ROWS_MAX) {
      const message = `it has more than ${CSV_ROWS_MAX.toLocaleString('en')} rows; open a smaller copy, or use the command line`;
      throw new FerrisError('FERRIS_TOO_LARGE', message);
    }
    const format = { delimiter: report.delimiter, decimal: settings.decimal };
    const plan = planImport(
      table,
      [reader.header, ...rows],
      format,
      REMEDIES,
      reader.quotedColumns,
    );
    for (const warning of plan.warnings) warnings.push(warning);
    return { ...plan, warnings };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new FerrisError(error.code, `line ${error.line}: ${error.message}`);
  }
}
