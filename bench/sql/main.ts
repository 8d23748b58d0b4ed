// npm run bench:sql -- [--only compare|scale] [--record] [--tpch]
//
// 1. scale.ts measures FerrisDB's time and peak memory at 100,000 and 1,000,000 rows.
// 2. compare.ts times lookups, scans and inserts in FerrisDB, sql.js and PGlite.
//
// --record runs both and writes recorded.json. --tpch runs the queries of tpch/ instead.
// ../README.md describes the method.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArguments } from '../../scripts/arguments.mjs';
import { machineFacts, peerVersions } from '../facts.ts';
import { compare, METHOD, type Timings, WORKLOADS } from './compare.ts';
import type { EngineName } from './engines.ts';
import type { ScaleStep } from './scale.ts';
import { printTpch } from './tpch/run.ts';

const SIZES = [100_000, 1_000_000];

export async function main(args: string[]): Promise<number> {
  const { only, record, tpch } = parseArguments({
    args,
    options: {
      sql: { type: 'boolean' },
      only: { type: 'string' },
      record: { type: 'boolean' },
      tpch: { type: 'boolean' },
    },
  }).values;
  if (tpch && (record || only !== undefined)) {
    console.error('--tpch cannot be combined with --only or --record');
    return 2;
  }
  if (tpch) {
    printTpch();
    return 0;
  }
  if (only !== undefined && (record || !['compare', 'scale'].includes(only))) {
    console.error('--only takes compare or scale, and cannot be combined with --record');
    return 2;
  }
  // On Linux, a child's peak memory starts from its parent's size, so this precedes the comparison.
  const scale = only === 'compare' ? [] : SIZES.map(measureSize);
  const comparison = only === 'scale' ? [] : Object.entries(await compare()).map(summarize);
  if (comparison.length > 0) printComparison(comparison);
  if (record) {
    const { 'sql.js': sqlJs, '@electric-sql/pglite': pglite } = peerVersions();
    const results = {
      command: 'npm run bench:sql -- --record',
      ...machineFacts(),
      versions: { node: process.versions.node, 'sql.js': sqlJs, PGlite: pglite },
      method: METHOD,
      comparison,
      scale,
    };
    writeFileSync(join(import.meta.dirname, 'recorded.json'), formatJson(results));
  }
  return 0;
}

/** Puts each array of numbers on one line, as the project's formatter does. */
function formatJson(value: unknown): string {
  const json = JSON.stringify(value, undefined, 2);
  const joinLines = (array: string) => `[${(JSON.parse(array) as number[]).join(', ')}]`;
  return `${json.replace(/\[[\d\s.,]+\]/g, joinLines)}\n`;
}

/** A ratio is FerrisDB's time over another engine's: the median of the ratios of the rounds. */
function summarize([workload, rounds]: [string, Timings]) {
  const { text, targets } = WORKLOADS[workload] as (typeof WORKLOADS)[string];
  const engines = (Object.keys(rounds) as EngineName[]).map((engine) => {
    const ratios = rounds[engine].map((time, i) => (rounds.ferrisdb[i] as number) / time);
    return {
      engine,
      microseconds: median(rounds[engine]),
      ratio: Number(median(ratios).toPrecision(3)),
      target: targets[engine],
      rounds: rounds[engine],
    };
  });
  return { workload, text, engines };
}

function printComparison(comparison: readonly ReturnType<typeof summarize>[]): void {
  for (const { workload, engines } of comparison) {
    console.log(`\n${workload}`);
    for (const { engine, microseconds, ratio, target } of engines) {
      const time = `  ${engine.padEnd(20)}${String(microseconds).padStart(8)} µs`;
      const verdict = target && `; target ${target}x, ${ratio <= target ? 'met' : 'missed'}`;
      console.log(engine === 'ferrisdb' ? time : `${time}   FerrisDB: ${ratio}x${verdict ?? ''}`);
    }
  }
}

function measureSize(rows: number): { rows: number; steps: ScaleStep[] } {
  const script = join(import.meta.dirname, 'scale.ts');
  const output = execFileSync(process.execPath, [script, String(rows)], { encoding: 'utf8' });
  const steps: ScaleStep[] = JSON.parse(output);
  console.log(`\n${rows.toLocaleString('en-US')} rows in files`);
  for (const { step, ms, peakMiB } of steps)
    console.log(`  ${step.padEnd(34)}${String(ms).padStart(7)} ms   peak ${peakMiB} MiB`);
  return { rows, steps };
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] as number;
}
