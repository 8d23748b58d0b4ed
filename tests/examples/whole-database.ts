// The checks for examples/whole-database, shared by the Node and browser tests.

import { expect } from 'vitest';
import type { Start } from '../../examples/three-workers/cluster.ts';
import { move, openAccounts, sum } from '../../examples/whole-database/bank.ts';
import { type Servers, startServers } from '../../examples/whole-database/servers.ts';

/** Money moves while servers die, and all of it is there when they start again from their files. */
export async function checkWholeDatabase(
  start: Start,
  place: (id: number) => string,
): Promise<void> {
  await during(start, place, async ({ db, kill }) => {
    await openAccounts(db);
    const transfers = Array.from({ length: 60 }, (_, i) => move(db, i % 10, (i * 7) % 10, 5));
    await kill(1);
    await kill(11);
    expect(await Promise.all(transfers)).not.toContain(false);
    expect(await sum(db)).toBe(1000);
    await db.put('note', 'written without them');
    await db.close();
    await expect(db.get('note')).rejects.toMatchObject({ code: 'FERRIS_CLOSED' });
  });
  await during(start, place, async ({ db }) => {
    expect(await db.get('note')).toBe('written without them');
    expect(await sum(db)).toBe(1000);
  });
}

/** Starts all servers, and ends them whatever happens. */
export async function during(
  start: Start,
  place: (id: number) => string,
  use: (servers: Servers) => Promise<void>,
): Promise<void> {
  const servers = await startServers(start, place);
  try {
    await use(servers);
  } finally {
    await servers.close();
  }
}
