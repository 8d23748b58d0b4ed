// node src/build/prebuild.mjs PART...
//
// Builds the parts of the site that do not depend on its pages. Each is cached by the content of its
// inputs, so it is built again only when they change.
//
//   library    public/ferrisdb.js, with its worker
//   types      the library's type declarations, in public/
//   reference  the API reference, in content/docs/reference/
//   workers    the figures' workers, which src/build/workers.mjs reads from the cache
//   code       the instrumented engine, which src/build/instrumented-engine.mjs reads likewise

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { cachedBuild, ROOT, readInputs } from './cached-build.ts';
import { INSTRUMENTED_LIST, instrumentedFiles } from './instrumented-files.mjs';

const COMMON_INPUTS = ['engine', 'mutants/engine', 'src/build', 'package.json', 'tsconfig.json'];

/**
 * @typedef {object} Part
 * @property {string[]} inputs
 * @property {() => [string, Uint8Array][]} [derived] further inputs, which are not files
 * @property {string[]} command the arguments of Node
 * @property {string} directory where the command writes
 * @type {Record<string, Part>}
 */
const PARTS = {
  library: {
    inputs: ['vite.lib.config.ts'],
    command: ['node_modules/vite/bin/vite.js', 'build', '-c', 'vite.lib.config.ts', '-l', 'warn'],
    directory: 'public',
  },
  types: {
    inputs: ['tsconfig.lib.json'],
    command: ['node_modules/@typescript/native/bin/tsc', '-p', 'tsconfig.lib.json', '--noCheck'],
    directory: 'public',
  },
  reference: {
    inputs: ['cli', 'package', 'tsconfig.package.json'],
    command: ['src/build/api-reference.mjs'],
    directory: 'content/docs/reference',
  },
  workers: {
    inputs: ['src/chapters', 'src/kit', 'src/labs', 'src/workshop'],
    command: ['src/build/build-workers.mjs'],
    directory: 'dist',
  },
  code: {
    inputs: ['src/chapters', 'src/kit', 'src/labs/challenges', 'content/recorded/vacuum'],
    derived: () => [[INSTRUMENTED_LIST, Buffer.from(JSON.stringify(instrumentedFiles(ROOT)))]],
    command: ['src/build/build-code.mjs'],
    directory: 'dist',
  },
};

/** Returns the paths and contents of a part's files. @param {keyof typeof PARTS} name */
export function prebuilt(name) {
  const { inputs, derived, command, directory } = PARTS[name];
  const sources = [...readInputs(ROOT, [...COMMON_INPUTS, ...inputs]), ...(derived?.() ?? [])];
  const cached = cachedBuild(name, sources, (cwd, output) => {
    mkdirSync(join(cwd, directory), { recursive: true });
    execFileSync(process.execPath, command, { cwd, stdio: 'inherit' });
    cpSync(join(cwd, directory), output, { recursive: true });
  });
  return readInputs(cached, ['.']);
}

/** Leaves an unchanged file alone, because writing it would make the development server reload. */
function install(path, contents) {
  if (existsSync(path) && readFileSync(path).equals(contents)) return;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, contents);
}

if (import.meta.main)
  for (const name of process.argv.slice(2))
    for (const [path, contents] of prebuilt(name))
      if (PARTS[name].directory !== 'dist')
        install(join(ROOT, PARTS[name].directory, path), contents);
