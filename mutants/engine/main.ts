// npm run sim:mutants -- [--seeds N] [--threads T] [--scaled] [NAME ...]
//
// Runs the swarm on each mutant in mutants/engine, and reports how and after how many seeds it was
// caught. Exits with code 1 if a mutant survives. `--scaled` runs the mutants of the database with
// commit proxies and log servers.

import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { MUTANTS } from './mutants.ts';
import { hunt, scaledMutants } from './run.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    scaled: { type: 'boolean', default: false },
    seeds: { type: 'string', default: '10000' },
    threads: { type: 'string', default: `${availableParallelism()}` },
  },
});
const chosen = (values.scaled ? scaledMutants(MUTANTS) : MUTANTS).filter(
  ({ name }) => positionals.length === 0 || positionals.some((part) => name.includes(part)),
);
let away = 0;
for (const mutant of chosen) {
  const { how, seeds } = await hunt(mutant, Number(values.seeds), Number(values.threads));
  if (how === undefined) away++;
  console.log(
    `${how === undefined ? 'NOT CAUGHT' : 'caught    '} ${mutant.name.padEnd(58)} ${String(seeds).padStart(5)} seeds of ${mutant.scenario}${how === undefined ? '' : `: ${how}`}`,
  );
}
console.log(`${chosen.length - away} of ${chosen.length} mutants caught`);
process.exitCode = away > 0 ? 1 : 0;
