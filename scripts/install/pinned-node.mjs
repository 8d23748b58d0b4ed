// Finds the pinned Node, which is one of the packages.

// @ts-check

import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { MODULES } from './inventory.mjs';

/** Reports whether a package is a build of Node. @param {string} name */
export const isNodePackage = (name) => /^node-(bin-)?(darwin|linux|win)-/.test(name);

/** Returns the path of the pinned Node if it runs here, or else the reason that it does not. */
export function tryPinnedNode() {
  if (process.execPath.startsWith(MODULES)) return { path: process.execPath };
  const name = readdirSync(MODULES).find(isNodePackage);
  if (name === undefined)
    return { problem: `there is no build for ${process.platform}-${process.arch}` };
  const path = join(MODULES, name, 'bin', process.platform === 'win32' ? 'node.exe' : 'node');
  const { status, stderr, error } = spawnSync(path, ['--version'], { encoding: 'utf8' });
  return status === 0 ? { path } : { problem: error?.message ?? stderr.trim() };
}
