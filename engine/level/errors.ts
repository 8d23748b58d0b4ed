// Converts FerrisErrors to errors with Level's codes. The original error, with its location and
// remedy, becomes the `cause`.

import { type ErrorCode, isFerrisError } from '../base/errors.ts';

/** The error codes that have a Level equivalent. Other errors pass through unchanged. */
const LEVEL_CODES: Partial<Record<ErrorCode, string>> = {
  FERRIS_CLOSED: 'LEVEL_DATABASE_NOT_OPEN',
  FERRIS_CORRUPTION: 'LEVEL_CORRUPTION',
  FERRIS_IO: 'LEVEL_IO_ERROR',
  FERRIS_LOCKED: 'LEVEL_LOCKED',
  FERRIS_NO_SPACE: 'LEVEL_IO_ERROR',
  FERRIS_POWER_CUT: 'LEVEL_IO_ERROR',
};

/** An error with one of Level's codes. */
export class LevelError extends Error {
  override readonly name: string;
  readonly code: string;

  constructor(code: string, message: string, cause?: unknown, name = 'LevelError') {
    super(message, cause === undefined ? undefined : { cause });
    this.code = code;
    this.name = name;
  }
}

/** Wraps `error` in a LevelError if its code has a Level equivalent. */
export function toLevelError(error: unknown): unknown {
  const code = isFerrisError(error) ? LEVEL_CODES[error.code] : undefined;
  if (code === undefined) return error;
  return new LevelError(code, (error as Error).message, error);
}

/** Runs `call` and converts any error with `toLevelError`. */
export async function withLevelErrors<T>(call: () => T | Promise<T>): Promise<T> {
  try {
    return await call();
  } catch (error) {
    throw toLevelError(error);
  }
}

/** @throws LEVEL_ABORTED, with the web platform's name AbortError, if the signal was aborted */
export function throwIfAborted(signal: AbortSignal | undefined): void {
  if (!signal?.aborted) return;
  const message = 'the read was aborted by its signal';
  throw new LevelError('LEVEL_ABORTED', message, signal.reason, 'AbortError');
}
