// Archives with real processes: the manual's procedure after a failover, and kill -9 of everything.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { Random } from '../../../engine/base/random.ts';
import { sqlDatabase } from '../../../engine/sql/index.ts';
import {
  type ClusterDatabase,
  connect,
  type Database,
  memoryFiles,
  nodeFiles,
  open,
  restoreArchive,
} from '../../../package/node.ts';
import { manualBlock } from '../../cli/cluster/operator.ts';
import { Processes } from '../../cli/cluster/processes.ts';
import { startCluster } from '../../cli/servers.ts';
import { compiled } from '../../support/compiled.ts';
import { freePorts } from '../conformance/drivers/free-ports.ts';
import { Workspace } from './workspace.ts';

const POLL = { timeout: 90_000, interval: 50 };

/** A Node process in the workspace, with its output. */
class Child {
  output = '';
  readonly #child: ChildProcess;
  readonly #closed: Promise<unknown>;

  constructor(space: Workspace, words: readonly string[]) {
    this.#child = spawn(process.execPath, words, { cwd: space.root });
    this.#closed = once(this.#child, 'close');
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream?.on('data', (text) => {
        this.output += text;
      });
    onTestFinished(async () => void (await this.#end('SIGKILL')));
  }

  async printed(pattern: RegExp): Promise<void> {
    await expect.poll(() => this.output, POLL).toMatch(pattern);
  }

  /** Kills the process, which must still be running. */
  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    expect(await this.#end(signal), this.output).toEqual([null, signal]);
  }

  #end(signal: NodeJS.Signals): Promise<unknown> {
    this.#child.kill(signal);
    return this.#closed;
  }
}

const command = (space: Workspace, line: string): Child =>
  new Child(space, [compiled('cli/main.ts'), ...line.split(' ')]);

/** Each transaction increments `count` and writes `item/COUNT`, and prints the count afterward. */
function writer(space: Workspace, opening: string): Child {
  const program = `
    import { connect, nodeFiles, open, writeArchive } from "${pathToFileURL(compiled('package/node.ts'))}";
    ${opening}
    for (;;) console.log(await db.transact(async (tx) => {
      const count = Number((await tx.get('count')) ?? 0) + 1;
      tx.put('count', String(count));
      tx.put('item/' + count, 'x'.repeat(500));
      return count;
    }).catch((error) => error.code));`;
  return new Child(space, ['--input-type=module', '--eval', program]);
}

const lastCountOf = ({ output }: Child): number => Number(output.match(/^\d+$/gm)?.at(-1) ?? 0);

/** Restores the archive, checks that it holds whole transactions, and returns their number. */
async function restoredCount(space: Workspace, until?: Date): Promise<number> {
  const files = memoryFiles();
  await restoreArchive(space.path('archive'), files, { until });
  await using db = await open({ files, encoding: 'utf8' });
  const count = Number((await db.get('count')) ?? 0);
  expect(await db.scan({ prefix: 'item/' }).all()).toHaveLength(count);
  return count;
}

/** Adds 12 MB, so that a process can be killed during a backup or a restore. */
async function addBallast(db: Database<'utf8'>): Promise<void> {
  const random = new Random(1);
  for (let i = 0; i < 120; i++)
    await db.put(`ballast/${i}`, Buffer.from(random.bytes(50_000)).toString('hex'));
}

async function killDuringBackup(space: Workspace, follower: Child): Promise<void> {
  const base = space.path('archive/base.backup');
  await expect
    .poll(() => existsSync(base) && statSync(base).size > 0, { ...POLL, interval: 1 })
    .toBe(true);
  await follower.kill();
}

class Cluster {
  readonly ports: readonly number[];
  readonly servers: Processes;
  readonly db: ClusterDatabase<'utf8'>;

  static async start(space: Workspace): Promise<Cluster> {
    const ports = await freePorts(3);
    const servers = new Processes(space.root);
    onTestFinished(() => servers.close());
    await Promise.all(ports.map((port) => servers.start(port, ['--cluster', ports.join()])));
    const db = await connect(ports.join(), { encoding: 'utf8', timeoutMs: POLL.timeout });
    onTestFinished(() => db.close());
    await db.get('ready');
    return new Cluster(ports, servers, db);
  }

