// Loads every module that records a result.

import { globSync, readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { computations } from '../../../src/kit/recorded.ts';
import { expectRecorded } from '../../support/golden.ts';
import { pageOfSource } from './page-paths.ts';

export const paths = (pattern: string) =>
  globSync(pattern).map((path) => path.replaceAll('\\', '/'));

/** The page and the result's file for each call of `recorded`. */
export const calls: [page: string, file: string][] = [];
for (const path of paths('src/*/*/**/*.ts')) {
  const text = readFileSync(path, 'utf8');
  if (!text.includes("/kit/recorded.ts'")) continue;
  for (const [, name] of text.matchAll(/\brecorded(?:List|Long)?\(\s*'?([^',]*)/g))
    calls.push([pageOfSource(path) ?? 'all chapters', `content/recorded/${name}.json`]);
  await import(/* @vite-ignore */ `/${path}`);
}

export async function expectCurrent(file: string): Promise<void> {
  const result = await computations.get(file)!();
  const json = `${JSON.stringify(result, null, 1)}\n`;
  expect(JSON.parse(json), 'the result must be JSON data').toEqual(result);
  expectRecorded(file, json);
}
