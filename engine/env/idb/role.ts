// Records whether an IndexedDB database belongs to `idbFiles(name)` or is the fallback of
// `opfsFiles(name)`. Both use the same IndexedDB name. The role is stored as the name of file 0,
// which every release ignores (records.ts).

import { type Database, peek } from './connection.ts';

/** 'unknown' is the role of a database that only version 0.1.0 has opened. */
export type IdbRole = 'own' | 'fallback' | 'unknown';

export interface IdbSummary {
  readonly role: IdbRole;
  /** A store creates its first file with its first write. */
  readonly hasFiles: boolean;
}

/** Describes a database without locking it. Returns undefined if there is none. */
export function describeIdb(name: string): Promise<IdbSummary | undefined> {
  return peek(name, async (database) => ({
    role: await roleOf(database),
    hasFiles: (await database.count('names', IDBKeyRange.lowerBound(1))) > 0,
  }));
}

/** Sets the role of an existing database. On failure, such as a full quota, the role is unchanged. */
export async function setIdbRole(name: string, role: IdbRole): Promise<void> {
  await peek(name, async (database) => {
    if ((await roleOf(database)) !== role) await database.put('names', { id: 0, name: role });
  });
}

async function roleOf(database: Database): Promise<IdbRole> {
  const role = (await database.get('names', 0))?.name;
  return role === 'own' || role === 'fallback' ? role : 'unknown';
}