  constructor(ports: readonly number[], servers: Processes, db: ClusterDatabase<'utf8'>) {
    this.ports = ports;
    this.servers = servers;
    this.db = db;
  }

  restart(port: number): Promise<void> {
    return this.servers.start(port, ['--cluster', this.ports.join()]);
  }

  /** Returns the port of the former leader. */
  async killLeader(): Promise<number> {
    const { leader, addresses = {} } = await this.db.status();
    const port = Number(addresses[leader]?.split(':')[1]);
    expect(this.ports).toContain(port);
    await this.servers.kill(port);
    expect((await this.db.status()).leader).not.toBe(leader);
    return port;
  }
}

test.each(['DELETE FROM orders', 'DROP TABLE orders'])(
  'the manual undoes %s on a cluster that has had a failover',
  async (mistake) => {
    const space = new Workspace();
    const cluster = await Cluster.start(space);
    const replacements: Record<string, string> = {
      '4501,4502,4503': cluster.ports.join(),
      'DELETE FROM orders': mistake,
    };
    const linesOf = (title: string): string[] =>
      Object.entries(replacements)
        .reduce(
          (code, [from, to]) => code.replaceAll(from, to),
          manualBlock(title, 'point-in-time-recovery').code,
        )
        .trim()
        .split('\n')
        .map((line) => line.replace('npx ferrisdb ', ''));
    const follow = async (title: string): Promise<string> => {
      let output = '';
      for (const line of linesOf(title)) output += await space.ok(line);
      return output;
    };

    const sql = sqlDatabase(cluster.db);
    await sql.exec(`
      CREATE TABLE orders (id INTEGER PRIMARY KEY, code TEXT NOT NULL);
      CREATE UNIQUE INDEX orders_code ON orders (code);
      CREATE TABLE order_items (id INTEGER PRIMARY KEY, order_id INTEGER REFERENCES orders ON DELETE CASCADE);
      CREATE TABLE stock (id INTEGER PRIMARY KEY, count INTEGER);
      INSERT INTO stock VALUES (1, 0);
      WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1000)
        INSERT INTO orders (code) SELECT 'old ' || i FROM n`);
    const order = async (code: string): Promise<void> => {
      const { lastInsertId = null } = await sql.query('INSERT INTO orders (code) VALUES (?)', [
        code,
      ]);
      await sql`INSERT INTO order_items (order_id) VALUES (${lastInsertId})`;
    };
    const follower = command(space, linesOf('Keep an archive')[0] as string);
    await follower.printed(/up to date/);
    await follow('Retain more changes');
    for (let i = 0; i < 20; i++) await order(`before the failover ${i}`);
    await cluster.killLeader();
    for (let i = 0; i < 20; i++) await order(`after the failover ${i}`);
    const contents = async (): Promise<string[]> => {
      const join = 'SELECT * FROM orders LEFT JOIN order_items ON order_id = orders.id';
      return (await sql.query(join)).rows.map(String).sort();
    };
    const lost = await contents();

    replacements['2027-01-05T14:30:00Z'] = new Date().toISOString();
    await follow('The mistake');
    const isDropped = mistake.startsWith('DROP');
    for (let i = 0; i < 30; i++) await sql`UPDATE stock SET count = count + 1`;
    if (!isDropped) await order('after the mistake');
    const later = isDropped ? [] : await contents();

    const line =
      /Largest deletes.*\n.*\n\S+ +--until (\S+) .*orders: (DROP TABLE, )?1,040 rows deleted/;
    await expect.poll(() => follow('Find the commit'), POLL).toMatch(line);
    replacements.POSITION = line.exec(await follow('Find the commit'))?.[1] as string;
    expect(await follow('Restore the moment before it')).toContain('1040');
    await follow('Copy the rows back');

    expect(await contents()).toEqual([...lost, ...later].sort());
    expect(await sql`SELECT count FROM stock`).toEqual([{ count: 30 }]);
    expect(await sql`PRAGMA integrity_check`).toEqual([{ integrity_check: 'ok' }]);
    await expect(order('old 7')).rejects.toThrow('UNIQUE');
    await order('after the recovery');

    const fresh = await startCluster(1);
    replacements['--cluster 4511'] = fresh.flag;
    await follow('Restore into a new cluster');
    expect(await space.rows(fresh.flag, 'SELECT count(*) FROM orders')).toEqual([[1040]]);
    await follower.kill('SIGINT');
    expect(follower.output).toContain('shop-archive ends with the commit');
  },
);

test('an archive of a cluster survives kill -9 of the follower, the writer and the servers', async () => {
  const space = new Workspace();
  const cluster = await Cluster.start(space);
  const addresses = cluster.ports.join();
  const startFollower = () => command(space, `--cluster ${addresses} backup --follow archive`);
  const startWriter = () =>
    writer(space, `const db = await connect('${addresses}', { encoding: 'utf8' });`);
  await addBallast(cluster.db);
  let client = startWriter();
  await killDuringBackup(space, startFollower());
  let follower = startFollower();
  await follower.printed(/up to date/);

  const random = new Random(62);
  const moments: [time: Date, acknowledged: number][] = [];
  for (let round = 0; round < 4; round++) {
    await client.printed(/^\d+$/m);
    const leader = await cluster.killLeader();
    await sleep(random.below(500));
    await Promise.all([follower.kill(), client.kill()]);
    moments.push([new Date(), lastCountOf(client)]);
    [follower, client] = [startFollower(), startWriter()];
    await cluster.restart(leader);
    await restoredCount(space);
  }

  await follower.printed(/up to date/);
  await cluster.servers.close();
  await follower.printed(/retrying/);
  await follower.kill();
  follower = startFollower();
  await follower.printed(/retrying/);
  await Promise.all(cluster.ports.map((port) => cluster.restart(port)));
  await follower.printed(/up to date/);
  await client.kill();
  await cluster.db.put('end', '');
  await expect.poll(() => restoredCount(space), POLL).toBe(Number(await cluster.db.get('count')));
  for (const [time, acknowledged] of moments) {
    const count = await restoredCount(space, new Date(+time + 100)); // cluster time is approximate
    expect(count).toBeGreaterThanOrEqual(acknowledged);
  }
  await follower.kill('SIGTERM');
  await space.ok('copy restore archive');
  const scan = (target: string) => space.ok(`${target} scan --json`);
  expect((await scan('copy')) === (await scan(`--cluster ${addresses}`))).toBe(true);
});

test.each(['full', 'none'])(
  'an archive of a directory with sync %s survives kill -9 of its application',
  async (sync) => {
    const space = new Workspace();
    {
      await using db = await open({ files: nodeFiles(space.path('data')), encoding: 'utf8' });
      await addBallast(db);
    }
    const start = () =>
      writer(
        space,
        `const db = await open({ files: nodeFiles('data'), encoding: 'utf8', sync: '${sync}' });
         writeArchive(db, 'archive', { onCaughtUp: () => console.log('caught up') });`,
      );
    await killDuringBackup(space, start());
    const random = new Random(62);
    let acknowledged = 0;
    for (let round = 0; round < 6; round++) {
      const application = start();
      await application.printed(/caught up/);
      expect(await restoredCount(space)).toBeGreaterThanOrEqual(acknowledged);
      await sleep(random.below(300));
      await application.kill();
      if (sync === 'full') acknowledged = lastCountOf(application);
    }
    await space.ok('data backup --follow archive');
    expect(await restoredCount(space)).toBe(Number(await space.ok('data get count')));

    const restoring = command(space, 'copy restore archive');
    const hasTable = () =>
      existsSync(space.path('copy')) && space.list('copy').some((name) => name.endsWith('.sst'));
    await expect.poll(hasTable, { ...POLL, interval: 1 }).toBe(true);
    await restoring.kill();
    expect(await space.run('copy count')).toMatchObject({ status: 2 });
  },
);
