// Enforces the project's conventions with one small test instead of many lint rules, after
// TigerBeetle's src/tidy.zig. Every failure gives file:line and a remedy.

import { readFileSync } from 'node:fs';
import ts from 'typescript';
import { test } from 'vitest';
import { ERROR_CODES } from '../../engine/base/errors.ts';
import { findEmitters } from '../../src/build/engine-scan.mjs';
import { deadExports } from './dead-exports.ts';
import { expectNone } from './expect-none.ts';
import { forbiddenImport } from './import-rule.ts';
import { at, importsOf, lineOf, paths, type Source, sources, walk } from './sources.ts';

// The other checks run as part of this file, so that the project is parsed once.
import.meta.glob('./*.check.ts', { eager: true });

const PROJECT = [
  '{engine,cli,package}/**/*.{ts,md}',
  'src/**/*.{ts,svelte,astro,css}',
  'content/**/*.{md,mdx}',
  '{scripts,src/build}/**/*.mjs',
  '{tests,bench,mutants}/**/*.{ts,mjs}',
  'docs/**/*.md',
  '*.{md,mjs,ts}',
];
const SELF = 'tests/conventions/conventions.extended.test.ts'; // it has to name what it forbids

/** `path:line: match` for each match of the pattern in the text of these files. */
function mentions(pattern: RegExp, ...globs: string[]): string[] {
  return paths(...globs)
    .filter((path) => path !== SELF)
    .flatMap((path) =>
      readFileSync(path, 'utf8')
        .split('\n')
        .flatMap((line, index) =>
          [...line.matchAll(pattern)].map(([match]) => `${path}:${index + 1}: ${match.trim()}`),
        ),
    );
}

// ---------------------------------------------------------------------------- who may import whom

/** Packages and platform modules the engine may use, and where. Everything else is its own code. */
const ENGINE_PACKAGES: Record<string, RegExp> = {
  fflate: /^engine\/lsm\/table\/deflate/,
  'abstract-level': /^engine\/level/,
  'drizzle-orm': /^engine\/sql\/adapters\/drizzle/,
  kysely: /^engine\/sql\/adapters\/kysely/,
  papaparse: /^engine\/sql\/transfer\/csv\//,
  idb: /^engine\/env\/idb\//,
  '@sqlite.org/sqlite-wasm': /^engine\/sql\/transfer\/load\//,
  'node:': /^engine\/(drivers\/tcp\/|env\/node\/|node\.ts)/,
};

test('import rule: an engine directory imports only from lower layers', () => {
  const problems = sources('engine/**/*.ts').flatMap((source) =>
    importsOf(source).flatMap(({ line, specifier, target }) => {
      const rule = target && forbiddenImport(source.path, target);
      return rule ? [`${source.path}:${line} imports ${specifier}; ${rule}`] : [];
    }),
  );
  expectNone(
    problems,
    'Move the shared part down, or pass it in. The rule is in engine/README.md.',
  );
});

test('import rule: the engine depends only on the platform and the listed packages', () => {
  const problems = sources('engine/**/*.ts').flatMap((source) =>
    importsOf(source).flatMap(({ line, specifier, target }) => {
      if (target) return [];
      const known = Object.entries(ENGINE_PACKAGES).find(([name]) => specifier.startsWith(name));
      return known?.[1].test(source.path) ? [] : [`${source.path}:${line} imports ${specifier}`];
    }),
  );
  expectNone(problems, 'Write it here, or put it behind a file backend and allow it in this test.');
});

test('import rule: pages and figures use the engine through the site’s entry', () => {
  // The SQL layer is imported file by file, so that a figure loads only the parts that it runs.
  const isEntry = (target: string) => /^engine\/(node|sql\/.+)\.ts$/.test(target);
  const problems = sources('src/**/*.{ts,svelte,astro}').flatMap((source) =>
    importsOf(source).flatMap(({ line, specifier, target }) => {
      const isText = /\?.*\braw\b/.test(specifier); // a source shown on a page, not code that runs
      if (!target?.startsWith('engine/') || isEntry(target) || isText) return [];
      if (source.path === 'src/kit/engine.ts') return [];
      return [`${source.path}:${line} imports ${specifier}`];
    }),
  );
  expectNone(problems, 'Import it from src/kit/engine.ts, and export it there if necessary.');
});

