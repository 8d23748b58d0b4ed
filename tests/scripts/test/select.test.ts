import { expect, test } from 'vitest';
import { filesOf, select } from '../../../scripts/test/select.ts';

test.each([
  ['engine/base/crc32.ts', 'tests/engine/base/crc32.test.ts'],
  ['./src/kit/play/link.ts', 'tests/site/kit/play/link.test.ts'],
  ['crc32', 'tests/engine/base/crc32.test.ts'],
  ['engine/wire/', 'tests/engine/wire/fields.test.ts'],
  ['tests/engine/base/crc', 'tests/engine/base/crc32.test.ts'],
  ['tests/package/jest.long.test.ts', 'tests/package/jest.long.test.ts'],
])('%s selects %s', (path, file) => {
  expect(select([path]).flatMap(filesOf)).toEqual([file]);
});

test('the database has no spec, so its tests build no site', () => {
  const files = select(['engine', 'cli', 'package'], 'long').flatMap(filesOf);
  expect(files.filter((path) => !/^tests\/(engine|cli|package)\/.+\.test\.ts$/.test(path))).toEqual(
    [],
  );
});

test.each(['engine/none.ts', 'tests/none', '..'])('%s is rejected', (path) => {
  expect(() => select([path])).toThrow('is not a chapter or a path with tests');
});
