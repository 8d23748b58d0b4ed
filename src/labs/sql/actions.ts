// The actions of the SQL lab, which are the only contents of a share link.

import { actionParser, matching, oneOf, optional } from '../../kit/play/action-schema.ts';

export const CONNECTIONS = ['A', 'B'] as const;
export type Connection = (typeof CONNECTIONS)[number];

export const SERVERS: readonly number[] = [1, 2, 3];

/** Leaves room for several long statements in a share link. */
export const TEXT_LENGTH_MAX = 2000;
export const CSV_BYTES_MAX = 1_000_000;
export const CSV_ROWS_MAX = 20_000;

export interface RunAction {
  readonly do: 'run';
  readonly who: Connection;
  /** One statement, or several that run in order until one fails. */
  readonly text: string;
  /** Crashes the leader in the middle of the statement, unless a server is already down. */
  readonly crashes?: true;
  /** Limits the network's bandwidth. Only the share links of earlier releases omit this. */
  readonly isThrottled?: true;
}

/** Identifies a CSV file by its checksum, so that its contents stay out of share links. */
export interface ImportAction {
  readonly do: 'import';
  readonly table: string;
  readonly checksum: number;
}

export type LabAction =
  | RunAction
  | ImportAction
  | { readonly do: 'crash' | 'restart'; readonly server: number };

export function runAction(text: string, who: Connection = 'A', crashes = false): RunAction {
  return { do: 'run', who, text, ...(crashes && { crashes }), isThrottled: true };
}

/** Validates an action from a share link. */
export const parseAction = actionParser<LabAction>({
  run: {
    who: oneOf(CONNECTIONS),
    text: (value): value is string => typeof value === 'string' && value.length <= TEXT_LENGTH_MAX,
    crashes: optional(oneOf([true])),
    isThrottled: optional(oneOf([true])),
  },
  import: {
    table: matching(/^[a-z_][a-z0-9_]{0,49}$/),
    checksum: (value) => typeof value === 'number',
  },
  crash: { server: oneOf(SERVERS) },
  restart: { server: oneOf(SERVERS) },
});

/** Derives an unused table name from the name of a file: `My Orders.csv` becomes `my_orders`. */
export function tableNameOf(fileName: string, taken: readonly string[]): string {
  const stem = fileName.replace(/\.[^.]*$/, '').toLowerCase();
  const words = (stem.match(/[a-z0-9]+/g) ?? ['data']).join('_').slice(0, 40);
  const base = /^\d/.test(words) ? `csv_${words}` : words;
  let name = base;
  for (let suffix = 2; taken.some((other) => other.toLowerCase() === name); suffix++)
    name = `${base}_${suffix}`;
  return name;
}
