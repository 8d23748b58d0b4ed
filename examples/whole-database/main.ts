// node examples/whole-database/main.ts
//
// Runs the distributed database in seven threads. A coordinator and a storage server are killed
// during transfers, and the total balance stays the same.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startInNode } from '../three-workers/node.ts';
import { move, openAccounts, sum } from './bank.ts';
import { startServers } from './servers.ts';

const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-'));
const servers = await startServers(startInNode, (id) => join(directory, `server-${id}`));
await openAccounts(servers.db);
console.log('in all accounts:', await sum(servers.db));

const transfers = Array.from({ length: 200 }, (_, i) => move(servers.db, i % 10, (i * 7) % 10, 5));
await servers.kill(1);
await servers.kill(11);
await Promise.all(transfers);
console.log('after 200 transfers, and without servers 1 and 11:', await sum(servers.db));

await servers.close();
rmSync(directory, { recursive: true });
