// The flags that set the SQL layer's limits. The library's errors recommend options such as
// `limits.writeBytesMax`, so the commands rewrite them to recommend the flags.

import { type Command, InvalidArgumentError } from 'commander';
import type { SqlOptions } from '../../engine/sql/index.ts';
import { Failure, failureOf } from '../failure.ts';
import type { Session } from '../session.ts';

export interface LimitFlags {
  readonly memoryBytesMax?: number;
  readonly writeBytesMax?: number;
  readonly valueBytesMax?: number;
  readonly transactionBytesMax?: number;
  readonly ageMsMax?: number;
}

const UNITS = ['', 'K', 'M', 'G'];
const OPTION_NAME =
  /(?:\b(?:limits|transaction)\.)?\b((?:memoryBytes|writeBytes|valueBytes|ageMs)Max|flexibleTypes|skipUnsupported)\b/g;

export function withMemoryFlag(command: Command): Command {
  return command.option(
    '--memory-bytes-max <size>',
    'memory of a SQL statement; default: 256M',
    size,
  );
}

export function withLimitFlags(command: Command): Command {
  return withMemoryFlag(command)
    .option('--write-bytes-max <size>', 'writes of a SQL statement; default: 8M', size)
    .option(
      '--transaction-bytes-max <size>',
      'reads and writes of a SQL transaction; default: 10000000',
      size,
    )
    .option('--value-bytes-max <size>', 'size of a row in a table; default: 100000', size)
    .option(
      '--age-ms-max <ms>',
      'duration of a SQL transaction; default: none, or 5000 on a cluster',
      milliseconds,
    );
}

export function sqlOptionsOf(session: Session, flags: LimitFlags): SqlOptions {
  const { memoryBytesMax, writeBytesMax, valueBytesMax, transactionBytesMax: bytesMax } = flags;
  // The command is the only writer of a directory, so a long transaction delays no other client.
  const ageMsMax = flags.ageMsMax ?? (session.isLocal ? Infinity : undefined);
  return {
    limits: { ...(memoryBytesMax && { memoryBytesMax }), ...(writeBytesMax && { writeBytesMax }) },
    transaction: {
      ...(bytesMax && { bytesMax }),
      ...(valueBytesMax && { valueBytesMax }),
      ...(ageMsMax && { ageMsMax }),
    },
  };
}

/** Rewrites the remedy in a message, which follows the first semicolon, for the command line. */
export function withFlagNames(message: string): string {
  const toFlag = (_match: string, name: string): string =>
    `--${name.replace(/[A-Z]/g, '-$&').toLowerCase()}`;
  return message.replace(/; .*/s, (remedy) =>
    remedy
      .replace(/\b(transaction\.)?bytesMax\b/, '--transaction-bytes-max')
      .replace(OPTION_NAME, toFlag)
      .replaceAll('; set --', '; pass --')
      .replace('read it with sql.stream', 'run it as a SELECT outside a transaction'),
  );
}

/** Rethrows an error with a remedy that names flags. */
export function throwWithFlagNames(error: unknown): never {
  const { code, message, details, excerpt } = failureOf(error);
  throw new Failure(code, withFlagNames(message), details, excerpt);
}

export function size(given: string): number {
  const [, digits, unit = ''] = /^(\d+)(?:([KMG])(?:I?B)?)?$/.exec(given.toUpperCase()) ?? [];
  const bytes = Number(digits) * 1024 ** UNITS.indexOf(unit);
  if (Number.isSafeInteger(bytes) && bytes > 0) return bytes;
  throw new InvalidArgumentError('It must be a positive number of bytes, such as 500000 or 64M.');
}

function milliseconds(given: string): number {
  const number = Number(given);
  if (Number.isSafeInteger(number) && number > 0) return number;
  throw new InvalidArgumentError('It must be a positive integer.');
}
