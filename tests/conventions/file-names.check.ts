// Comments and guides refer to a source file by its name, or by the end of its path.

import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { expectNone } from './expect-none.ts';
import { paths } from './sources.ts';

const COMMENT = /^\s*\/?\*.*| \/\/ .*|^\/\/.*/;
const FILE_NAME = /(?<=[\s`(])(?:\.\.?\/)*(\w[\w./-]*\.(?:ts|cts|mjs|svelte|astro))\b/g;
/** Placeholders such as NAME.ts, the package's import paths, and the README's sample program. */
const NOT_IN_REPOSITORY = /[A-Z]{4}|^ferrisdb\/|^orders\.mjs$/;

test('comments and guides name only source files that exist', () => {
  const files = paths(
    '{bench,cli,docs,engine,examples,mutants,package,scripts,src,tests}/**/*.{ts,mjs,svelte,astro,md}',
    '*.{ts,mjs,md}',
  ).filter((path) => !path.startsWith('tests/fixtures/'));
  const names = new Set(
    files.flatMap((path) => path.split('/').map((_, at, parts) => parts.slice(at).join('/'))),
  );
  const problems: string[] = [];
  for (const path of files)
    for (const [index, line] of readFileSync(path, 'utf8').split('\n').entries()) {
      const prose = path.endsWith('.md') ? line : COMMENT.exec(line)?.[0];
      for (const [, name] of prose?.matchAll(FILE_NAME) ?? [])
        if (!names.has(name!) && !NOT_IN_REPOSITORY.test(name!))
          problems.push(`${path}:${index + 1} names ${name}`);
    }
  expectNone(problems, 'Use the current name of the file, or remove the reference.');
});
