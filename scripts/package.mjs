// node scripts/package.mjs      Builds lib/, the contents of the installed package.
//
// Node does not run TypeScript under node_modules, and takes long to load hundreds of modules, so the
// entry points are bundled, with shared chunks and type declarations. lib/browser/ has a minified
// bundle for pages without a bundler, and lib/require/ has a CommonJS bundle for module loaders that
// cannot `require` an ES module. docs/decisions/0017 gives the reasons.
//
// npm runs this script as `prepare`, before packing and when installing from git. It must therefore
// work with only the devDependencies of package.json.

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative } from 'node:path';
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

/** The files that package.json names, such as `package/node`, and the sources of their bundles. */
const ENTRIES = Object.fromEntries(
  [...manifest.matchAll(/"\.\/lib\/([\w/-]+)\.js"/g)].map(([, name]) => [name, `./${name}.ts`]),
);

/** Modules with side effects. Bundlers may drop any other module that is unused. */
const PROGRAMS = ['./cli/main.js', './engine/api/worker.js'];

const MINIFY = { mangle: { keepNames: { class: true, function: false } } };

const isPackage = (specifier) => !specifier.startsWith('.') && !isAbsolute(specifier);

/** The options of every build. */
const COMMON = {
  cwd: root,
  tsconfig: false, // the project's configuration needs the site's packages
  transform: { target },
  treeshake: { moduleSideEffects: (path) => /(main|worker)\.ts$/.test(path) },
  checks: { ineffectiveDynamicImport: false }, // `openLazy` may find its parts already loaded
};

const RELATIVE_URL = /URL\('([^']+)\.ts', import\.meta/;

/** Returns a plugin that replaces the address in `new URL('ADDRESS.ts', import.meta.url)`. */
const rewriteUrls = (address) => ({
  name: 'urls',
  transform: (code) => code.replace(new RegExp(RELATIVE_URL, 'g'), `URL('${address}', import.meta`),
});

function writeTypes() {
  // Resolved by path, because the site's TypeScript also provides a `tsc`.
  const tsc = fileURLToPath(
    new URL('bin/tsc', import.meta.resolve('@typescript/native/package.json')),
  );
  const options = { cwd: root, stdio: 'inherit' };
  const { status } = spawnSync(process.execPath, [tsc, '-p', 'tsconfig.package.json'], options);
  if (status !== 0) process.exit(status ?? 1);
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

/**
 * Writes the entry points. A chunk holds the modules that the same entry points need, so each class
 * exists once, and an application's bundler can drop whole chunks.
 */
function writeModules() {
  return build({
    ...COMMON,
    // As an entry point, `openLazy` shares no chunk with the code that it loads on demand.
    input: { ...ENTRIES, 'engine/api/open-lazy': './engine/api/open-lazy.ts' },
    platform: 'neutral',
    external: isPackage,
    plugins: [rewriteUrls('$1.js')],
    output: {
      dir: 'lib',
      chunkFileNames: chunkPath,
      minifyInternalExports: false,
      comments: { jsdoc: false },
    },
  });
}

/** A chunk takes the place of its last module, or of the one that has a relative URL. */
function chunkPath({ moduleIds }) {
  const sources = moduleIds.filter((id) => isAbsolute(id));
  const hasUrl = (path) => RELATIVE_URL.test(readFileSync(path, 'utf8'));
  const path = sources.find(hasUrl) ?? sources.at(-1) ?? join(root, 'runtime.ts');
  return relative(root, path)
    .replaceAll('\\', '/')
    .replace(/\.\w+$/, '.chunk.js');
}

/** Writes a bundle in lib/browser/. `input` maps each file's name to its module. */
function bundle(input, codeSplitting) {
  return build({
    ...COMMON,
    input,
    platform: 'browser',
    preserveEntrySignatures: 'allow-extension',
    plugins: [rewriteUrls('./ferrisdb-worker.js')],
    output: { dir: 'lib/browser', codeSplitting, comments: false, minify: MINIFY },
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
    external: (_, importer) => importer !== undefined,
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
    .map(({ node, default: browser }) => [
      basename(node.require.default ?? node.require, '.cjs'),
      node,
      browser,
    ]);
  const sourceOf = (path) => path.replace('./lib/', './').replace('.js', '.ts');
  await build({
    ...COMMON,
    input: Object.fromEntries(entries.map(([name, node]) => [name, sourceOf(node.default)])),
    platform: 'node',
    external: isPackage,
    transform: {
      target,
      // The globals that Jest's jsdom environment lacks.
      inject: {
        ReadableStream: ['node:stream/web', 'ReadableStream'],
        setImmediate: ['node:timers', 'setImmediate'],
        TextDecoder: ['node:util', 'TextDecoder'],
        TextEncoder: [join(root, 'package/text-encoder.ts'), 'default'],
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
    const adapter = node.require.types?.replace('.d.cts', '.cjs');
    writeRequireEntry(node.require.default ?? node.require, adapter ?? node.default, name);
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
writeTypes();
dropUnseenTypes();
await writeModules();
// Vite reads `sideEffects` from the package's root, and webpack from the nearest package.json.
writeFileSync(
  join(lib, 'package.json'),
  `${JSON.stringify({ type: 'module', sideEffects: PROGRAMS })}\n`,
);
for (const name of ['drizzle', 'kysely']) await writeCommonJsAdapter(name);
await writeRequireEntries();
// The shared code goes in ferrisdb.js, from which ferrisdb-sql.js imports it.
await bundle(
  { ferrisdb: './package/browser.ts', 'ferrisdb-sql': './engine/sql/index.ts' },
  { groups: [{ name: 'ferrisdb', test: (path) => !/engine[\\/]sql[\\/]/.test(path) }] },
);
await bundle({ 'ferrisdb-worker': './engine/api/worker.ts' });
writeLicenses();

const isInstalling = ['ci', 'install'].includes(process.env.npm_command);
if (isInstalling && !hasDependencies('src/package.json')) deferTools();
