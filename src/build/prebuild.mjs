// node src/build/prebuild.mjs PART...
//
// Builds the parts of the site that do not depend on its pages. Each is cached by the content of its
// inputs, so it is built again only when they change.
//
//   library    public/ferrisdb.js, with its worker
//   types      the library's type declarations, in public/
//   reference  the API reference and the changelog, in content/docs/reference/
//   workers    the figures' workers, which src/build/workers.mjs reads from the cache
//   code       the instrumented engine, which src/build/instrumented-engine.mjs reads likewise

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { cachedBuild, ROOT, readInputs } from '../../scripts/build/cached-build.ts';
import { findFiles } from './find-files.mjs';

const COMMON_INPUTS = ['engine', 'scripts/build', 'src/build', 'package.json', 'tsconfig.json'];
const FIGURE_INPUTS = ['mutants/engine', 'src/{chapters,kit,systems,tools}'];

/**
 * @typedef {object} Part
 * @property {string[]} inputs
 * @property {string[]} command the arguments of Node; anything that it prints is a warning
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
    inputs: ['cli', 'package', 'tsconfig.package.json', 'CHANGELOG.md'],
    command: ['src/build/api-reference.mjs'],
    directory: 'content/docs/reference',
  },
  workers: {
    inputs: [...FIGURE_INPUTS, 'src/labs', 'src/workshop', 'src/site/search'],
    command: ['src/build/build-workers.mjs'],
    directory: 'dist',
  },
  code: {
    inputs: [
      ...FIGURE_INPUTS,
      'src/labs/challenges',
      'src/labs/transactions',
      'src/labs/world',
      'content/recorded/one-put',
      'content/recorded/vacuum',
      'content/recorded/sqlite',
    ],
    command: ['src/build/build-code.mjs'],
    directory: 'dist',
  },
};

/**
 * Returns the paths and contents of a part's files. It prints the warnings of the part's build, even
 * if the build was cached.
 * @param {string} name
 * @param {Part} [part]
 */
export function prebuilt(name, { inputs, command, directory } = PARTS[name]) {
  const sources = readInputs(ROOT, findFiles([...COMMON_INPUTS, ...inputs], ROOT));
  const cached = cachedBuild(name, sources, (cwd, output) => {
    mkdirSync(join(cwd, directory), { recursive: true });
    writeFileSync(join(output, 'warnings'), outputOf(command, cwd));
    cpSync(join(cwd, directory), join(output, 'files'), { recursive: true });
  });
  const warnings = readFileSync(join(cached, 'warnings'), 'utf8');
  if (warnings) console.warn(`[WARN] [${name}] ${warnings}`);
  return readInputs(join(cached, 'files'), ['.']);
}

/** Runs Node, and returns what it printed. @param {string[]} command @param {string} cwd */
function outputOf(command, cwd) {
  // The output is cached, so it must not depend on the terminal or on an attached debugger.
  const env = { ...process.env, NO_COLOR: '1', FORCE_COLOR: undefined, NODE_OPTIONS: undefined };
  const { error, status, stdout, stderr } = spawnSync(process.execPath, command, { cwd, env });
  // The compiler that type-checker.ts starts sometimes prints this line when it is stopped.
  const output = `${stdout}${stderr}`.replace(/^context canceled$/m, '').trim();
  if (status !== 0) throw error ?? new Error(`${command[0]} failed:\n${output}`);
  return output;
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
