// Determines the format of the input: a binary signature first, then --format, the file extension,
// and finally the first character.

import { FerrisError } from '../../engine/base/errors.ts';
import { previewText } from '../../engine/base/file-text.ts';
import { binaryProblem } from '../../engine/sql/transfer/csv/binary.ts';
import { foreignDumpError, startsLikeDump } from '../../engine/sql/transfer/load/recognize.ts';
import { type Format, formatOfName } from '../formats.ts';
import type { Input } from '../input.ts';
import type { ImportOptions } from './row.ts';

/** @throws FERRIS_INVALID_ARGUMENT for a recognized format that cannot be imported */
export function detectFormat(input: Input, options: ImportOptions): Format {
  const start = input.head.toString('latin1', 0, 16);
  if (start.startsWith('FDB_EXP\0')) return 'ferrisdb';
  const problem = binaryProblem(input.head);
  if (problem) throw new FerrisError('FERRIS_INVALID_ARGUMENT', `${input.name} ${problem}`);
  const declared = options.format ?? formatOfName(input.name.replace(/\.gz$/i, ''));
  if (declared !== undefined && declared !== 'ferrisdb') return declared;
  const isTruncatedSignature = start !== '' && 'FDB_EXP'.startsWith(start);
  if (declared === 'ferrisdb' && isTruncatedSignature) return declared;
  const head = previewText(input.head, options.encoding);
  if (startsLikeDump(head)) {
    const message = `${input.name} is a SQLite dump: ferrisdb DIR load FILE`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  const foreign = foreignDumpError(head);
  if (foreign !== undefined) throw foreign;
  return /^\s*[[{]/.test(head) ? 'json' : 'csv';
}

/** Returns the flags that were passed but have no effect on input in this format. */
export function ignoredFlags(format: Format, options: ImportOptions): string[] {
  const ignored: (keyof ImportOptions)[] = [];
  const isTable = format === 'csv' || format === 'tsv';
  if (!isTable) ignored.push('delimiter', 'header', 'footer');
  if (format !== 'json' && format !== 'jsonl') ignored.push('path', 'map');
  if (format === 'ferrisdb') ignored.push('key', 'value', 'encoding');
  if (format !== options.format) ignored.push('format');
  const flags = ignored.filter((name) => options[name] !== undefined).map((name) => `--${name}`);
  if (!isTable && options.quotes === false) flags.push('--no-quotes');
  return flags;
}
