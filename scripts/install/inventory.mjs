// Compares node_modules with the manifests and the lock file.

// @ts-check

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../processes.mjs';

export const MODULES = join(ROOT, 'node_modules');

/**
 * @typedef {string | string[] | undefined} Requirement
 * @typedef {{ os: Requirement, cpu: Requirement, libc: Requirement, optionalDependencies?: object }} LockedPackage
 */

/** @param {string} path */
const readJson = (path) => JSON.parse(readFileSync(join(ROOT, path), 'utf8'));

/** Returns whether the dependencies of a package.json are installed. @param {string} manifest */
export function hasDependencies(manifest) {
  const { dependencies, devDependencies } = readJson(manifest);
  const directories = [MODULES, join(ROOT, manifest, '../node_modules')];
  return Object.keys({ ...dependencies, ...devDependencies }).every((name) =>
    directories.some((directory) => existsSync(join(directory, name))),
  );
}

function libcFamily() {
  if (process.platform !== 'linux') return '';
  return JSON.stringify(process.report.getReport()).includes('glibcVersionRuntime')
    ? 'glibc'
    : 'musl';
}

/** @param {Requirement} requirement @param {string} value */
const allows = (requirement, value) => !requirement || [requirement].flat().includes(value);

/**
 * Returns the names of this platform's optional packages that are not installed. The native tools
 * are optional packages, and npm reports success even if it omits one.
 */
export function missingOptionalPackages() {
  /** @type {[string, LockedPackage][]} */
  const packages = Object.entries(readJson('package-lock.json').packages ?? {});
  const optional = packages.flatMap(([, one]) => Object.keys(one.optionalDependencies ?? {}));
  const family = libcFamily();
  return packages.flatMap(([path, { os, cpu, libc }]) => {
    const name = path.replace(/.*node_modules\//, '');
    const fits = allows(os, process.platform) && allows(cpu, process.arch) && allows(libc, family);
    return fits && optional.includes(name) && !existsSync(join(ROOT, path)) ? [name] : [];
  });
}
