// npm run sim:mutants -- [--seeds N] [--threads T] [--scaled] [NAME ...]
//
// Runs the swarm on each mutant in mutants/engine, and reports how and after how many seeds it was
// caught. Exits with code 1 if a mutant survives. `--scaled` runs the mutants of the database with
// commit proxies and log servers.

import { availableParallelism } from 'node:os';
import { parseArguments, positiveInteger, usageError } from '../../scripts/arguments.mjs';
import { MUTANTS } from './mutants.ts';
import { hunt, scaledMutants } from './run.ts';

const { values, positionals } = parseArguments({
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
if (chosen.length === 0) usageError(`No mutant matches "${positionals.join('" or "')}"`);
const seedsMax = positiveInteger('seeds', values.seeds);
const threads = positiveInteger('threads', values.threads);
let survivors = 0;
for (const mutant of chosen) {
  const { how, seeds } = await hunt(mutant, seedsMax, threads);
  if (how === undefined) survivors++;
  console.log(
    `${how === undefined ? 'NOT CAUGHT' : 'caught    '} ${mutant.name.padEnd(58)} ${String(seeds).padStart(5)} seeds of ${mutant.scenario}${how === undefined ? '' : `: ${how}`}`,
  );
}
console.log(`${chosen.length - survivors} of ${chosen.length} mutants caught`);
process.exitCode = survivors > 0 ? 1 : 0;
