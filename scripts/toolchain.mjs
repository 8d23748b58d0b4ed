// Provides the tools of the npm scripts: the packages and their commands.
//
// This module and its imports run before anything is installed, so they have no dependencies. An
// older Node must be able to load them, so that it reaches the version check. They print only to
// stderr, because a script's stdout may be JSON.

// @ts-check

import { lstatSync, mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { MODULES } from './install/inventory.mjs';
import { ensurePackages } from './install/packages.mjs';
import { fail, ROOT } from './processes.mjs';

/** Checks the version of Node, installs missing packages, and puts their commands on the PATH. */
export async function ensureToolchain() {
  if (Number.parseInt(process.versions.node, 10) < 26)
    fail(`FerrisDB requires Node 26 or later, but this is Node ${process.versions.node}.`);
  await ensurePackages();
  process.env['PATH'] = join(MODULES, '.bin') + delimiter + process.env['PATH'];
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
}
