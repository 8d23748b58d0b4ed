// Installs the package from a clone and from a git URL, both of which build it from source.

import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { codeBlocks } from '../support/code-blocks.ts';
import { emptyFolder, expectBundle, expectToWork, install, TIMEOUT_MS } from './installation.ts';
import { ROOT, run } from './project.ts';

/** Copies the working tree, including uncommitted changes, into a new directory. */
function copyWorkingTree(name: string): string {
  const clone = join(emptyFolder(), name);
  const listed = run('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], ROOT);
  for (const path of listed.split('\0').filter((path) => path && existsSync(join(ROOT, path))))
    cpSync(join(ROOT, path), join(clone, path));
  return clone;
}

test.skipIf(!existsSync(join(ROOT, '.git')) || process.platform === 'win32')(
  'the README’s installation commands and example work in a fresh clone',
  { timeout: TIMEOUT_MS },
  () => {
    const blocks = codeBlocks(readFileSync(join(ROOT, 'README.md'), 'utf8'));
    const start = blocks.findIndex(({ code }) => code.includes('npm pack'));
    const [commands, program, output] = blocks.slice(start).map(({ code }) => code);
    const clone = copyWorkingTree('fresh');
    run('sh', ['-ec', commands!], clone);
    const shop = join(clone, '../shop');
    writeFileSync(join(shop, 'orders.mjs'), program!);
    expect(run(process.execPath, ['orders.mjs'], shop)).toBe(output);
  },
);

test.skipIf(!existsSync(join(ROOT, '.git')))(
  'installs from a git URL',
  { timeout: TIMEOUT_MS },
  () => {
    const clone = copyWorkingTree('clone');
    const git = (...args: string[]) =>
      run('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...args], clone);
    git('init', '--quiet');
    git('add', '--all');
    git('commit', '--quiet', '--message', 'all');
    const folder = install(`git+${pathToFileURL(clone)}`);
    expectToWork(folder);
    expectBundle(folder);
  },
);
