// The table of the SQL benchmarks. Every row is a function of its ID, so results can be verified.

export const CREATE_USERS =
  'CREATE TABLE users (id INTEGER PRIMARY KEY, email TEXT NOT NULL, city INTEGER NOT NULL, score INTEGER NOT NULL)';

export const CITIES = 100;
/** Each score belongs to one of every `SCORES` consecutive rows. */
export const SCORES = 1_000;

/** The rows of one INSERT while a table is loaded. Row counts are multiples of it. */
export const LOAD_ROWS = 1_000;

/** Multiplying by an odd number permutes the 32-bit integers, so emails are unique and unordered. */
export const emailOf = (id: number): string => `user${Math.imul(id, 0x9e3779b1) >>> 0}@example.com`;

export function userOf(id: number): [id: number, email: string, city: number, score: number] {
  return [id, emailOf(id), id % CITIES, (id * 7) % SCORES];
}

/** Returns the ID that lookup number `i` reads from a table of `rows` rows. */
export const scatteredId = (i: number, rows: number): number => (i * 7_919) % rows;

/** An INSERT of `LOAD_ROWS` rows. */
export const INSERT_BATCH = `INSERT INTO users VALUES ${Array(LOAD_ROWS).fill('(?, ?, ?, ?)').join(', ')}`;

/** Returns the parameters of `INSERT_BATCH` for the rows from `firstId` on. */
export function batchOf(firstId: number): (number | string)[] {
  return Array.from({ length: LOAD_ROWS }, (_, i) => userOf(firstId + i)).flat();
}

/** Stops the benchmark if an engine has returned a wrong result. */
export function verify(actual: unknown, expected: unknown): void {
  if (actual !== expected) throw new Error(`expected ${expected}, but the result is ${actual}`);
}
