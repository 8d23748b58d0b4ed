// The actions of the SQL lab, which are the only contents of a share link.

import {
  actionSetOf,
  boolean,
  type Guard,
  integer,
  matching,
  oneOf,
  optional,
} from '../../kit/play/action-schema.ts';
import type { CsvSettings } from './csv-settings.ts';

export const CONNECTIONS = ['A', 'B'] as const;
export type Connection = (typeof CONNECTIONS)[number];

export const SERVERS: readonly number[] = [1, 2, 3];

/** An ORM lists every column of every table, so its queries are long. */
export const TEXT_LENGTH_MAX = 50_000;
export const FILE_NAME_LENGTH_MAX = 60;

interface Stoppable {
  /** The step at which the reader stopped the action on a store. Its earlier commits remain. */
  readonly stoppedAt?: number;
}

export interface RunAction extends Stoppable {
  readonly do: 'run';
  readonly who: Connection;
  /** One statement, or several that run in order until one fails. */
  readonly text: string;
  /** Crashes the leader in the middle of the statement, unless a server is already down. */
  readonly crashes?: true;
  /** The time of the press, in milliseconds since 1970, which `date('now')` uses in every replay. */
  readonly timeMs?: number;
}

/** Runs CREATE INDEX or DROP INDEX, and then measures the latest statement again. */
export interface TryAction extends Stoppable {
  readonly do: 'try';
  readonly text: string;
}

/** Loads a SQLite file or dump into a new database. The checksum stands for the file's contents. */
export interface OpenAction {
  readonly do: 'open';
  readonly name: string;
  readonly checksum: number;
  readonly timeMs: number;
  /** Selects one store instead of the simulated cluster. */
  readonly isOnStore?: true;
}

/** Identifies a CSV file by its checksum, so that its contents stay out of share links. */
export interface ImportAction extends CsvSettings {
  readonly do: 'import';
  readonly table: string;
  readonly checksum: number;
  /** Set if the file's name suggests tabs. */
  readonly isTsv?: true;
  /** Drops the table of an earlier import. In the links of earlier releases, `decimal` implies it. */
  readonly replaces?: boolean;
}

export type FileAction = OpenAction | ImportAction;

/** An action that replaces the database, so that no earlier action affects a later one. */
export type StartAction = OpenAction | { readonly do: 'sample' };

export type LabAction =
  | StartAction
  | RunAction
  | TryAction
  | ImportAction
  | { readonly do: 'crash' | 'restart'; readonly server: number };

export function runAction(text: string, who: Connection = 'A', crashes = false): RunAction {
  return { do: 'run', who, text, ...(crashes && { crashes }) };
}

export function startsDatabase(action: LabAction): action is StartAction {
  return action.do === 'open' || action.do === 'sample';
}

export const filesIn = (all: readonly LabAction[]): FileAction[] =>
  all.filter((one) => 'checksum' in one);

export function nameOf(file: FileAction): string {
  return file.do === 'open' ? `the file ${file.name}` : `the CSV file of the table ${file.table}`;
}

function textUpTo(length: number): Guard<string> {
  return (value): value is string => typeof value === 'string' && value.length <= length;
}

const SERVER = { server: oneOf(SERVERS) };
const STOPPED_AT = { stoppedAt: optional(integer(1)) };

export const LAB_ACTIONS = actionSetOf<LabAction>({
  run: {
    label: ({ who, text }) => `${who}: ${/\w+/.exec(text)?.[0].slice(0, 12) ?? 'statement'}`,
    fields: {
      who: oneOf(CONNECTIONS),
      text: textUpTo(TEXT_LENGTH_MAX),
      crashes: optional(oneOf([true])),
      timeMs: optional(integer()),
      ...STOPPED_AT,
    },
  },
  try: { label: 'Try an index', fields: { text: textUpTo(TEXT_LENGTH_MAX), ...STOPPED_AT } },
  open: {
    label: ({ name }) => `Open ${name}`,
    fields: {
      name: textUpTo(FILE_NAME_LENGTH_MAX),
      checksum: integer(),
      timeMs: integer(),
      isOnStore: optional(oneOf([true])),
    },
  },
  sample: 'Open the sample',
  import: {
    label: ({ table }) => `Import ${table}`,
    fields: {
      table: matching(/^[a-z_][a-z0-9_]{0,49}$/),
      checksum: (value) => typeof value === 'number',
      isTsv: optional(oneOf([true])),
      replaces: optional(boolean),
      encoding: optional(textUpTo(20)),
      delimiter: optional(matching(/^([,;\t|]|none)$/)),
      header: optional(integer()),
      footer: optional(oneOf(['skip', 'keep'])),
      quotes: optional(boolean),
      decimal: optional(oneOf(['.', ','])),
    },
  },
  crash: { label: ({ server }) => `Crash server ${server}`, fields: SERVER },
  restart: { label: ({ server }) => `Restart server ${server}`, fields: SERVER },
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
