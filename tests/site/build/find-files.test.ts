import { expect, test } from 'vitest';
import { findFiles } from '../../../src/build/find-files.mjs';

test('finds each file once, in order', () => {
  const patterns = ['{package,README}.{json,md}', 'README.*'];
  expect(findFiles(patterns)).toEqual(['README.md', 'package.json']);
});

test.each([
  ['src/absent/*.ts', 'src/absent/*.ts'],
  [['README.md', 'absent.md'], 'absent.md'],
  ['{README,absent}.md', 'absent.md'],
])('%j fails, and names %s', (patterns, missing) => {
  expect(() => findFiles(patterns)).toThrow(`No file matches ${missing}.`);
});
