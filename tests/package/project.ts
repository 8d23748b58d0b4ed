// Packs the package and runs commands in projects that install it.

import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { cachedBuild, ROOT, readInputs } from '../../scripts/build/cached-build.ts';

export { ROOT };

/** The files from which the package is built. */
const SOURCES = [
  ...['cli', 'engine', 'package'],
  ...['scripts/install', 'scripts/package.mjs', 'scripts/processes.mjs', 'scripts/toolchain.mjs'],
  'scripts/build/target.mjs',
  ...['.npmrc', 'CHANGELOG.md', 'LICENSE', 'README.md', 'package.json', 'tsconfig.package.json'],
];

/** cmd.exe would split a path at its spaces. */
const quoted = (word: string): string => (word.includes(' ') ? `"${word}"` : word);

/** Returns the environment without the variables of npm and Vitest, which describe this repository. */
export function environment(PATH = process.env.PATH): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(npm_|INIT_CWD|NODE_ENV|VITEST|BASE_|PATH$)/i.test(name),
  );
  return { ...Object.fromEntries(inherited), PATH, NEXT_TELEMETRY_DISABLED: '1' };
}

/** Runs a command and returns its output. */
export function run(
  command: string,
  args: readonly string[],
  cwd: string,
  env = environment(),
): string {
  const shell = process.platform === 'win32';
  const timeout = 600_000; // a synchronous call is not subject to the test's timeout
  const words = shell ? [command, ...args].map(quoted) : [command, ...args];
  return execFileSync(words[0]!, words.slice(1), {
    cwd,
    env,
    encoding: 'utf8',
    shell,
    stdio: 'pipe',
    timeout,
  });
}

/** Returns a shared directory with the tarball, and with the lib/ and package.json that it holds. */
export function builtPackage(): string {
  const inputs = readInputs(ROOT, [...SOURCES, 'tests/package/project.ts']);
  return cachedBuild('package', inputs, (sources, output) => {
    run('npm', ['pack'], sources);
    for (const name of [tarballIn(sources), 'lib', 'package.json'])
      cpSync(join(sources, name), join(output, name), { recursive: true });
  });
}

/** Returns the path of the tarball, which is packed once for all tests. */
export function pack(): string {
  const directory = builtPackage();
  return join(directory, tarballIn(directory));
}

function tarballIn(directory: string): string {
  return readdirSync(directory).find((name) => name.endsWith('.tgz'))!;
}
