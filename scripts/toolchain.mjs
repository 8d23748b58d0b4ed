// Provides the tools of the npm scripts: the packages, their commands and the pinned Node.
//
// This module and its imports run before anything is installed, so they must work on Node 18.18
// without dependencies. They print only to stderr, because a script's stdout may be JSON.

// @ts-check

import { existsSync, lstatSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { MODULES, missingOptionalPackages } from './install/inventory.mjs';
import { ALL_WORKSPACES, ensurePackages, installUnless, runNpm } from './install/packages.mjs';
import { isNodePackage, tryPinnedNode } from './install/pinned-node.mjs';
import { fail, ROOT } from './processes.mjs';

/** Returns the pinned Node, or the system's Node where the pinned one does not run, as with musl. */
async function findNode() {
  const { path, problem } = tryPinnedNode();
  const command = join(MODULES, '.bin/node');
  if (path !== undefined) {
    // Each platform's build of Node provides the command `node`. npm 10 deletes the commands of the
    // builds that it skips, and thereby deletes the command of the build that it installs.
    await installUnless(
      () => existsSync(command),
      () => runNpm(`rebuild ${ALL_WORKSPACES}`),
    );
    return path;
  }
  // npm puts the command first on the PATH, so the next npm script could not even start.
  for (const suffix of ['', '.cmd', '.ps1']) rmSync(command + suffix, { force: true });
  if (['strip', 'transform'].includes(String(process.features.typescript))) return process.execPath;
  if (missingOptionalPackages().some(isNodePackage))
    fail('The pinned Node is missing. Run the command again, or install Node 26 or newer.');
  return fail(
    `The pinned Node does not run on this system (${problem}).\nInstall Node 26 or newer, and run the command again; this is ${process.version}.`,
  );
}

/** Installs missing packages, puts their commands on the PATH, and returns the path of Node. */
export async function ensureToolchain() {
  await ensurePackages();
  process.env['PATH'] = join(MODULES, '.bin') + delimiter + process.env['PATH'];
  return findNode();
}

/**
 * Makes `npx vitest` use the launcher until the real command replaces this one. Otherwise npx would
 * download another Vitest, which cannot load the configuration.
 */
export function deferTools() {
  const command = `node "${join(ROOT, 'scripts/run.mjs')}" node_modules/vitest/vitest.mjs`;
  const path = join(MODULES, '.bin/vitest');
  if (!lstatSync(path, { throwIfNoEntry: false })) {
    mkdirSync(join(MODULES, '.bin'), { recursive: true });
    writeFileSync(path, `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
    if (process.platform === 'win32')
      writeFileSync(`${path}.cmd`, `@${command} %* && exit /b 0 || exit /b 1\r\n`);
  }
  console.error('`npm run setup`, `npm start` or `npm test` installs the remaining tools.');
  console.error('They run on a pinned Node, so you can ignore EBADENGINE warnings about them.');
}
