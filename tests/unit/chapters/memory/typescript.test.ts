import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { UNUSED, USED } from '../../../../src/chapters/memory/typescript/facts.ts';
import { INPUTS } from '../../../../src/chapters/memory/typescript/inputs.ts';
import printed from '../../../../src/chapters/memory/typescript/ports/printed.json';
import { ENGINE, PORTS } from '../../../../src/chapters/memory/typescript/ports.ts';
import { readingVarint } from '../../../../src/chapters/memory/typescript/scenario.ts';
import {
  codeOf,
  outputOf,
  type TrapName,
} from '../../../../src/chapters/memory/typescript/traps.ts';
import { madeBy } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';

const RECORD = 'run node scripts/record-ports.ts';

describe('one function in five languages', () => {
  test('rewinds', () => checkRewind(readingVarint));

  test.each([
    ['rust', 'varint.rs'],
    ['go', 'varint.go'],
    ['python', 'varint.py'],
    ['java', 'Varint.java'],
  ] as const)('%s: what is shown is what was compiled and run', (name, file) => {
    const source = readFileSync(`src/chapters/memory/typescript/ports/${file}`);
    expect(createHash('sha256').update(source).digest('hex'), RECORD).toBe(printed[name].sha256);
  });

  test.each(INPUTS)('all five agree about $hex', ({ hex }) => {
    const { state } = madeBy(readingVarint, [{ do: 'read', hex }]);
    for (const port of PORTS) {
      const said = port.printed[hex] as string;
      expect(state.result, `${port.name}: ${RECORD}`).toContain(said);
    }
    expect(ENGINE.lines[state.line ?? -1]).toMatch(/return|throw/);
  });

  test.each(PORTS)('each line of $name has a counterpart', ({ lines, twins }) => {
    expect(lines).toHaveLength(twins.length);
    expect(Math.max(...twins.flat())).toBeLessThan(ENGINE.lines.length);
    // What is compared, added and said stands in twins alike.
    const at = (words: string) => lines.findLastIndex((line) => line.includes(words));
    for (const words of [
      'is cut short',
      'is over 32 bits',
      'longer than it need be',
      'no last byte',
    ]) {
      const twin = ENGINE.lines[twins[at(words)]?.at(-1) ?? -1];
      expect(twin).toContain(words);
    }
  });
});

test.each<[TrapName, string]>([
  ['copies', '1 9'],
  ['shifts', '1073741824 -2147483648\n2147483648'],
  ['identity', 'false'],
  ['sorts', '[1,10,9]\n[1,9,10]'],
  ['moves', '0'],
])('the lines about %s print what the page says', (name, output) => {
  expect(codeOf(name)).toContain('print(');
  expect(outputOf(name)).toBe(output);
});

test('the engine uses a small subset of the language', () => {
  expect(UNUSED).toContain('enum');
  expect(UNUSED).toContain('any');
  expect(USED.every(({ count }) => count > 100)).toBe(true);
});
