// Verdicts and diagrams for histories with known results.

import { describe, expect, test } from 'vitest';
import { checkLinearizable } from '../../../engine/check/linearizable.ts';
import { expectGolden } from '../../support/golden.ts';
import { CASES } from './cases.ts';
import { drawHistory } from './draw.ts';
import { printPicture } from './print-picture.ts';
import { historyOf } from './transcript.ts';

describe('a history', () => {
  test.each(CASES)('$name: $verdict', ({ verdict, transcript }) => {
    const history = historyOf(transcript);
    const judged = checkLinearizable(history);
    expect(judged.verdict, printPicture(drawHistory(history, judged))).toBe(verdict);
  });

  test('with no operations is linearizable', () => {
    expect(checkLinearizable([])).toEqual({ verdict: 'linearizable', witnesses: [], steps: 0 });
  });
});

test('has the expected diagram and explanation', () => {
  const pictures = CASES.map(({ name, transcript }) => {
    const history = historyOf(transcript);
    return `# ${name}\n\n${printPicture(drawHistory(history, checkLinearizable(history)))}`;
  });
  expectGolden('check/histories.txt', pictures.join('\n\n'));
});
