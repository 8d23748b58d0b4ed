import { expect, test } from 'vitest';
import { compared, movedLine } from '../../../../src/tools/runner/line-diff.ts';

const STORE = `export function open(files) {
  const log = files.create('log');
  return {
    put(key, value) {
      log.append(encode(key, value));
    },
  };
}`;

test('lines that a solution adds appear between the common lines', () => {
  const solution = STORE.replace('value));', 'value));\n      log.sync();');
  expect(compared(STORE, solution)).toEqual([
    { kind: 'same', lines: STORE.split('\n').slice(0, 5) },
    { kind: 'solution', lines: ['      log.sync();'] },
    { kind: 'same', lines: ['    },', '  };', '}'] },
  ]);
});

test('identical code has no differences, even with a trailing newline', () => {
  expect(compared(`${STORE}\n`, STORE)).toEqual([{ kind: 'same', lines: STORE.split('\n') }]);
});

test('brackets that match by coincidence are not treated as common lines', () => {
  const kinds = compared('one(() => {\n});\nend();', 'two(() => {\n});\nstop();');
  expect(kinds.map(({ kind }) => kind)).toEqual(['yours', 'solution']);
});

test('a line is followed through edits around it, but not through an edit of itself', () => {
  const edited = `// one\n// two\n${STORE.replace('log.append', 'log.write')}`;
  const lines = [1, 4, 5, 6].map((line) => movedLine(STORE, edited, line));
  expect(lines).toEqual([3, 6, undefined, 8]);
});
