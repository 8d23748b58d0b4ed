// Runs the manual's installation from a Git URL with each version of npm.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, test } from 'vitest';
import { freshClone, withNpm } from './clone.ts';
import { blocksFrom, emptyFolder, expectBundle, expectToWork, TIMEOUT_MS } from './installation.ts';
import { ROOT, run } from './project.ts';

const OPTIONS = { timeout: TIMEOUT_MS, skip: !existsSync(join(ROOT, '.git')) };

describe.each([11, 12] as const)('npm %i', OPTIONS, (major) => {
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
