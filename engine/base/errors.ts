// `FerrisError` and its error codes. Like toydb and TigerBeetle, the engine keeps two kinds of
// failure separate:
//
//   an assertion   is a bug in the engine, which must stop; see assert.ts
//   a FerrisError  has an external cause, such as a full disk, a corrupt block or a closed database
//
// The set of errors is closed. Each error has a stable code, a message that suggests a remedy, and
// a flag that says whether retrying the call can help.

/** The description of every error code. */
export const ERROR_CODES = {
  FERRIS_CLOSED: 'The database, file or snapshot has been closed.',
  FERRIS_CONFLICT: 'A transaction conflicted with concurrent writes on every attempt.',
  FERRIS_CORRUPTION: 'Stored data is damaged: it differs from what was written.',
  FERRIS_EXISTS: 'A file already exists, or the target of a restore or checkpoint is not empty.',
  FERRIS_INVALID_ARGUMENT:
    'An argument has the wrong type, is out of range or conflicts with another.',
  FERRIS_IO: 'The file system failed to read, write or sync.',
  FERRIS_LOCKED: 'The database is already open in this or another tab, worker or process.',
  FERRIS_NOT_FOUND: 'The requested file, directory or other resource does not exist.',
  FERRIS_NO_QUORUM: 'Too few of the cluster’s servers are responding.',
  FERRIS_NO_SPACE: 'The disk or the storage quota is full.',
  FERRIS_POSITION_EXPIRED: 'The commits after a position in the change log are no longer retained.',
  FERRIS_POSITION_UNKNOWN: 'A position belongs to another database, or to an abandoned history.',
  FERRIS_POWER_CUT: 'The simulated machine lost power. Restart it and reopen its files.',
  FERRIS_READ_ONLY: 'The call would write to a read-only database.',
  FERRIS_SQL_CONSTRAINT: 'A SQL statement would violate a constraint or a column’s type.',
  FERRIS_SQL_INVALID: 'A SQL statement is well formed but cannot run, such as on an unknown table.',
  FERRIS_SQL_SYNTAX: 'A SQL statement has a syntax error.',
  FERRIS_TOO_LARGE: 'A key, value, batch or name exceeds its size limit.',
  FERRIS_TOO_OLD:
    'A transaction exceeded its time limit, or the cluster no longer has the version being read.',
  FERRIS_UNKNOWN_OUTCOME: 'The transaction may or may not have committed.',
  FERRIS_UNSUPPORTED: 'The platform, format version, codec or SQL feature is not supported.',
} as const;

/** A stable identifier for one kind of failure. `ERROR_CODES` describes each one. */
export type ErrorCode = keyof typeof ERROR_CODES;

// Separate from `ERROR_CODES` so that bundlers can drop the descriptions if they are unused.
const RETRYABLE: readonly ErrorCode[] = [
  'FERRIS_CONFLICT',
  'FERRIS_IO',
  'FERRIS_LOCKED',
  'FERRIS_NO_QUORUM',
  'FERRIS_NO_SPACE',
];

/** The file and offset at which an error occurred, if known. */
export interface ErrorPlace {
  readonly file?: string;
  readonly offsetBytes?: number;
  /** Set if the file could not be opened (no free descriptors, for example) and so is unchanged. */
  readonly unopened?: true;
  /** Set if the browser deleted the database while it was open, as when site data is cleared. */
  readonly removed?: true;
  /** Set if another program deleted, moved or replaced the files while they were open in Node. */
  readonly detached?: true;
  /** Set if another cluster has taken the addresses of the one that the client connected to. */
  readonly replaced?: true;
}

/** The error that the engine throws for every failure that is not a bug in the engine. */
export class FerrisError extends Error {
  override readonly name = 'FerrisError';
  /** A stable code that programs can branch on. */
  readonly code: ErrorCode;
  readonly place: ErrorPlace;

  constructor(code: ErrorCode, message: string, place: ErrorPlace = {}, cause?: unknown) {
    super(`${code}: ${message}`, cause === undefined ? undefined : { cause });
    this.code = code;
    this.place = place;
  }

  /** True if retrying the same call later may succeed. */
  get retryable(): boolean {
    return RETRYABLE.includes(this.code) && !this.place.replaced;
  }
}

/**
 * Reports whether `error` is a `FerrisError` and, if `code` is given, has that code.
 * @example
 * try {
 *   await db.put(key, value);
 * } catch (error) {
 *   if (!isFerrisError(error, 'FERRIS_NO_SPACE')) throw error;
 * }
 */
export function isFerrisError(error: unknown, code?: ErrorCode): error is FerrisError {
  return error instanceof FerrisError && (code === undefined || error.code === code);
}
