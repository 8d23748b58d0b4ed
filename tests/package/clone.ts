// A fresh clone of the repository, and the versions of npm that a user may run in it.

import { cpSync, existsSync, realpathSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { emptyFolder, install } from './installation.ts';
import { environment, ROOT, run } from './project.ts';

const NPM_VERSIONS = { 11: '11.19.1', 12: '12.2.3' };

/** Copies the working tree, including uncommitted changes, to a path with a space and an apostrophe. */
export function freshClone(): string {
  const clone = join(realpathSync.native(emptyFolder()), "Ann's clone");
  const listed = run('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], ROOT);
  for (const path of listed.split('\0').filter((path) => path && existsSync(join(ROOT, path))))
    cpSync(join(ROOT, path), join(clone, path));
  return clone;
}

/** Installs a version of npm, and returns an environment that runs it. */
export function withNpm(major: keyof typeof NPM_VERSIONS): NodeJS.ProcessEnv {
  const npm = join(install(`npm@${NPM_VERSIONS[major]}`), 'node_modules/.bin');
  const path = process.env.PATH!.split(delimiter).filter((dir) => !dir.includes('node_modules'));
  return environment([npm, ...path].join(delimiter));
}
