// Keeps the installed package small: the CLI uses the engine's entry points, and the engine has few
// dependencies.

import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { expectNone } from './expect-none.ts';
import { importsOf, sources } from './sources.ts';

/** The public entry, plus the backend (for expiry times and an import's checks), the SQL layer, the server, offline recovery and the file formats that the command reads and writes. */
const OPEN_TO_THE_COMMAND =
  /^(cli\/.*|package\/node\.ts|engine\/(sql\/.*|api\/(backend|database|import-tables|iso-time)|base\/(bytes|layout)|console\/describe-any-file|env\/node\/sync-directory|lsm\/(batch|change-log|describe-file|dump-file|entry|expiry|export-stream|file-names|verify|table\/deflate)|distributed\/(describe-file|identity\/roster|recovery\/recover|storage\/generations)|drivers\/tcp\/(address|serve|server-file))\.ts)$/;

test('import rule: the command uses the engine as an installed program does', () => {
  const problems = sources('cli/**/*.ts').flatMap((source) =>
    importsOf(source).flatMap(({ line, specifier, target }) =>
      target === undefined || OPEN_TO_THE_COMMAND.test(target)
        ? []
        : [`${source.path}:${line} imports ${specifier}`],
    ),
  );
  expectNone(problems, 'Import it from package/node.ts; add it there if programs need it, too.');
});

test('every runtime dependency is imported by the engine or the CLI', () => {
  const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
  const imported = sources('{engine,cli}/**/*.ts').flatMap(importsOf);
  const problems = Object.keys(dependencies).filter(
    (name) => !imported.some(({ specifier }) => `${specifier}/`.startsWith(`${name}/`)),
  );
  expectNone(problems, 'The packages of the site and the tests belong into src/package.json.');
});
