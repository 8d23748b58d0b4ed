// Freezes a release's change logs, positions and archives; write.ts calls it.
//
//     changes-embedded.zip    a database that retains its changes (data/), and its archive/
//     changes-cluster.zip     the same for a server, whose snapshot also describes the change log
//     changes-*.json          a `FrozenChanges`
//
// Neither database was closed, and each has commits that its archive lacks.

import { hash } from 'node:crypto';
import { globSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Database } from '../../package/node.ts';
import { Processes } from '../cli/cluster/processes.ts';
import { freePorts } from '../engine/conformance/drivers/free-ports.ts';
import { importFrom } from './checkout.ts';
import { plainJson } from './plain-json.ts';
import { CENTURY_MS, writeEveryKind, zipDirectory } from './write-cluster.ts';

type Library = typeof import('../../package/node.ts') & typeof import('../../engine/sql/index.ts');

interface Commit {
  readonly position: string;
  readonly timeMs: number;
  readonly changes: unknown;
}

export interface FrozenChanges {
  /** The commits of a key stream and of a SQL stream. Each starts with the end of a copy. */
  readonly keys: readonly Commit[];
  readonly rows: readonly Commit[];
  /** Points in the archive, with the database's contents at each. The last is the archive's end. */
  readonly points: readonly { position: string; timeMs: number; contents: unknown }[];
}

/** Returns the stored form of a value, or a hash if that would be long. */
export function summaryOf(value: unknown): unknown {
  const json = JSON.stringify(plainJson(value));
  return json.length > 400 ? hash('sha256', json) : json;
}

/** Returns the stored form of a stream's first `limit` commits. */
export async function commitsOf(
  stream: AsyncIterable<Commit>,
  limit = Infinity,
): Promise<Commit[]> {
  const commits: Commit[] = [];
  for await (const commit of stream) {
    // Version 0.8.0 added this field to the merges of earlier versions.
    const changes = (commit.changes as { unsigned?: true }[]).map(
      ({ unsigned, ...change }) => change,
    );
    commits.push({ ...commit, changes: summaryOf(changes) });
    if (commits.length === limit) break;
  }
  return commits;
}

export async function writeChanges(
  checkout: string,
  scratch: string,
  target: string,
): Promise<void> {
  const library: Library = {
    ...(await importFrom(checkout, 'package/node.ts')),
    ...(await importFrom(checkout, 'engine/sql/index.ts')),
  };
  const save = (name: string, frozen: FrozenChanges, ports: number[]): void => {
    const json = JSON.stringify({ ports, ...frozen }, null, 1);
    writeFileSync(join(target, `${name}.json`), `${json}\n`);
    writeFileSync(join(target, `${name}.zip`), zipDirectory(join(scratch, name)));
  };

  const embedded = join(scratch, 'changes-embedded');
  await using db = await library.open({ files: library.nodeFiles(join(embedded, 'data')) });
  await db.retainChanges({ ageMsMax: CENTURY_MS });
  save('changes-embedded', await writeHistory(library, db, embedded), []);

  const cluster = join(scratch, 'changes-cluster');
  const [port] = (await freePorts(1)) as [number];
  const servers = new Processes(cluster, checkout);
  await servers.start(port, ['--cluster', `${port}`]);
  await using client = await library.connect(`${port}`);
  await client.retainChanges({ ageMsMax: CENTURY_MS });
  while (globSync('*/coordinator/*.snp', { cwd: cluster }).length === 0)
    await client.put('filler', 'x'.repeat(4000));
  await client.delete('filler');
  const frozen = await writeHistory(library, client, cluster).finally(() => servers.close());
  save('changes-cluster', frozen, [port]);
}

async function writeHistory(
  library: Library,
  db: Database,
  directory: string,
): Promise<FrozenChanges> {
  const sql = library.sqlDatabase(db);
  const points: FrozenChanges['points'][number][] = [];
  const archive = async (): Promise<void> => {
    const point = await library.writeArchive(db, join(directory, 'archive'), { follow: false });
    points.push({ ...point, contents: summaryOf(await db.scan().all()) });
    await sleep(200); // the next commit must have a later time
  };

  await sql.exec(`CREATE TABLE users (id INTEGER PRIMARY KEY, name TEXT, photo BLOB);
    CREATE TABLE notes (text TEXT); INSERT INTO users VALUES (1, 'Zoë', x'00ff')`);
  const keys = (await commitsOf(db.changes({ follow: false }))).slice(-1);
  const rows = (await commitsOf(sql.changes({ follow: false }))).slice(-1);
  await archive();

  await writeEveryKind(db, 'archived');
  await sql.exec("INSERT INTO users VALUES (2, 'Ann', NULL); INSERT INTO notes VALUES ('a note')");
  await archive();

  // An embedded database logs this import in parts, and flushes the commits before it.
  await using source = await library.open({ files: library.memoryFiles() });
  for (let i = 0; i < 4; i++) await source.put(`imported/${i}`, 'x'.repeat(100_000));
  await db.import(source.export());
  await sql.exec(`ALTER TABLE users DROP photo; ALTER TABLE users RENAME name TO login;
    ALTER TABLE users ADD score REAL DEFAULT 1.5; DELETE FROM users WHERE id = 1`);
  await archive();

  await db.add('counter', 1);
  await sql.exec('UPDATE users SET score = 2; DROP TABLE notes');
  keys.push(...(await commitsOf(db.changes({ after: keys[0]!.position, follow: false }))));
  rows.push(...(await commitsOf(sql.changes({ after: rows[0]!.position, follow: false }))));
  return { keys, rows, points };
}
