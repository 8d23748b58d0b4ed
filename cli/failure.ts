// Converts anything a command throws into a stable code and a message.

import { CommanderError } from 'commander';
import { type ErrorCode, isFerrisError } from '../engine/base/errors.ts';
import { Interrupted } from './interrupt.ts';
import { printable, tell } from './terminal.ts';

type FailureCode = ErrorCode | 'INTERRUPTED' | 'UNKNOWN';

/** An error in the form that the command prints. */
export class Failure extends Error {
  readonly code: FailureCode;
  /** Additional fields of the error object printed with `--json`. */
  readonly details: object;
  /** Lines that show where the input is wrong. They must already be safe to print. */
  readonly excerpt: string | undefined;

  constructor(code: FailureCode, message: string, details: object = {}, excerpt?: string) {
    super(message);
    this.code = code;
    this.details = details;
    this.excerpt = excerpt;
  }
}

export function failureOf(error: unknown): Failure {
  if (error instanceof Failure) return error;
  if (!(error instanceof Error)) return new Failure('UNKNOWN', String(error));
  const { message } = error;
  if (error instanceof Interrupted) return new Failure('INTERRUPTED', message);
  if (isFerrisError(error)) return new Failure(error.code, message.replace(`${error.code}: `, ''));
  if (error instanceof CommanderError) {
    const problem = message.replace(/^error: |\.$/g, '').replaceAll('\n', ' ');
    return new Failure('FERRIS_INVALID_ARGUMENT', `${problem}; see --help`);
  }
  const { code, syscall } = error as NodeJS.ErrnoException;
  if (syscall === undefined) return new Failure('UNKNOWN', message);
  if (code === 'ENOSPC' || code === 'EDQUOT' || code === 'EFBIG')
    return new Failure('FERRIS_NO_SPACE', `${message}; free some space and retry`);
  if (code === 'ENOENT') return new Failure('FERRIS_NOT_FOUND', `${message}; check the path`);
  return new Failure('FERRIS_IO', `${message}; check the path and its permissions`);
}

/** Prints an error on standard error. */
export function printFailure(error: unknown, isJson: boolean): void {
  const { code, message: original, details, excerpt } = failureOf(error);
  // The SQL commands have already replaced such an option with a flag. The others have no flag.
  const message = original
    .replace(/, or raise \w+Max\b( \(except on a cluster\))?/, '')
    .replace('pass { replace: true }', 'pass --replace');
  if (isJson) tell(JSON.stringify({ error: { code, message, ...details } }));
  else tell(`ferrisdb: ${printable(message)}${excerpt === undefined ? '' : `\n${excerpt}`}`);
}

/** Appends the state that a failed command left behind to its error. */
export function withOutcome(error: unknown, outcome: string, details?: object): Failure {
  const { code, message } = failureOf(error);
  return new Failure(code, `${message} (${outcome})`, details);
}
