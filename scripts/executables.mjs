// Lists the installed copies of a program, in order of preference.

// @ts-check

import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

/** @param {string[]} variables */
const valuesOf = (variables) => variables.flatMap((name) => process.env[name] || []);

export const PATH = (process.env['PATH'] ?? '').split(delimiter).filter(Boolean);
export const WINDOWS_FOLDERS = valuesOf(['ProgramFiles', 'ProgramFiles(x86)', 'LOCALAPPDATA']);

/** @param {string} path */
export function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** Returns the executables that these environment variables name. @param {string[]} variables */
export function fromEnv(variables) {
  return valuesOf(variables).filter(isExecutable);
}

/** Returns the executables that have one of these names. @param {string[]} names */
export function onPath(names, folders = PATH) {
  const suffix = process.platform === 'win32' ? '.exe' : '';
  return folders
    .flatMap((folder) => names.map((name) => join(folder, name + suffix)))
    .filter(isExecutable);
}
