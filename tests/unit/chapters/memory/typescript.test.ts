import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  COMPARE,
  COMPARE_PORTS,
} from '../../../../src/chapters/memory/typescript/compare-ports.ts';
import {
  comparingKeys,
  linesOf,
} from '../../../../src/chapters/memory/typescript/compare-scenario.ts';
import { UNUSED, USED } from '../../../../src/chapters/memory/typescript/facts.ts';
import { INPUTS, PAIRS } from '../../../../src/chapters/memory/typescript/inputs.ts';
import compared from '../../../../src/chapters/memory/typescript/ports/compared.json';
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
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { sentencesAfter } from '../sentences.ts';

const RECORD = 'run node scripts/record-ports.ts';

describe('one function in five languages', () => {
  test('rewinds', () => checkRewind(readingVarint));

  test.each([
    ['varint.rs', printed.rust],
    ['varint.go', printed.go],
    ['varint.py', printed.python],
    ['Varint.java', printed.java],
    ['compare.rs', compared.rust],
    ['compare.go', compared.go],
    ['compare.py', compared.python],
    ['Compare.java', compared.java],
  ] as const)('%s: what is shown is what was compiled and run', (file, { sha256 }) => {
    const source = readFileSync(`src/chapters/memory/typescript/ports/${file}`);
    expect(createHash('sha256').update(source).digest('hex'), RECORD).toBe(sha256);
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

describe('compareBytes in five languages', () => {
  test('rewinds', () => {
    const actions = PAIRS.map((pair) => ({ do: 'compare', pair }) as const);
    checkRewind(comparingKeys, { ...scriptOf(comparingKeys), actions });
  });

  test.each(PAIRS)('all five agree about %s', (pair) => {
    const { state } = madeBy(comparingKeys, [{ do: 'compare', pair }]);
    for (const port of COMPARE_PORTS) expect(port.printed[pair], RECORD).toBe(String(state.result));
    expect(linesOf(state).map((line) => COMPARE.lines[line])).toEqual([
      expect.stringContaining('return'),
    ]);
  });

  test.each(COMPARE_PORTS)('each line of $name has a counterpart', ({ lines, twins }) => {
    expect(lines).toHaveLength(twins.length);
    const subtraction = lines.findIndex((line) => line.includes('a[i]'));
    expect(COMPARE.lines[twins[subtraction]?.[0] ?? -1]).toContain('a[i]');
  });

  test('the comparison is narrated line by line', () => {
    expect(
      sentencesAfter(comparingKeys, (player) => player.act({ do: 'compare', pair: 'crab:crow' })),
    ).toEqual([
      'A type follows its name: both keys are byte arrays, or Uint8Array, and the result is a number.',
      'The loop subtracts each pair of bytes. The cast as number is only for the type checker, and converts nothing.',
      'The letters a and o differ, so the “not equal” test !== succeeds, and the function returns.',
      'The result, 97 − 111, is negative, so crab sorts before crow. Apart from the syntax, the two functions work the same way.',
    ]);
  });
});
