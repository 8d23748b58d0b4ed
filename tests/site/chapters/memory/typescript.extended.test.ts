import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { UNUSED, USED } from '../../../../src/chapters/memory/typescript/facts.ts';
import compared from '../../../../src/chapters/memory/typescript/ports/compared.json';
import { COMPARE, PORTS } from '../../../../src/chapters/memory/typescript/ports.ts';
import {
  comparingKeys,
  linesOf,
  PAIRS,
} from '../../../../src/chapters/memory/typescript/scenario.ts';
import { codeOf } from '../../../../src/chapters/memory/typescript/trap-source.ts';
import { outputOf, type TrapName } from '../../../../src/chapters/memory/typescript/traps.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { sentencesAfter } from '../sentences.ts';

const RECORD = 'run node scripts/record-ports.ts';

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

  test.each([
    ['compare.rs', compared.rust],
    ['compare.go', compared.go],
    ['compare.py', compared.python],
    ['Compare.java', compared.java],
  ] as const)('%s: what is shown is what was compiled and run', (file, { sha256 }) => {
    const source = readFileSync(`src/chapters/memory/typescript/ports/${file}`);
    expect(createHash('sha256').update(source).digest('hex'), RECORD).toBe(sha256);
  });

  test.each(PAIRS)('all five agree about %s', (pair) => {
    const { state } = resultOfRun(comparingKeys, [{ do: 'compare', pair }]);
    for (const port of PORTS) expect(port.printed[pair], RECORD).toBe(String(state.result));
    expect(linesOf(state).map((line) => COMPARE.lines[line])).toEqual([
      expect.stringContaining('return'),
    ]);
  });

  test.each(PORTS)('each line of $name has a counterpart', ({ lines, counterparts }) => {
    expect(lines).toHaveLength(counterparts.length);
    const subtraction = lines.findIndex((line) => line.includes('a[i]'));
    expect(COMPARE.lines[counterparts[subtraction] ?? -1]).toContain('a[i]');
  });

  test('the comparison is narrated line by line', () => {
    expect(
      sentencesAfter(comparingKeys, (player) => player.act({ do: 'compare', pair: 'crab:crow' })),
    ).toMatchInlineSnapshot(`
      [
        "A type follows its name: both keys are byte arrays, or Uint8Array, and the result is a number.",
        "The loop subtracts each pair of bytes. The cast as number is only for the type checker, and converts nothing.",
        "The letters a and o differ, so the “not equal” test !== succeeds, and the function returns.",
        "The result, 97 − 111, is negative, so crab sorts before crow. Apart from the syntax, the two functions work the same way.",
      ]
    `);
  });
});
