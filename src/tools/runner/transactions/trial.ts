// Runs the trials of a test case. Each trial gets an empty database, so no key that the reader's
// code wrote in one trial can affect the next.

import { type Database, memoryFiles, open } from '../../../kit/engine.ts';

export type Db = Database<'utf8'>;

/** Runs one trial on a new in-memory database. */
export async function withDatabase<T>(use: (db: Db) => Promise<T>): Promise<T> {
  const db = await open({ files: memoryFiles(), encoding: 'utf8' });
  try {
    return await use(db);
  } finally {
    await db.close();
  }
}

/** Runs a trial for each input, and returns the first failure message. */
export async function firstFailure<T>(
  inputs: Iterable<T>,
  trial: (input: T) => Promise<string | undefined>,
): Promise<string | undefined> {
  for (const input of inputs) {
    const failure = await trial(input);
    if (failure !== undefined) return failure;
  }
  return undefined;
}

/** Returns every sequence of `length` items, with repetition. */
export function sequencesOf<T>(items: readonly T[], length: number): T[][] {
  if (length === 0) return [[]];
  return sequencesOf(items, length - 1).flatMap((start) => items.map((item) => [...start, item]));
}
