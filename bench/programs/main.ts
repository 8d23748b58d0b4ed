// npm run bench -- --programs [--cluster] [--steps N] [--rounds N]
//
// Runs each program and its reference for N and for 10 N steps, and prints the time per step. The
// SQL programs also run on SQLite. bench/README.md has the method and the results.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync, type StatementSync } from 'node:sqlite';
import { sqlDatabase } from '../../engine/sql/index.ts';
import { connect, memoryFiles, open } from '../../package/node.ts';
import { parseArguments, positiveInteger } from '../../scripts/arguments.mjs';
import { startFerrisdb, waitForLeader } from '../cluster/peers.ts';
import {
  KEY_VALUE_PROGRAMS,
  type Program,
  type Query,
  SQL_PROGRAMS,
  type Store,
  type Target,
  type Variant,
} from './programs.ts';

/** Returns the time per step in microseconds. */
type Timer = (steps: number) => Promise<number>;

async function stepMicros(work: () => Promise<unknown>, steps: number): Promise<number> {
  const startMs = performance.now();
  await work();
  return ((performance.now() - startMs) * 1000) / steps;
}

function targetOf(db: Store): Target {
  const connection = sqlDatabase(db).connect();
  const query: Query = async (text, ...values) =>
    (await connection.query(text, values)).rows[0]?.[0];
  return { db, query };
}

async function onEmbedded(variant: Variant<keyof Target>, steps: number): Promise<number> {
  await using db = await open({ files: memoryFiles(), encoding: 'utf8' });
  return await stepMicros(await variant(targetOf(db), steps), steps);
}

async function onCluster(variant: Variant<keyof Target>, steps: number): Promise<number> {
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-bench-'));
  const cluster = await startFerrisdb(directory);
  try {
    await waitForLeader(cluster);
    await using db = await connect(cluster.addresses, { encoding: 'utf8' });
    return await stepMicros(await variant(targetOf(db), steps), steps);
  } finally {
    await cluster.servers.close();
    rmSync(directory, { recursive: true, force: true });
  }
}

async function onSqlite(variant: Variant<'query'>, steps: number): Promise<number> {
  using sqlite = new DatabaseSync(':memory:');
  const statements = new Map<string, StatementSync>();
  const prepare = (text: string) => sqlite.prepare(text, { returnArrays: true });
  const query: Query = async (text, ...values) =>
    statements.getOrInsertComputed(text, prepare).get(...values)?.[0];
  return await stepMicros(await variant({ query }, steps), steps);
}

/** Alternates between the timers, and returns the median of each. */
async function mediansOf(
  timers: readonly Timer[],
  steps: number,
  rounds: number,
): Promise<number[]> {
  const samples = timers.map((): number[] => []);
  for (let round = 0; round < rounds; round++)
    for (const [i, time] of timers.entries()) samples[i]?.push(await time(steps));
  return samples.map((times) => times.toSorted((a, b) => a - b)[rounds >> 1] as number);
}

export async function main(args: readonly string[]): Promise<void> {
  const [flag, text] = [{ type: 'boolean' }, { type: 'string' }] as const;
  const options = { programs: flag, cluster: flag, steps: text, rounds: text };
  const { values } = parseArguments({ args, options });
  // A cluster's transaction has to make all of its round trips within five seconds.
  const steps = positiveInteger('steps', values.steps ?? (values.cluster ? '100' : '1000'));
  const rounds = positiveInteger('rounds', values.rounds ?? '3');
  const on = values.cluster ? onCluster : onEmbedded;

  async function print(program: Program<keyof Target>, peers: readonly Timer[]): Promise<void> {
    const variants = [program.run, program.reference];
    const timers = [...variants.map((variant) => on.bind(null, variant)), ...peers];
    await mediansOf(timers, steps, 1); // warms up
    const few = await mediansOf(timers, steps, rounds);
    const many = await mediansOf(timers, 10 * steps, rounds);
    const [own, reference, sqlite] = few.map((micros, i) =>
      [micros, many[i] as number].map((one) => Math.round(one).toLocaleString('en')).join(', '),
    );
    console.log(
      `| ${program.name} | ${own} | ${reference} (${program.referenceName}) | ${sqlite ?? ''} |`,
    );
  }

  console.log(`Microseconds per step, at ${steps} and ${10 * steps} steps\n`);
  console.log('| program | FerrisDB | reference | SQLite |\n|---|---|---|---|');
  for (const program of KEY_VALUE_PROGRAMS) await print(program, []);
  for (const program of SQL_PROGRAMS)
    await print(program, values.cluster ? [] : [onSqlite.bind(null, program.run)]);
}
