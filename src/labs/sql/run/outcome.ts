// Reduces the result of a statement to what the Result panel shows.

import type { SqlResultEvent } from '../../../../engine/sql/sim/client.ts';
import { formatLiteral } from '../../../../engine/sql/values/format.ts';
import type { SqlValue } from '../../../../engine/sql/values/value.ts';
import type { Failure, Outcome } from '../events.ts';
import type { KeySpace } from './key-space.ts';

export interface Result
  extends Pick<
    SqlResultEvent,
    'columns' | 'rows' | 'changes' | 'plan' | 'inTransaction' | 'error'
  > {
  /** The number of rows, if `rows` may hold only the first ones. */
  readonly rowCount?: number;
}

export const ROWS_LISTED = 50;
const CELL_LENGTH_MAX = 200;

export function outcomeOf(result: Result, keys: KeySpace): Outcome {
  const { columns, rows, rowCount = rows.length, changes, inTransaction, error } = result;
  const listed = rows.slice(0, ROWS_LISTED).map((row) => row.map(cellOf));
  const outcome = { columns, rowCount, rows: listed, changes, inTransaction };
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
  // The reader cannot change the lab's limits.
  message = message.replace(/,? or raise [\w.]+/, '');
  return { code, message, ...(position && { offset: position.offset }) };
}

function cellOf(value: SqlValue): string {
  const isLong = typeof value === 'string' || value instanceof Uint8Array;
  const literal = formatLiteral(isLong ? value.slice(0, CELL_LENGTH_MAX) : value);
  return literal.length > CELL_LENGTH_MAX ? `${literal.slice(0, CELL_LENGTH_MAX)}…` : literal;
}
