// npm run format -- [PATH ...] [--OPTION[=VALUE] ...]
//
// Formats the given files and directories, or the whole repository. Prettier formats the Svelte and
// Astro files and receives the options. Biome formats the other files, and applies safe lint fixes.

import { existsSync } from 'node:fs';
import { parseArguments, usageError } from './arguments.mjs';
import { runNode } from './processes.mjs';

const BIOME = 'node_modules/@biomejs/biome/bin/biome';
const PRETTIER = 'node_modules/prettier/bin/prettier.cjs';

const paths = parseArguments({ strict: false }).positionals;
for (const path of paths) if (!existsSync(path)) usageError(`${path} does not exist`);

await runNode([BIOME, 'check', '--write', '--no-errors-on-unmatched', ...paths]);
const args = [...(paths.length === 0 ? ['src'] : []), ...process.argv.slice(2)];
await runNode([PRETTIER, '--write', '--cache', '--ignore-unknown', '--log-level=warn', ...args]);
