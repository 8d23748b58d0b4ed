// Keeps the installed package small.

import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { expectNone } from './expect-none.ts';
import { importsOf, sources } from './sources.ts';

test('every runtime dependency is imported by the engine or the CLI', () => {
  const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
  const imported = sources('{engine,cli}/**/*.ts').flatMap(importsOf);
  const problems = Object.keys(dependencies).filter(
    (name) => !imported.some(({ specifier }) => `${specifier}/`.startsWith(`${name}/`)),
  );
  expectNone(problems, 'The packages of the site and the tests belong into src/package.json.');
});
