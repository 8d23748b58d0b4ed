// The interface between a load and the code that runs it. Like the executor, a load is a generator
// that does no I/O on its target, so it works with a `Database` and with a simulated cluster.

import { type ErrorCode, FerrisError, isFerrisError } from '../../../base/errors.ts';
import type { Row, SqlValue } from '../../values/value.ts';
import type { LoadProgress } from './types.ts';

export type LoadCall =
  | { readonly kind: 'statement'; readonly text: string; readonly parameters: readonly SqlValue[] }
  | { readonly kind: 'progress'; readonly progress: LoadProgress };

/**
 * The caller runs each statement in its own transaction, on a connection that nothing else uses. It
 * passes the rows to `next`, or the error to `throw`. Throwing at a progress report cancels the load.
 */
export type LoadSteps<T> = Generator<LoadCall, T, readonly Row[] | undefined>;

const REJECTIONS: readonly ErrorCode[] = [
  'FERRIS_SQL_SYNTAX',
  'FERRIS_SQL_INVALID',
  'FERRIS_SQL_CONSTRAINT',
  'FERRIS_UNSUPPORTED',
  'FERRIS_TOO_LARGE',
];

export function* run(
  text: string,
  parameters: readonly SqlValue[] = [],
): LoadSteps<readonly Row[]> {
  return (yield { kind: 'statement', text, parameters }) ?? [];
}

/** Runs a statement, and returns the error if the statement itself is at fault. */
export function* rejectionOf(
  text: string,
  parameters?: readonly SqlValue[],
): LoadSteps<FerrisError | undefined> {
  try {
    yield* run(text, parameters);
    return undefined;
  } catch (error) {
    if (isFerrisError(error) && REJECTIONS.includes(error.code)) return error;
    throw error;
  }
}

/** Returns the result of `compute`, or undefined if FerrisDB rejects its SQL or its values. */
export function unlessRejected<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch (error) {
    if (isFerrisError(error) && REJECTIONS.includes(error.code)) return undefined;
    throw error;
  }
}

/** Returns an error's message without its position, which refers to SQL that the user never saw. */
export function reasonOf({ code, message }: FerrisError): string {
  return message.replace(`${code}: `, '').replace(/ \(line \d+, column \d+\)$/, '');
}

/** Returns the error for a part of the database that cannot be loaded. */
export function cannotLoad(part: string, cause: FerrisError, remedy: string): FerrisError {
  return new FerrisError(
    cause.code,
    `cannot load ${part}: ${reasonOf(cause)}; ${remedy}`,
    {},
    cause,
  );
}
