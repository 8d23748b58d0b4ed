// Streams the input through the decoder and the CSV reader, which the SQL lab also uses.

import { FerrisError } from '../../engine/base/errors.ts';
import { fileDecoder } from '../../engine/base/file-text.ts';
import { NO_DELIMITER, type Remedy } from '../../engine/sql/transfer/csv/options.ts';
import type { CsvReader } from '../../engine/sql/transfer/csv/reader.ts';
import type { Input } from '../input.ts';

export const passFlag: Remedy = (option, value) => {
  if (value === undefined) return `pass --${option}`;
  if (value === false) return `pass --no-${option}`;
  if (option !== 'delimiter' || value === NO_DELIMITER) return `pass --${option} ${value}`;
  return `pass --delimiter ${value === '\t' ? 'tab' : `'${value}'`}`;
};

/** @throws FERRIS_INVALID_ARGUMENT for invalid bytes or empty input */
export async function* decodeText(
  input: Input,
  encoding: string | undefined,
  warn: (message: string) => void,
): AsyncGenerator<string> {
  const remedy = (name: string): string => passFlag('encoding', name);
  const decode = fileDecoder(input.head, { name: input.name, encoding, remedy, warn });
  let isEmpty = true;
  for await (const chunk of input.chunks) {
    isEmpty &&= Buffer.from(chunk).toString('latin1').trim() === '';
    yield decode(chunk);
  }
  if (isEmpty) {
    const message = `${input.name} is empty; check the program that produced it`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  yield decode();
}

/** Yields the rows of a table, in groups. @throws the errors of `decodeText` and the reader */
export async function* tableRows<Row>(
  input: Input,
  encoding: string | undefined,
  reader: CsvReader<Row>,
): AsyncGenerator<Row[]> {
  const { warnings } = reader.report;
  let lastCharacter: string | undefined;
  for await (const text of decodeText(input, encoding, (message) => warnings.push(message))) {
    lastCharacter = text.at(-1) ?? lastCharacter;
    yield reader.push(text);
  }
  yield reader.finish();
  if (!input.isRegularFile && lastCharacter !== '\n' && lastCharacter !== '\r')
    warnings.push('the last line has no line ending; check that the input was not truncated');
}
