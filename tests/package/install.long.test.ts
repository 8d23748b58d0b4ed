// Runs the README's installation, which builds the package from source, with each version of npm.

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { freshClone, withNpm } from './clone.ts';
import { blocksFrom, TIMEOUT_MS } from './installation.ts';
import { ROOT, run } from './project.ts';

const OPTIONS = { timeout: TIMEOUT_MS, skip: !existsSync(join(ROOT, '.git')) };

describe.each([11, 12] as const)('npm %i', OPTIONS, (major) => {
  test.skipIf(process.platform === 'win32')('runs the README’s commands and example', () => {
    const [commands, program, output] = blocksFrom('README.md', 'npm pack');
    const [clone, env] = [freshClone(), withNpm(major)];
    run('sh', ['-ec', commands!], clone, env);
    const shop = join(clone, '../shop');
    writeFileSync(join(shop, 'orders.mjs'), program!);
    expect(run('node', ['orders.mjs'], shop, env)).toBe(output);
  });
});
