// Bundles of the programs that tests run in child processes and threads. From source, each child
// would spend over a second loading hundreds of modules and stripping their types.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { cachedBuild, ROOT, readInputs } from '../../scripts/build/cached-build.ts';

/**
 * The name of each entry point's bundle. All bundles are in one directory, so a module that another
 * one locates with `new URL('./NAME.ts', import.meta.url)` must keep its name.
 */
const ENTRY_POINTS = {
  'cli/main.ts': 'main',
  'cli/run.ts': 'run',
  'engine/conformance/index.ts': 'conformance',
  'engine/level.ts': 'level',
  'engine/node.ts': 'engine',
  'engine/sql/adapters/drizzle.ts': 'drizzle',
  'engine/sql/adapters/kysely.ts': 'kysely',
  'engine/sql/index.ts': 'sql',
  'engine/sql/transfer/load/index.ts': 'sql-load',
  'examples/three-workers/node.ts': 'three-workers',
  'examples/three-workers/node-worker.ts': 'node-worker',
  'package/node.ts': 'ferrisdb',
  'tests/engine/conformance/drivers/process.ts': 'process',
  'tests/engine/conformance/drivers/thread.ts': 'thread',
};
const SOURCES = [
  ...['LICENSE', 'package.json', 'cli', 'engine', 'package'],
  ...['examples/three-workers', 'tests/engine/conformance/drivers'],
];

type EntryPoint = keyof typeof ENTRY_POINTS;

/** The build of each checkout. Vitest starts new workers for every run, also in watch mode. */
const builds = new Map<string, string>();

/**
 * Returns the path of an entry point's bundle, and builds it if necessary.
 * @param checkout the source tree, such as that of a release
 */
export function compiled(entryPoint: EntryPoint, checkout = ROOT): string {
  const directory = builds.get(checkout) ?? compile(checkout);
  builds.set(checkout, directory);
  return join(directory, 'bundles', `${ENTRY_POINTS[entryPoint]}.js`);
}

/** Like `compiled`, but returns a URL that a program can import. */
export function compiledUrl(entryPoint: EntryPoint): string {
  return pathToFileURL(compiled(entryPoint)).href;
}

function compile(checkout: string): string {
  const inputs = [
    ...readInputs(checkout, SOURCES),
    ...readInputs(ROOT, ['tests/support/bundle.mjs', 'tests/support/compiled.ts']),
  ];
  return cachedBuild('compiled', inputs, (cwd, output) => {
    const args = ['tests/support/bundle.mjs', output, JSON.stringify(ENTRY_POINTS)];
    execFileSync(process.execPath, args, { cwd, stdio: 'pipe' });
  });
}
