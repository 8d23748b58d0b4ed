// node tests/support/bundle.mjs OUTPUT ENTRY_POINTS
//
// Bundles the sources in the working directory for compiled.ts. This is a separate program because
// the bundler is asynchronous, and many tests start their children synchronously.

import { copyFileSync, existsSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { build } from 'rolldown';

const [output, entryPoints] = process.argv.slice(2);
const SIBLING_URL = /(new URL\("\.\/[\w-]+)\.ts"/g;

// An older release lacks some of the entry points.
const present = Object.entries(JSON.parse(entryPoints)).filter(([path]) => existsSync(path));

await build({
  input: Object.fromEntries(present.map(([path, name]) => [name, `./${path}`])),
  platform: 'node',
  tsconfig: false,
  treeshake: false,
  external: (specifier) => !specifier.startsWith('.') && !isAbsolute(specifier),
  plugins: [{ name: 'sibling-urls', renderChunk: (code) => code.replace(SIBLING_URL, '$1.js"') }],
  output: { dir: join(output, 'bundles'), keepNames: true, comments: false },
});
// The CLI reads its version from the parent directory, which older releases find by its license.
for (const name of ['LICENSE', 'package.json']) copyFileSync(name, join(output, name));
