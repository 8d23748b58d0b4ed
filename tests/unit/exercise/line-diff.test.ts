import { expect, test } from 'vitest';
import { compared } from '../../../src/runner/line-diff.ts';

const STORE = `export function open(files) {
  const log = files.create('log');
  return {
    put(key, value) {
      log.append(encode(key, value));
    },
  };
}`;

test('what a solution adds stands between the lines that both have', () => {
  const solution = STORE.replace('value));', 'value));\n      log.sync();');
  expect(compared(STORE, solution)).toEqual([
    { kind: 'same', lines: STORE.split('\n').slice(0, 5) },
    { kind: 'solution', lines: ['      log.sync();'] },
    { kind: 'same', lines: ['    },', '  };', '}'] },
  ]);
});

test('code that is the same has nothing to mark, and a line break at the end is none', () => {
  expect(compared(`${STORE}\n`, STORE)).toEqual([{ kind: 'same', lines: STORE.split('\n') }]);
});

test('brackets that two programs share by chance are no common lines', () => {
  const kinds = compared('one(() => {\n});\nend();', 'two(() => {\n});\nstop();');
  expect(kinds.map(({ kind }) => kind)).toEqual(['yours', 'solution']);
});
