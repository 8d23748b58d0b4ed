// Helpers for the console's messages.

import { FerrisError } from '../base/errors.ts';

/** Returns `1 log` or `2 logs`. */
export function count(amount: number, what: string): string {
  return `${amount} ${what}${amount === 1 ? '' : 's'}`;
}

/** Prints rows as a table. Browsers print nothing for an empty table, so `none` replaces it. */
export function printTable(rows: object, none: string): void {
  if (Object.keys(rows).length > 0) console.table(rows);
  else console.info(none);
}

export function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Returns an error's message without the code that precedes it. */
export function reasonOf({ code, message }: FerrisError): string {
  return message.replace(`${code}: `, '');
}
