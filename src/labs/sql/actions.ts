// The actions of the SQL lab, which are the only contents of a share link.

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

const TABLE_NAME = /^[a-z_][a-z0-9_]{0,49}$/;

/** Validates an action from a share link. */
export function parseAction(value: unknown): LabAction | undefined {
  const fields = value as Record<string, unknown>;
  const { do: verb, who, text, crashes, table, checksum, server } = fields;
  switch (verb) {
    case 'run':
      if ((who !== 'A' && who !== 'B') || typeof text !== 'string') return undefined;
      if (text.length > TEXT_LENGTH_MAX) return undefined;
      return { do: verb, who, text, ...(crashes === true && { crashes }) };
    case 'import':
      if (typeof table !== 'string' || !TABLE_NAME.test(table)) return undefined;
      return typeof checksum === 'number' ? { do: verb, table, checksum } : undefined;
    case 'crash':
    case 'restart':
      return typeof server === 'number' && SERVERS.includes(server)
        ? { do: verb, server }
        : undefined;
    default:
      return undefined;
  }
}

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
