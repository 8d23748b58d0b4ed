// Finds the mistakes that work on Linux but fail on macOS or Windows, where a static check can.

import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { expectNone } from './expect-none.ts';
import { paths } from './sources.ts';

const DIRECTORIES =
  '{bench,cli,content,docs,engine,examples,mutants,package,public,scripts,src,tests}';
const NODE_SOURCES = [
  '{bench,cli,mutants,package,scripts,src/build,tests}/**/*.{ts,mjs}',
  'src/**/*.mjs',
  '*.{ts,mjs}',
];

/** Returns `path:line` for every match in the code that Node runs. */
function find(pattern: RegExp): string[] {
  return paths(...NODE_SOURCES).flatMap((path) => {
    const text = readFileSync(path, 'utf8');
    const lineAt = (index: number) => text.slice(0, index).split('\n').length;
    return [...text.matchAll(pattern)].map(({ index }) => `${path}:${lineAt(index)}`);
  });
}

test('file names are valid on Windows, and distinct when case is ignored', () => {
  const reserved = /[<>:"|?*]|[. ]$|\/(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i;
  const seen = new Set<string>();
  const problems = paths('*', `${DIRECTORIES}/**`).filter((path) => {
    const isDuplicate = seen.has(path.toLowerCase());
    seen.add(path.toLowerCase());
    return isDuplicate || reserved.test(path);
  });
  expectNone(problems, 'Rename it, or git cannot check the project out on every system.');
});

test('npm scripts use only syntax that sh and cmd.exe share', () => {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8'));
  const onlyInSh = /['$;*`]|(^|&& )(\w+=|\.\/|(rm|cp|mv|export) )/;
  const problems = Object.keys(scripts).filter((name) => onlyInSh.test(scripts[name]));
  expectNone(problems, 'Move the logic into a script in scripts/.');
});

test('the pathname of a file URL is not used as a path', () => {
  expectNone(
    find(/import\.meta\.url\)\.pathname/g),
    'Use fileURLToPath, which handles drive letters and spaces.',
  );
});

test('an absolute path is not imported', () => {
  expectNone(
    find(/(?<!\.)\bimport\(\s*(join|resolve|fileURLToPath)\(/g),
    'Use pathToFileURL(path).href, because Node takes a drive letter for a URL scheme.',
  );
});

test('a file URL is not put between single quotes', () => {
  expectNone(
    find(/'\$\{(pathToFileURL|compiledUrl|import\.meta|new URL)\b/g),
    'Use double quotes, because a URL does not escape an apostrophe in the path of the clone.',
  );
});

test('npm, npx and node are not started by name without a shell', () => {
  expectNone(
    find(/\b(spawn|execFile)(Sync)?\(\s*'(npm|npx|node)',(?![^;]*\bshell\b)/g),
    'They are batch files on Windows. Use a shell for npm, and process.execPath for Node.',
  );
});
