// node scripts/package.mjs      Builds lib/, the contents of the installed package.
//
// Node does not run TypeScript under node_modules, so each file is compiled to JavaScript with type
// declarations. lib/browser/ has the same code as a bundle, for pages without a bundler, and
// lib/require/ has a CommonJS bundle, for module loaders that cannot `require` an ES module.
//
// npm runs this script as `prepare`, before packing and when installing from git. It must therefore
// work with only the devDependencies of package.json, on every supported Node.

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { target } from './build/target.mjs';
import { hasDependencies } from './install/inventory.mjs';
import { ensureBuildPackages } from './install/packages.mjs';
import { deferTools } from './toolchain.mjs';

await ensureBuildPackages(); // `npm pack` does not install dependencies
const { build } = await import('rolldown');

const root = fileURLToPath(new URL('..', import.meta.url));
const lib = join(root, 'lib');
const manifest = readFileSync(join(root, 'package.json'), 'utf8');

/**
 * Modules with side effects. Bundlers may drop any other module that is unused. Vite reads this list
 * from the package's root and webpack from the nearest package.json, so lib/ gets a copy.
 */
const PROGRAMS = JSON.parse(manifest)
  .sideEffects.filter((path) => path.startsWith('./lib/'))
  .map((path) => path.replace('./lib/', './'));

const MINIFY = { mangle: { keepNames: { class: true, function: false } } };

function compile() {
  // Resolved by path, because the site's TypeScript also provides a `tsc`.
  const tsc = fileURLToPath(
    new URL('bin/tsc', import.meta.resolve('@typescript/native/package.json')),
  );
  const options = { cwd: root, stdio: 'inherit' };
  const { status } = spawnSync(process.execPath, [tsc, '-p', 'tsconfig.package.json'], options);
  if (status !== 0) process.exit(status ?? 1);
}

/** The compiler rewrites the `.ts` extension in imports, but not in a worker's URL. */
function rewriteWorkerUrls() {
  for (const name of readdirSync(lib, { recursive: true })) {
    if (!name.endsWith('.js')) continue;
    const path = join(lib, name);
    const code = readFileSync(path, 'utf8');
    const rewritten = code.replace(
      /(new URL\('\.[^']*)\.ts', import\.meta\.url\)/g,
      "$1.js', import.meta.url)",
    );
    if (rewritten !== code) writeFileSync(path, rewritten);
  }
}

/**
 * Deletes the declarations that no entry point reaches, which are a third of the package's size.
 */
function dropUnseenTypes() {
  const seen = new Set();
  const see = (path) => {
    if (seen.has(path) || !existsSync(path)) return;
    seen.add(path);
    for (const [, name] of readFileSync(path, 'utf8').matchAll(/['"](\.{1,2}\/[^'"]+)\.ts['"]/g))
      see(join(dirname(path), `${name}.d.ts`));
  };
  for (const [entry] of manifest.matchAll(/lib\/[\w/]+\.d\.ts/g)) see(join(root, entry));
  for (const name of readdirSync(lib, { recursive: true }))
    if (name.endsWith('.d.ts') && !seen.has(join(lib, name))) rmSync(join(lib, name));
}

/** Bundles compiled modules into lib/browser/. `input` maps each file's name to its module. */
function bundle(input, codeSplitting) {
  return build({
    cwd: lib,
    input,
    platform: 'browser',
    tsconfig: false, // the project's configuration needs the site's packages
    transform: { target },
    preserveEntrySignatures: 'allow-extension',
    checks: { ineffectiveDynamicImport: false }, // `openLazy` finds its parts already loaded
    plugins: [
      {
        name: 'worker-url',
        transform: (code) => code.replaceAll("URL('../worker.js'", "URL('./ferrisdb-worker.js'"),
      },
    ],
    output: {
      dir: 'browser',
      codeSplitting,
      comments: false,
      minify: MINIFY,
    },
  });
}

/**
 * Writes the CommonJS version of an ORM adapter. An ORM can have separate classes and types for
 * `require`, so the adapter cannot forward to its ES module. It still shares the engine's modules.
 */
