// npm run bench -- [options]     bench/README.md explains the figures.
//
//   --only node,sim,...                parts to run              (node,browser,micro,bundle,sim)
//                                      `browser` is short for `page,worker`
//   --peers ferrisdb,idb,...           stores to run             (all)
//   --workloads fillseq,...            workloads to run          (all)
//   --rounds N                         rounds of each workload   (3, or 25 for the main results)
//   --records N                        records in each store     (20000 and 200000 in the browser,
//                                                                 100000 and 1000000 in Node)
//   --quick                            one round at the smaller sizes, a third of a second each
//   --cpu                              measure CPU time instead of wall time, in Node (for a busy
//                                      machine; not for published results)
//   --long                             only the long run: millions of overwrites
//   --overwrites N                     overwrites in the long run (5 million in Node, else 1 million)
//   --aging                            only the aging patterns (aging/main.ts)
//   --programs                         only the ordinary programs (programs/main.ts)
//   --cluster                          only the comparison with etcd (cluster/main.ts)
//   --sql                              only the SQL benchmarks (sql/main.ts)
//   --record                           save each part for the site as it finishes. Without --only,
//                                      runs everything, including the long run
//   --out FILE                         path of the JSON output   (bench/results/latest.json)
//
// The other stores are installed in this directory if they are missing.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArguments, usageError } from '../scripts/arguments.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));

if (!process.features.typescript) {
  console.error(
    `Node ${process.version} can't run TypeScript; use "npm run bench", which brings its own Node.`,
  );
  process.exit(1);
}

const args = process.argv.slice(2);
const suite = ['aging', 'programs', 'cluster', 'sql'].find((name) => args.includes(`--${name}`));

parseArguments({ strict: false }); // handles --help
if (suite === undefined) {
  const { parseOptions } = await import('./options.ts');
  try {
    parseOptions(args);
  } catch (error) {
    usageError(error.message);
  }
}

// Check every dependency, because package.json may have changed since the last install.
const { dependencies } = JSON.parse(readFileSync(`${here}package.json`, 'utf8'));
const isMissing = (name) => !existsSync(`${here}node_modules/${name}`);
const needs = { sql: ['sql.js', '@electric-sql/pglite'], programs: [], cluster: [] };
const needed = needs[suite] ?? Object.keys(dependencies);
if (needed.some(isMissing)) {
  console.log('Installing the stores to compare with (once) ...');
  const { status } = spawnSync('npm', ['install', '--no-save'], {
    cwd: here,
    stdio: 'inherit',
    shell: process.platform === 'win32',
  });
  if (status !== 0) process.exit(status ?? 1);
}

const { main } = await import(suite === undefined ? './main.ts' : `./${suite}/main.ts`);
process.exitCode = await main(args);
