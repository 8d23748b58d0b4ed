// Runs the documented installations, which build the package from source, with each version of npm.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { codeBlocks } from '../support/code-blocks.ts';
import { freshClone, withNpm } from './clone.ts';
import { emptyFolder, expectBundle, expectToWork, TIMEOUT_MS } from './installation.ts';
import { ROOT, run } from './project.ts';

/** Returns the code blocks of a page, starting at the first that contains the text. */
function blocksFrom(page: string, text: string): string[] {
  const blocks = codeBlocks(readFileSync(join(ROOT, page), 'utf8')).map(({ code }) => code);
  return blocks.slice(blocks.findIndex((code) => code.includes(text)));
}

const OPTIONS = { timeout: TIMEOUT_MS, skip: !existsSync(join(ROOT, '.git')) };

describe.each([10, 11, 12] as const)('npm %i', OPTIONS, (major) => {
  test.skipIf(process.platform === 'win32')('runs the README’s commands and example', () => {
    const [commands, program, output] = blocksFrom('README.md', 'npm pack');
    const [clone, env] = [freshClone(), withNpm(major)];
    run('sh', ['-ec', commands!], clone, env);
    const shop = join(clone, '../shop');
    writeFileSync(join(shop, 'orders.mjs'), program!);
    expect(run('node', ['orders.mjs'], shop, env)).toBe(output);
  });

  test('installs from a Git URL', () => {
    const clone = freshClone();
    const git = (...args: string[]) =>
      run('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...args], clone);
    git('init', '--quiet');
    git('add', '--all');
    git('commit', '--quiet', '--message', 'all');
    const remote = emptyFolder(); // a path without a space
    git('clone', '--quiet', '--bare', '.', remote);

    const [command] = blocksFrom('content/docs/start/installation.mdx', 'git+');
    const [npm, ...args] = command!
      .trim()
      .replace(/https:\S+/, pathToFileURL(remote).href)
      .split(' ');
    const folder = emptyFolder();
    writeFileSync(join(folder, 'package.json'), '{"private":true}');
    run(npm!, args, folder, withNpm(major));
    expectToWork(folder);
    expectBundle(folder);
  });
});
