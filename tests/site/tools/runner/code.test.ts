// Tests common to all code exercises: types are stripped, and invalid answers get an explanation.

import { globSync, readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { describe, expect, test } from 'vitest';
import type { Harness } from '../../../../src/tools/runner/harness.ts';
import { withoutTypes } from '../../../../src/tools/runner/without-types.ts';
import { byCode } from '../../chapters/answers/table.ts';
import { pageOfSource } from '../../chapters/page-paths.ts';

const harnesses = Object.entries(
  import.meta.glob<Harness>('../../../../src/chapters/**/*harness.ts', {
    eager: true,
    import: 'harness',
  }),
).flatMap(([path, harness]) =>
  harness ? [[pageOfSource(path), harness.functionName, harness] as const] : [],
);

describe.each(harnesses)('%s: %s', (_page, _name, harness) => {
  test.each(['', 'return 7', 'return []', 'return 7n', 'throw new Error("no")'])(
    'an invalid answer gets an explanation: %s',
    async (body) => {
      const { verdict, message } = await byCode(harness)(
        `function ${harness.functionName}() { ${body} }`,
      );
      expect(verdict).toBe('wrong');
      expect(message.length).toBeGreaterThan(30);
    },
  );
});

describe('types in the editor', () => {
  /** Node and this differ in where they leave a semicolon. */
  const compact = (code: string) => code.replace(/[\s;]/g, '');

  test('are stripped from each engine file as Node strips them', { tags: 'extended' }, () => {
    const files = globSync('engine/**/*.ts');
    expect(files.length).toBeGreaterThan(100);
    for (const file of files) {
      const code = readFileSync(file, 'utf8');
      const read = withoutTypes(code);
      const left = 'code' in read ? read.code : read.message;
      expect(compact(left), file).toBe(compact(stripTypeScriptTypes(code)));
      expect(left.split('\n').length, file).toBe(code.split('\n').length);
    }
  });

  test.each([
    ['function f(a: number) {\n  return [a;\n}', 2, /^SyntaxError: Unexpected ;$/],
    ['let a = 1;\nlet a = 2;', 2, /already been declared/],
    ['f(1,\n', 2, /Unexpected end of the code/],
  ])('code that can’t run is reported with its line: %s', (code, line, message) => {
    expect(withoutTypes(code)).toEqual({ line, message: expect.stringMatching(message) });
  });
});