test('import rule: the site imports nothing from tests/', () => {
  // Matching the text also covers MDX pages and `import.meta.glob`.
  const testImport = /\b(from|import|glob)[\s([]*['"](\.{0,2}\/)+tests\/[^'"]*['"]/g;
  expectNone(
    mentions(testImport, '{src,content}/**/*.{ts,mjs,svelte,astro,mdx}'),
    'Move the shared code out of tests/, and import it from the test.',
  );
});

// ------------------------------------------------------------------------------ the deterministic core

/** The adapters to the world, and the asynchronous API: here alone are time, chance and promises. */
const WORLD =
  /^engine\/(env\/(node|opfs|idb)\/.*|env\/(leaving-page|watchdog|web-lock|sharing-group)\.ts|(api|conformance|console|drivers|level)\/.*|(index|level|node)\.ts|sql\/(database\.ts|(adapters|api|transfer)\/.*|drivers\/transact\.ts))$/;

/** Opening a file system is asynchronous by contract, so every backend may do that, and only that. */
const OPENS_FILES = /^engine\/env\/(simulated\/)?(files[^/]*|[^/]*-source)\.ts$/;
const PROMISES = new Set(['async', 'await', 'Promise']);

const WORLDLY_NAMES = new Set(
  'Promise Date performance crypto setTimeout setInterval setImmediate queueMicrotask Intl'
    .split(' ')
    .concat(
      'requestAnimationFrame requestIdleCallback fetch navigator process Worker Atomics'.split(' '),
    ),
);
/** Several threads are what these are about. One alone uses them as it would plain memory. */
const SHARED_MEMORY = /^engine\/lsm\/memtable\/shared-/;

/** Not fixed to the last bit by the standard, or dependent on the reader's language. */
const UNSURE_METHODS =
  /^Math\.(random|sinh?|cosh?|tanh?|asinh?|acosh?|atanh?|atan2|exp|expm1|log|log2|log10|log1p|pow|cbrt|hypot)$|\.(localeCompare|toLocale\w+)$/;

function worldly(node: ts.Node): string | undefined {
  if (node.kind === ts.SyntaxKind.AsyncKeyword) return 'async';
  if (ts.isAwaitExpression(node)) return 'await';
  if (ts.isPropertyAccessExpression(node)) {
    const text = node.getText();
    return UNSURE_METHODS.test(text) ? text : undefined;
  }
  if (
    ts.isBinaryExpression(node) &&
    node.operatorToken.kind === ts.SyntaxKind.AsteriskAsteriskToken
  )
    // Powers of 2 and of bigints are exact.
    return /^(2|\d+n)$/.test(node.left.getText()) ? undefined : '** of another base than 2';
  if (!ts.isIdentifier(node) || !WORLDLY_NAMES.has(node.text)) return undefined;
  const { parent } = node;
  if (ts.isClassElement(parent) || ts.isTypeElement(parent) || ts.isPropertyAssignment(parent))
    if (parent.name === node) return undefined;
  const isMember = ts.isPropertyAccessExpression(parent) && parent.name === node;
  if (isMember && !/^(globalThis|self|window)$/.test(parent.expression.getText())) return undefined;
  return node.text;
}

test('the core is deterministic: no promises, timers, clocks or randomness outside the adapters', () => {
  const problems = sources('engine/**/*.ts')
    .filter((source) => !WORLD.test(source.path))
    .flatMap((source) => {
      const found: string[] = [];
      walk(source, (node) => {
        const what = worldly(node);
        if (what && PROMISES.has(what) && OPENS_FILES.test(source.path)) return;
        if (what === 'Atomics' && SHARED_MEMORY.test(source.path)) return;
        if (what) found.push(`${at(source, node)} uses ${what}`);
      });
      return found;
    });
  expectNone(
    problems,
    'Take it from env (files, clock, random), or do it in an adapter or in api/.',
  );
});

// ---------------------------------------------------------------------------------- events and errors

const emitters = findEmitters('.');

test('every event type is emitted in exactly one place', () => {
  const problems = [...emitters].flatMap(([type, places]) => {
    const found = places.map(({ file, line }) => `${file}:${line}`);
    if (found.length === 1) return [];
    return [found.length === 0 ? `${type} is never emitted` : `${type}: ${found.join(' and ')}`];
  });
  expectNone(problems, 'Emit it at one line, which the source panel can light, or drop the type.');
});

test('every event type is handled by the printer', () => {
  const literals = new Set<string>();
  for (const printer of sources('engine/trace/print*.ts'))
    walk(printer, (node) => {
      if (ts.isStringLiteral(node)) literals.add(node.text);
    });
  const problems = [...emitters.keys()].filter((type) => !literals.has(type));
  expectNone(problems, 'Print it in engine/trace/print*.ts: transcripts are read by people.');
});

test('every error code is documented, and thrown somewhere', () => {
  const used = new Set<string>();
  for (const source of sources('engine/**/*.ts')) {
    if (source.path === 'engine/base/errors.ts') continue;
    walk(source, (node) => {
      if (ts.isStringLiteral(node)) used.add(node.text);
    });
  }
  const problems = Object.entries(ERROR_CODES).flatMap(([code, doc]) => [
    ...(used.has(code) ? [] : [`${code} is never used in engine/`]),
    ...(/^[A-Z].{20,}\.$/.test(doc) ? [] : [`${code} has no sentence in its doc`]),
  ]);
  expectNone(
    problems,
    'Codes are a promise to callers: drop what nothing throws (base/errors.ts).',
  );
});

// -------------------------------------------------------------------------------------- size and waste

/** Modules that are loaded by path or as text: entry points, and the workshops' code for readers. */
const ENTRY_POINTS = [
  /^src\/site\/console-global\.ts$/,
  /^engine\/(conformance|sql\/transfer\/load)\/index\.ts$/,
  /^engine\/sql\/adapters\/(drizzle|kysely)\.ts$/,
  /^src\/workshop\/(start\.ts|(raft\/)?solutions\/|project\/(files\/|(raft-)?judge\.ts))/,
  /^src\/(tools\/code\/(probes|session)|labs\/challenges\/all-scenarios)\.ts$/,
  /^src\/chapters\/[^/]+\/[^/]+\/trial\.ts$/,
];

/** Checkers and inspectors that only tests call, but that depend on their module's internals. */
const TEST_SUPPORT: Record<string, readonly string[]> = {
  'engine/lsm/expiry.ts': ['ExpiryHeader'],
  'engine/lsm/memtable/picture.ts': ['headOf', 'nodesOf', 'stepsOf'],
  'engine/sim/explore.ts': ['Explorer'],
  'engine/sql/schema/index-build.ts': ['copyRows'],
  'engine/sql/storage/check-indexes.ts': ['checkIndexes'],
  'src/kit/play/check-scenario.ts': ['checkCuts'],
};

test('no dead exports, and no code that only tests use', () => {
  const modules = sources('{engine/*,cli,src}/**/*.ts').filter(
    ({ path }) => !ENTRY_POINTS.some((pattern) => pattern.test(path)),
  );
  const importers = sources(
    '{engine,cli,package,src,tests,bench,mutants,scripts}/**/*.{ts,mjs,svelte,astro}',
    'content/**/*.mdx',
    '*.{ts,js,mjs}',
  );
  const problems = deadExports(modules, importers)
    .filter(({ path, name, isTested }) => !(isTested && TEST_SUPPORT[path]?.includes(name)))
    .map(
      ({ path, line, name, isTested }) =>
        `${path}:${line} exports ${name}, which ${isTested ? 'only tests use' : 'no file imports'}`,
    );
  expectNone(
    problems,
    'Remove `export` if its own file uses it. Otherwise delete it, or move it into tests/.',
  );
});

/** Names of the parameters around `node` that hold bytes, of whatever kind. */
function bytesGivenTo(node: ts.Node): Set<string> {
  const names = new Set<string>();
  for (let at: ts.Node | undefined = node; at !== undefined; at = at.parent)
    if (ts.isFunctionLike(at))
      for (const { name, type } of at.parameters)
        if (/^Uint8Array(?: \||$)/.test(type?.getText() ?? '')) names.add(name.getText());
  return names;
}

test('byte parameters are copied with copyOf', () => {
  const problems = sources('engine/**/*.ts').flatMap((source) => {
    const found: string[] = [];
    walk(source, (node) => {
      if (!ts.isPropertyAccessExpression(node) || node.name.text !== 'slice') return;
      const of = node.expression.getText();
      if (bytesGivenTo(node).has(of)) found.push(`${at(source, node)} slices ${of}`);
    });
    return found;
  });
  expectNone(problems, 'They may be a Buffer, whose slice() shares its memory: use copyOf(bytes).');
});

const FUNCTION_LINES_MAX = 70;

function functionLines(source: Source, node: ts.Node): number {
  const end = source.tree.getLineAndCharacterOfPosition(node.getEnd()).line + 1;
  return end - lineOf(source, node) + 1;
}

test(`no function over ${FUNCTION_LINES_MAX} lines`, () => {
  const problems = sources(
    '{engine,cli,src}/**/*.{ts,svelte,astro}',
    '{scripts,src/build}/**/*.mjs',
  ).flatMap((source) => {
    const found: string[] = [];
    walk(source, (node) => {
      if (!ts.isFunctionLike(node) || functionLines(source, node) <= FUNCTION_LINES_MAX) return;
      found.push(`${at(source, node)} has ${functionLines(source, node)} lines`);
    });
    return found;
  });
  expectNone(problems, 'Keep the branching in it, and move the pure parts into functions below.');
});

test('nothing is loaded from another host', () => {
  const hosts =
    /\b(unpkg\.com|jsdelivr\.net|cdnjs|esm\.sh|skypack\.dev|googleapis\.com|gstatic\.com)\b/g;
  expectNone(mentions(hosts, ...PROJECT), 'The site works offline: install it as a package.');
});

test('no machine-specific paths', () => {
  const problems = mentions(
    /(?<![\w.])\/(home|root|Users|work)\/\w+/g,
    ...PROJECT,
    '.github/**/*.yml',
    '.ci/run',
  );
  expectNone(problems, 'Use a path relative to the project.');
});
