// SQL connections in the simulator, and the swarm scenario that checks online index builds.

import { expect, test } from 'vitest';
import { TICKS_PER_MS } from '../../../../engine/env/program.ts';
import { FIRST_CLIENT } from '../../../../engine/sim/cluster-world.ts';
import { runDatabase } from '../../../../engine/sim/database/database-swarm.ts';
import type { SqlCall } from '../../../../engine/sim/workload/programs.ts';
import { type SqlResultEvent, sqlWorld } from '../../../../engine/sql/sim/client.ts';
import { sqlRun } from '../../../../engine/sql/sim/swarm.ts';
import { SHORTCUTS } from '../../../../engine/sql/sim/transaction.ts';
import type { WorldEvent } from '../../../../engine/trace/events.ts';

class Simulation {
  readonly events: WorldEvent[] = [];
  readonly world = sqlWorld({ seed: 1, trace: (event) => void this.events.push(event) });

  constructor() {
    const rows = Array.from({ length: 100 }, (_, id) => `(${id}, 0)`);
    this.send(`CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER); INSERT INTO t VALUES ${rows}`);
    this.wait(2_000);
  }

  send(text: string, options: Partial<SqlCall> = {}): void {
    this.world.act({
      do: 'command',
      node: FIRST_CLIENT,
      command: { run: 'sql', text, ...options },
    });
  }

  /** Advances time, and returns the results since the previous call. */
  wait(ms = 200): SqlResultEvent[] {
    this.world.run(ms * TICKS_PER_MS);
    return this.events.splice(0).filter((event) => event.type === 'sql.result') as SqlResultEvent[];
  }

  run(text: string, options?: Partial<SqlCall>): SqlResultEvent | undefined {
    this.send(text, options);
    return this.wait().at(-1);
  }
}

test('a statement traces its requests, and reads many keys in one round trip', () => {
  const simulation = new Simulation();
  simulation.send('SELECT id FROM t WHERE id IN (1, 2, 500, ?)', { parameters: [3] });
  simulation.world.run(200 * TICKS_PER_MS);
  expect(simulation.events.filter(({ type }) => /^(sql|transaction)\./.test(type))).toMatchObject([
    { type: 'sql.begin' },
    { type: 'transaction.begin', call: 'sql' },
    { type: 'sql.request', request: { kind: 'get', source: { kind: 'schema' } } },
    { type: 'transaction.version' },
    { type: 'sql.response' },
    { type: 'sql.request', request: { kind: 'get', keys: { length: 4 } } },
    { type: 'sql.response', found: { length: 3 } },
    { type: 'transaction.end', outcome: 'committed' },
    { type: 'sql.result', columns: ['id'], rows: [[1n], [2n], [3n]], error: undefined },
  ]);
});

test('a typed transaction spans calls, and reports a conflict at COMMIT', () => {
  const simulation = new Simulation();
  const update = 'UPDATE t SET n = n + 1 WHERE id = 1';
  expect(simulation.run(`BEGIN; ${update}`)).toMatchObject({ changes: 1, inTransaction: true });
  expect(simulation.run('SELECT nothing')?.inTransaction).toBe(true);
  simulation.run(update, { connection: 'other' });
  expect(simulation.run('COMMIT')).toMatchObject({
    error: { code: 'FERRIS_CONFLICT', key: expect.any(Uint8Array) },
    inTransaction: false,
  });
  simulation.run(`BEGIN; ${update}; ROLLBACK`);
  simulation.run(`BEGIN; ${update}`);
  for (let second = 0; second < 12; second++) {
    simulation.send('UPDATE t SET n = 0 WHERE id = 2', { connection: 'other' });
    simulation.wait(1_000);
  }
  expect(simulation.run('COMMIT')?.error?.code).toBe('FERRIS_TOO_OLD');
  expect(simulation.run('SELECT sum(n) FROM t')?.rows).toEqual([[1n]]);
});

test('other statements are retried after a conflict', () => {
  const simulation = new Simulation();
  for (const connection of 'aabbcc')
    simulation.send('UPDATE t SET n = n + 1 WHERE id = 1', { connection });
  expect(simulation.wait(2_000).map(({ changes }) => changes)).toEqual([1, 1, 1, 1, 1, 1]);
  expect(simulation.run('SELECT sum(n) FROM t')?.rows).toEqual([[6n]]);
});

test('invalid calls end with an error, and the client keeps running', () => {
  const simulation = new Simulation();
  expect(simulation.run('SELECT 1;\nSELEC 2')?.error).toMatchObject({ position: { line: 2 } });
  expect(simulation.run('SELECT ?')?.error?.code).toBe('FERRIS_INVALID_ARGUMENT');
  expect(simulation.run(7 as never)?.error?.code).toBe('FERRIS_INVALID_ARGUMENT');
  expect(simulation.run('COMMIT')?.error?.code).toBe('FERRIS_SQL_INVALID');
  expect(simulation.run('SELECT 1')?.rows).toEqual([[1n]]);
});

test.each(SHORTCUTS)('the swarm detects the shortcut "%s"', { tags: 'extended' }, (shortcut) => {
  for (let seed = 1; seed <= 50; seed++) {
    const { plan, harness } = sqlRun(seed, shortcut);
    const { verdict } = runDatabase(plan, {}, harness);
    if (verdict.kind === 'ok') continue;
    expect(verdict.message).toMatch(/index by_/);
    return;
  }
  expect.unreachable('no seed detected the shortcut');
});

test('a connection has savepoints, deferred foreign keys and a virtual clock', () => {
  const simulation = new Simulation();
  simulation.run('CREATE TABLE c (t INTEGER REFERENCES t DEFERRABLE INITIALLY DEFERRED)');
  expect(simulation.run('BEGIN; SAVEPOINT s; INSERT INTO c VALUES (500)')?.changes).toBe(1);
  expect(simulation.run('COMMIT')).toMatchObject({
    error: { code: 'FERRIS_SQL_CONSTRAINT' },
    inTransaction: true,
  });
  const result = simulation.run('ROLLBACK TO s; COMMIT; SELECT count(*), unixepoch() FROM c');
  expect(result?.rows).toEqual([[0n, 2n]]);
});