async function writeCommonJsAdapter(name) {
  const path = join(lib, 'engine/sql/adapters', name);
  await build({
    input: `${path}.js`,
    platform: 'node',
    tsconfig: false,
    external: (specifier, importer, isResolved) =>
      importer !== undefined && !isResolved && !specifier.startsWith('./'),
    makeAbsoluteExternalsRelative: false,
    output: { file: `${path}.cjs`, format: 'cjs' },
  });
  const types = readFileSync(`${path}.d.ts`, 'utf8').replace(
    /^(import type .* from '\..*');$/gm,
    "$1 with { 'resolution-mode': 'import' };",
  );
  writeFileSync(`${path}.d.cts`, types);
}

/** Writes the files that `require` resolves to, and the bundle that they fall back to. */
async function writeRequireEntries() {
  const entries = Object.values(JSON.parse(manifest).exports)
    .filter((entry) => entry.default?.require)
    .map(({ node, default: browser }) => [basename(node.require.default, '.cjs'), node, browser]);
  await build({
    cwd: root,
    input: Object.fromEntries(entries.map(([name, node]) => [name, node.default.default])),
    platform: 'node',
    tsconfig: false,
    external: (specifier) => !specifier.startsWith('.') && !isAbsolute(specifier),
    checks: { ineffectiveDynamicImport: false },
    transform: {
      target,
      // The globals that Jest's jsdom environment lacks.
      inject: {
        ReadableStream: ['node:stream/web', 'ReadableStream'],
        setImmediate: ['node:timers', 'setImmediate'],
        TextDecoder: ['node:util', 'TextDecoder'],
        TextEncoder: [join(lib, 'package/text-encoder.js'), 'default'],
      },
    },
    output: {
      dir: 'lib/require/fallback',
      format: 'cjs',
      entryFileNames: '[name].cjs',
      chunkFileNames: '[name]-[hash].cjs',
      comments: false,
      minify: MINIFY,
    },
  });
  for (const [name, node, browser] of entries) {
    writeRequireEntry(node.require.default, node.require.types.replace('.d.cts', '.cjs'), name);
    writeRequireEntry(browser.require, browser.default, name);
  }
}

function writeRequireEntry(path, preferred, name) {
  const code = `try {
  module.exports = require('${preferred.replace('./lib/', '../')}');
} catch (error) {
  if (error.code !== 'ERR_REQUIRE_ESM' && error.name !== 'SyntaxError') throw error;
  // This loader cannot require an ES module. The indirect call hides the fallback from bundlers.
  module.exports = Reflect.get(module, 'require').call(module, './fallback/${name}.cjs');
}
`;
  writeFileSync(join(root, path), code);
}

/** The bundle is copied without the package, so it has the licenses of the code in it. */
function writeLicenses() {
  const texts = ['ferrisdb', 'fflate', 'idb'].map((name) => {
    const license = new URL('LICENSE', import.meta.resolve(`${name}/package.json`));
    return `${name}\n\n${readFileSync(license, 'utf8')}`;
  });
  writeFileSync(join(lib, 'browser/LICENSES.txt'), texts.join('\n\n'));
}

rmSync(lib, { recursive: true, force: true });
compile();
rewriteWorkerUrls();
dropUnseenTypes();
writeFileSync(
  join(lib, 'package.json'),
  `${JSON.stringify({ type: 'module', sideEffects: PROGRAMS })}\n`,
);
for (const name of ['drizzle', 'kysely']) await writeCommonJsAdapter(name);
await writeRequireEntries();
// The shared code goes in ferrisdb.js, from which ferrisdb-sql.js imports it.
await bundle(
  { ferrisdb: './package/browser.js', 'ferrisdb-sql': './engine/sql/index.js' },
  { groups: [{ name: 'ferrisdb', test: (path) => !/engine[\\/]sql[\\/]/.test(path) }] },
);
await bundle({ 'ferrisdb-worker': './engine/api/worker.js' });
writeLicenses();

const isInstalling = ['ci', 'install'].includes(process.env.npm_command);
if (isInstalling && !hasDependencies('src/package.json')) deferTools();
