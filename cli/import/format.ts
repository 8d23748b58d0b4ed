// Determines the format of the input: a binary signature first, then --format, the file extension,
// and finally the first character.

import { foreignDumpError, startsLikeDump } from '../../engine/sql/transfer/load/recognize.ts';
import { FerrisError } from '../../package/node.ts';
import { type Format, formatOfName } from '../formats.ts';
import type { Input } from '../input.ts';
import type { ImportOptions } from './row.ts';
import { previewText } from './text.ts';

const WORKBOOK = 'is a workbook or ZIP archive; save it as "CSV UTF-8", or extract it';

/** Each signature is long enough that no text file starts with it. */
const UNSUPPORTED: readonly (readonly [signature: string, problem: string])[] = [
  ['FDB_BAK\0', 'is a backup: ferrisdb DIR restore FILE'],
  ['PK\x03\x04', WORKBOOK],
  ['\xd0\xcf\x11\xe0', WORKBOOK],
  ['\xfd7zXZ\0', 'is compressed with xz; decompress it first'],
  ['\x28\xb5\x2f\xfd', 'is compressed with zstd; decompress it first'],
  ['BZh91AY&SY', 'is compressed with bzip2; decompress it first'],
  ['SQLite format 3\0', 'is a SQLite database: ferrisdb DIR load FILE'],
  ['PAR1\x15', 'is a Parquet file; convert it to CSV or JSON first'],
];

/** @throws FERRIS_INVALID_ARGUMENT for a recognized format that cannot be imported */
export function detectFormat(input: Input, options: ImportOptions): Format {
  const start = input.head.toString('latin1', 0, 16);
  if (start.startsWith('FDB_EXP\0')) return 'ferrisdb';
  for (const [signature, problem] of UNSUPPORTED) {
    if (start.startsWith(signature))
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', `${input.name} ${problem}`);
  }
  const declared = options.format ?? formatOfName(input.name.replace(/\.gz$/i, ''));
  if (declared !== undefined && declared !== 'ferrisdb') return declared;
  const isTruncatedSignature = start !== '' && 'FDB_EXP'.startsWith(start);
  if (declared === 'ferrisdb' && isTruncatedSignature) return declared;
  const head = previewText(input, options.encoding);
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
  if (!isTable) ignored.push('delimiter', 'header');
  if (format !== 'json' && format !== 'jsonl') ignored.push('path', 'map');
  if (format === 'ferrisdb') ignored.push('key', 'value', 'encoding');
  if (format !== options.format) ignored.push('format');
  const flags = ignored.filter((name) => options[name] !== undefined).map((name) => `--${name}`);
  if (!isTable && options.quotes === false) flags.push('--no-quotes');
  return flags;
}
