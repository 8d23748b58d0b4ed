// Calls without a deadline wait out an outage, but fail if another cluster takes the addresses.

import { expect, onTestFinished, test, vi } from 'vitest';
import { serve } from '../../../engine/drivers/tcp/serve.ts';
import { sqlDatabase } from '../../../engine/sql/index.ts';
import { connect, type FerrisError, writeArchive } from '../../../package/node.ts';
import { startCluster } from '../../cli/servers.ts';
import { freePorts } from '../conformance/drivers/free-ports.ts';
import { Workspace } from './workspace.ts';

const POLL = { timeout: 60_000 };

/** Starts a cluster and every kind of long-lived call. `ended` receives their error codes. */
async function followed(ports: number[]) {
  const cluster = await startCluster(ports.length, ports);
  await cluster.db.retainChanges();
  await sqlDatabase(cluster.db).exec('CREATE TABLE t (a)');
  const db = await connect(ports.join(), { timeoutMs: 2000 });
  const sql = sqlDatabase(db);
  const active = new Set<string>();
  const ended: Record<string, string> = {};
  const onRetry = vi.fn();
  const mark = (name: string) => () => void active.add(name);
  const end = (name: string) => (error: unknown) => {
    const { code, retryable } = error as FerrisError;
    if (!retryable) ended[name] = code;
  };
  const consume = async (name: string, stream: AsyncIterable<unknown>): Promise<void> => {
    for await (const _ of stream) active.add(name);
  };
  const archive = new Workspace().path('archive');
  const calls = Promise.all([
    db.watch('unchanged', { seen: undefined }).catch(end('watch')),
    consume('keys', db.changes()).catch(end('keys')),
    consume('rows', sql.changes()).catch(end('rows')),
    writeArchive(db, archive, { onCaughtUp: mark('follower'), onRetry }).catch(end('follower')),
  ]);
  db.subscribe({}, mark('range'), { onError: end('range') });
  sql.subscribe('SELECT * FROM t', [], mark('query'), { onError: end('query') });
  onTestFinished(async () => void (await Promise.all([db.close(), calls])));
  await expect.poll(() => active.size, POLL).toBe(5);
  return { cluster, db, active, ended, onRetry };
}

test.each([3, 1])('three servers are replaced by %i', async (size) => {
  const ports = await freePorts(3);
  const { cluster, db, ended } = await followed(ports);
  await cluster.stop();
  await startCluster(size, ports.slice(0, size));
  await expect(db.get('a')).rejects.toMatchObject({ code: 'FERRIS_NO_QUORUM' });
  await expect
    .poll(() => ended, POLL)
    .toEqual({
      keys: 'FERRIS_POSITION_UNKNOWN',
      rows: 'FERRIS_POSITION_UNKNOWN',
      follower: 'FERRIS_POSITION_UNKNOWN',
      watch: 'FERRIS_NO_QUORUM',
      range: 'FERRIS_NO_QUORUM',
      query: 'FERRIS_NO_QUORUM',
    });
});

test('an outage is waited out, even if another cluster borrows one address', async () => {
  const ports = await freePorts(3);
  const { cluster, active, ended, onRetry } = await followed(ports);
  const retried = () => expect.poll(() => onRetry, POLL).toHaveBeenCalled();
  await Promise.all(cluster.servers.slice(0, 2).map((server) => server.stop()));
  const other = await startCluster(1, ports.slice(0, 1));
  await retried();
  await other.stop();
  onRetry.mockClear();
  await retried();
  await cluster.servers[2]?.stop();
  onRetry.mockClear();
  await retried();

  active.clear();
  await Promise.all(
    cluster.servers.map(async ({ directory }, i) => {
      const server = await serve({ directory, listen: `${ports[i]}`, cluster: ports.map(String) });
      onTestFinished(() => server.stop());
    }),
  );
  await sqlDatabase(cluster.db).exec('INSERT INTO t VALUES (1)');
  await expect.poll(() => active.size, POLL).toBe(5);
  expect(ended).toEqual({});
});
