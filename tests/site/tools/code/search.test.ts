import { expect, test } from 'vitest';
import type { AnyTrial } from '../../../../src/kit/play/trial.ts';
import type { CheckedRun } from '../../../../src/tools/code/protocol.ts';
import { search } from '../../../../src/tools/code/search.ts';

const FINDING = { cursor: 1, sentence: '' };

/** Searches words, in which each letter is an action: b breaks a rule, h then harms, e throws. */
function searched(first: string, ...candidates: string[]) {
  const actionsOf = (word: string) => [...word].map((letter) => ({ do: letter }));
  const wordOf = (actions: readonly { do: string }[]) => actions.map((one) => one.do).join('');
  const candidate = (attempt: number) => ({ seed: 1, actions: actionsOf(candidates[attempt]!) });
  let runs = 0;
  const verdict = search(
    { candidate } as unknown as AnyTrial,
    { version: 1, scenario: 'words', seed: 1, actions: actionsOf(first) },
    {
      runOnce(history): CheckedRun {
        const word = wordOf(history.actions);
        const run = { history, entries: [], spans: [], hash: '' };
        if (word.includes('e')) return { run, error: { kind: 'exception', message: word } };
        if (!word.includes('b')) return { run };
        return { run, failure: { broken: FINDING, ...(/b.*h/.test(word) && { harm: FINDING }) } };
      },
      isOutOfTime: () => runs > candidates.length,
      onprogress: (count) => {
        runs = count;
      },
    },
  );
  return [verdict.kind === 'failure' ? wordOf(verdict.run.history.actions) : verdict.kind, runs];
}

test('the search prefers a failure with harm, and shrinking keeps the harm', () => {
  expect(searched('xb', 'x', 'xxbxxhx', 'e')).toEqual(['bh', 3]);
});

test('a broken rule without harm is reported when the time is up', () => {
  expect(searched('x', 'xbx', 'e', 'x')).toEqual(['b', 4]);
});

test('a search without a failure ends at a fault of the edit, or when the time is up', () => {
  expect(searched('x', 'e', 'bh')).toEqual(['error', 2]);
  expect(searched('x', 'h', 'x')).toEqual(['nothing found', 3]);
});
