// Reduces the result of a statement to what the Result panel shows.

import type { SqlResultEvent } from '../../../../engine/sql/sim/client.ts';
import { formatLiteral } from '../../../../engine/sql/values/format.ts';
import type { SqlValue } from '../../../../engine/sql/values/value.ts';
import type { Failure, Outcome } from '../events.ts';
import type { KeySpace } from './key-space.ts';

type Result = Pick<SqlResultEvent, 'columns' | 'rows' | 'changes' | 'inTransaction' | 'error'>;

const ROWS_LISTED = 50;
const CELL_LENGTH_MAX = 200;

export function outcomeOf(result: Result, keys: KeySpace): Outcome {
  const { columns, rows, changes, inTransaction, error } = result;
  const listed = rows.slice(0, ROWS_LISTED).map((row) => row.map(cellOf));
  const outcome = { columns, rowCount: rows.length, rows: listed, changes, inTransaction };
  return error ? { ...outcome, failure: failureOf(error, keys) } : outcome;
}

export function withoutCode({ code, message }: { code: string; message: string }): string {
  return message.replace(`${code}: `, '');
}

function failureOf(error: NonNullable<Result['error']>, keys: KeySpace): Failure {
  const { code, position, key } = error;
  let message = withoutCode(error);
  if (key)
    message = `another transaction wrote ${keys.describe(key)} after this one read it; retry the transaction`;
  else if (code === 'FERRIS_TOO_OLD')
    message = 'the transaction exceeded its time limit; read fewer keys, for example with an index';
  return { code, message, ...(position && { offset: position.offset }) };
}

function cellOf(value: SqlValue): string {
  const literal = formatLiteral(value);
  return literal.length > CELL_LENGTH_MAX ? `${literal.slice(0, CELL_LENGTH_MAX)}…` : literal;
}
