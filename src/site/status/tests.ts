// Counts tests statically, by finding calls to `test` in their source.
//
// A test in a loop, or a property test with thousands of random inputs, counts once.

import ts from 'typescript';
import { nodesOf, paths, textOf, treeOf } from './source.ts';

export interface Area {
  readonly area: string;
  readonly what: string;
  readonly files: number;
  readonly tests: number;
}

const AREAS: readonly [directory: string, what: string][] = [
  ['tests/unit', 'individual modules, in Node and in Chromium'],
  ['tests/conformance', 'one suite, run against every storage backend'],
  ['tests/model', 'random operations, compared with a sorted map'],
  ['tests/crash', 'a power failure at every disk operation'],
  ['tests/fuzz', 'files corrupted or truncated at every byte'],
  ['tests/sql', 'SQL statements, compared with SQLite'],
  ['tests/sim', 'simulated clusters under random faults'],
  ['tests/cluster', 'clusters of real processes'],
  ['tests/cli', 'the command line'],
  ['tests/released', 'the data and interfaces of earlier releases'],
  ['tests/e2e', 'the built site, on desktop and mobile'],
  ['tests', 'everything else, such as packaging, examples and import rules'],
];

/** Each file belongs to the first area that contains it. */
export function testAreas(): Area[] {
  const areaOf = (path: string) => AREAS.find(([area]) => path.startsWith(`${area}/`))?.[0];
  const sources = paths('tests/**/*.ts').filter((path) => !path.startsWith('tests/fixtures/'));
  return AREAS.map(([area, what]) => {
    const own = sources.filter((path) => areaOf(path) === area);
    const tests = own.reduce((sum, path) => sum + testsIn(path), 0);
    return {
      area,
      what,
      files: own.filter((path) => /\.(test|spec)\.ts$/.test(path)).length,
      tests,
    };
  });
}

/** Counts calls with a title and a function: `test(...)`, or a case of a shared suite. */
export function testsIn(path: string): number {
  let count = 0;
  for (const node of nodesOf(treeOf(path))) if (isTest(node)) count++;
  return count;
}

function isTest(node: ts.Node): boolean {
  if (!ts.isCallExpression(node)) return false;
  const [title, ...rest] = node.arguments;
  return isTitle(title) && rest.some(ts.isFunctionLike) && CALLS.test(node.expression.getText());
}

function isTitle(node: ts.Node | undefined): boolean {
  return node !== undefined && (ts.isStringLiteralLike(node) || ts.isTemplateExpression(node));
}

/** `files` and `source` add a case to the conformance suite. */
const CALLS = /^(test|it)($|\.(each|for|skipIf|runIf)\b)|(^|\.)(files|source)$/;

export interface SampleSize {
  readonly variable: string;
  readonly defaultCount: number;
  /** Undefined if the extended suite does not rerun the test. */
  readonly extendedCount: number | undefined;
  readonly path: string;
}

const SAMPLE_SIZE_PATTERNS = [
  /sampleSize\((?<small>[\d_]+), (?<large>[\d_]+), '(?<variable>\w+)'\)/g,
  /Number\(process\.env\['(?<variable>\w+)'\] \?\? (?<small>[\d_]+)\)/g,
];

/** Returns the sample sizes that an environment variable can override. */
export function sampleSizes(): SampleSize[] {
  const parse = (literal: string): number => Number(literal.replaceAll('_', ''));
  return paths('tests/**/*.ts').flatMap((path) => {
    const text = textOf(path);
    const matches = SAMPLE_SIZE_PATTERNS.flatMap((pattern) => [...text.matchAll(pattern)]);
    return matches.map(({ groups }) => {
      const { variable = '', small = '', large } = groups ?? {};
      const extendedCount = large === undefined ? undefined : parse(large);
      return { variable, defaultCount: parse(small), extendedCount, path };
    });
  });
}
