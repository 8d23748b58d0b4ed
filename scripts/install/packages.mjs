// Installs the packages with npm. An installation can fail or be killed at any point, and the next
// command then completes it. A stamp file records the state of node_modules:
//
//     "installing"   npm is running or was interrupted, so any package may lack some of its files
//     a hash         npm has installed this lock file on this platform
//     no file        the packages that exist are whole

// @ts-check

import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { exitBySignal, fail, ROOT, supervise } from '../processes.mjs';
import { hasDependencies, MODULES, missingOptionalPackages } from './inventory.mjs';
import { withInstallLock } from './lock.mjs';

const STAMP = join(MODULES, '.setup-stamp');
const INSTALLING = 'installing';
/** Includes the site's workspace, which .npmrc excludes by default. */
const ALL_WORKSPACES = '--workspaces --include-workspace-root';

function readStamp() {
  try {
    return readFileSync(STAMP, 'utf8');
  } catch {
    return undefined;
  }
}

/**
 * Runs npm, and returns whether it succeeded. If it is interrupted, this process ends after it.
 * The caller must hold the lock.
 * @param {string} command words without quotes
 */
async function runNpm(command) {
  // The only script would build lib/, which the site does not use.
  const words = `${command} --ignore-scripts --loglevel=error`;
  console.error(`> npm ${words}`);
  const { NODE_OPTIONS = '' } = process.env;
  const preload = `--import=${new URL('share-lock.mjs', import.meta.url)}`;
  const env = { ...process.env, NODE_OPTIONS: `${NODE_OPTIONS} ${preload}` };
  // npm is a batch file on Windows, so it needs a shell. Elsewhere, `exec` lets signals reach it.
  const inShell = `${process.platform === 'win32' ? '' : 'exec '}npm ${words}`;
  const child = spawn(inShell, { cwd: ROOT, stdio: [0, 2, 2], env, shell: true });
  const { status, signal, received } = await supervise(child);
  if (received) exitBySignal(received);
  if (signal) fail(`npm was ended by ${signal}. Run the command again.`);
  return status === 0;
}

/** npm would accept a partly extracted package, because it only reads the package's manifest. */
async function removePackages() {
  console.error('The previous installation was interrupted, so its packages are installed again.');
  for (const name of readdirSync(MODULES).filter((name) => !name.startsWith('.setup-')))
    await rm(join(MODULES, name), { recursive: true, force: true, maxRetries: 5 });
}

/** Installs packages without changing the lock file. @param {string} options */
async function npmInstall(options) {
  if (readStamp() === INSTALLING) await removePackages();
  writeFileSync(STAMP, INSTALLING);
  const common = '--include=dev --include=optional --no-save --no-audit --no-fund';
  const succeeded = await runNpm(`install ${options} ${common}`);
  rmSync(STAMP, { force: true }); // npm rolls back after an error
  if (!succeeded)
    fail('Could not install the packages. Correct the error above, and run the command again.');
}

/**
 * Runs `install` under the lock, unless it is done or another command does it in the meantime.
 * @param {() => boolean} isDone
 * @param {() => Promise<unknown>} install
 */
async function installUnless(isDone, install) {
  if (isDone()) return;
  await withInstallLock(async () => {
    if (!isDone()) await install();
  });
}

/** Installs only the packages that build lib/. */
export function ensureBuildPackages() {
  return installUnless(
    () => hasDependencies('package.json') && readStamp() !== INSTALLING,
    // The nested npm would otherwise inherit these options from `npm pack`.
    () => npmInstall('--no-dry-run --no-global'),
  );
}

/** Installs all packages. A missing optional one is a warning, because it may not be needed. */
export function ensurePackages() {
  const lock = readFileSync(join(ROOT, 'package-lock.json'));
  const wanted = `${createHash('sha256').update(lock).digest('hex')} ${process.platform}-${process.arch}`;
  // npm can remove packages and leave the stamp.
  const isDone = () =>
    readStamp() === wanted &&
    ['package.json', 'src/package.json'].every(hasDependencies) &&
    missingOptionalPackages().length === 0;
  return installUnless(isDone, async () => {
    console.error('Installing the tools of the site and the tests. This can take a minute or two.');
    await npmInstall(ALL_WORKSPACES);
    const missing = missingOptionalPackages().join(', ');
    if (!missing) return writeFileSync(STAMP, wanted);
    console.error(
      `npm could not download ${missing}. Check the network; the next command tries again.`,
    );
  });
}
