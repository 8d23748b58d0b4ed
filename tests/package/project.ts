// Packs the package and runs commands in projects that install it.

import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

export const ROOT = join(import.meta.dirname, '../..');

/** The files from which the package is built. */
const SOURCES = [
  ...['cli', 'engine', 'package', 'scripts'],
  ...['.npmrc', 'LICENSE', 'package.json', 'tsconfig.package.json'],
];

/** Runs a command and returns its output. */
export function run(command: string, args: readonly string[], cwd: string): string {
  // The npm variables of this process describe the repository, not `cwd`.
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(npm_|INIT_CWD|NODE_ENV|VITEST)/i.test(name),
  );
  const env = { ...Object.fromEntries(inherited), NEXT_TELEMETRY_DISABLED: '1' };
  const shell = process.platform === 'win32';
  const timeout = 600_000; // a synchronous call is not subject to the test's timeout
  return execFileSync(command, args, { cwd, env, encoding: 'utf8', shell, stdio: 'pipe', timeout });
}

/** Packs a copy of the sources, because other tests may be rebuilding lib/. Returns the tarball. */
export function pack(scratch: string): string {
  const copy = join(scratch, 'sources');
  for (const path of SOURCES) cpSync(join(ROOT, path), join(copy, path), { recursive: true });
  symlinkSync(join(ROOT, 'node_modules'), join(copy, 'node_modules'), 'junction');
  run('npm', ['pack'], copy);
  return join(copy, readdirSync(copy).find((name) => name.endsWith('.tgz'))!);
}
