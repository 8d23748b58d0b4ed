// Prints the share of good plans on generated queries (best-plan.ts), and the worst plans.
//
//     node bench/sql/plan-report.ts [--seeds 20] [--first 1] [--worst 5] [--hard]

import { parseArgs } from 'node:util';
import {
  goodPercent,
  type Measurement,
  MODES,
  type Mode,
  RATIO_MAX,
  ratioOf,
  Sample,
} from '../../tests/engine/sql/query/best-plan.ts';

const { values: options } = parseArgs({
  options: {
    seeds: { type: 'string', default: '20' },
    first: { type: 'string', default: '1' },
    hard: { type: 'boolean', default: false },
    worst: { type: 'string', default: '5' },
  },
});

function printPlan(sample: Sample, mode: Mode, text: string, { parameters }: Measurement): void {
  const { connection } = sample.databases[mode];
  const { columns, rows } = connection.run(`EXPLAIN ANALYZE ${text}`, parameters);
  const shown = columns.flatMap((name, at) => (/rows|keys/.test(name) ? [at] : []));
  for (const row of rows)
    console.log(`    ${row[0]}  [${shown.map((at) => `${columns[at]} ${row[at]}`).join(', ')}]`);
}

function printCase(measurement: Measurement, mode: Mode): void {
  const { seed, number, text, parameters, chosen, best } = measurement;
  const sample = new Sample(seed, options.hard);
  console.log(
    `\n${mode}, seed ${seed}, query ${number}: ${chosen[mode].keys} keys, best ${best.keys}`,
  );
  console.log(`  ${text}${parameters.length > 0 ? `  [${parameters.join(', ')}]` : ''}`);
  printPlan(sample, mode, text, measurement);
  console.log('  best:');
  printPlan(sample, best.mode, best.text, measurement);
}

const seeds = Array.from({ length: Number(options.seeds) }, (_, at) => Number(options.first) + at);
const all = seeds.flatMap((seed) => new Sample(seed, options.hard).measure());
for (const mode of MODES) {
  const bad = all.filter((each) => ratioOf(each, mode) > RATIO_MAX);
  bad.sort((a, b) => ratioOf(b, mode) - ratioOf(a, mode));
  for (const each of bad.slice(0, Number(options.worst))) printCase(each, mode);
}
console.log(`\nOf ${all.length} plans, the share within ${RATIO_MAX} times the keys of the best:`);
for (const mode of MODES) {
  const [plan, total] = [false, true].map((flag) => goodPercent(all, mode, flag).toFixed(1));
  console.log(`  ${mode.padEnd(10)}  ${plan}% (${total}% with the planner's own reads)`);
}
