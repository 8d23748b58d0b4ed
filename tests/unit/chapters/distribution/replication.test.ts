import { describe, expect, test } from 'vitest';
import { ANSWER_MS, STAGE_ENDS } from '../../../../src/chapters/distribution/replication/facts.ts';
import { lostCommand } from '../../../../src/chapters/distribution/replication/lose-check.ts';
import {
  figureEight,
  keepOne,
  loseOne,
  replication,
} from '../../../../src/chapters/distribution/replication/scenario.ts';
import { madeBy } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import type { ClusterAction } from '../../../../src/kit/worlds/raft/actions.ts';

/** Terms of each server's log, and its commit index, after so many stages of figure 8. */
function logsAfter(actions: readonly ClusterAction[]) {
  const { state, error } = madeBy(figureEight, actions);
  expect(error).toBeUndefined();
  return state.nodes.map(({ log }) => ({
    terms: log.entries.map(({ term }) => term).join(' '),
    commitIndex: log.commitIndex,
  }));
}
const termsAfter = (stages: number) =>
  logsAfter(figureEight.script.slice(0, stages)).map(({ terms }) => terms);

describe('the figures of the page on replication', () => {
  test('rewind', () => {
    checkRewind(replication);
    checkRewind(figureEight);
    checkRewind(loseOne);
    checkRewind(keepOne);
  });

  test('figure 8 of the paper, stage by stage', () => {
    expect(termsAfter(1)).toEqual(['1 1', '1 1', '1', '1', '1']);
    expect(termsAfter(2)).toEqual(['1 1', '1 1', '1', '1', '1 2']);
    expect(termsAfter(3)).toEqual(['1 1 3', '1 1', '1 1', '1', '1 2']);
    expect(termsAfter(4)).toEqual(['1 1 3', '1 2 4', '1 2 4', '1 2 4', '1 2 4']);
  });

  test('in (c) the entry is on a majority but is not committed', () => {
    for (const { commitIndex } of logsAfter(figureEight.script.slice(0, 3)))
      expect(commitIndex).toBeLessThan(2);
  });

  test('in (e) it is committed along with one of the leader’s own term', () => {
    const actions: ClusterAction[] = [
      ...figureEight.script.slice(0, 3),
      { do: 'stage', stage: '(e) A stays' },
    ];
    const [a, b, c] = logsAfter(actions);
    for (const log of [a, b, c]) {
      expect(log?.terms.startsWith('1 1 3')).toBe(true);
      expect(log?.commitIndex).toBeGreaterThanOrEqual(3);
    }
  });

  test('an unknown stage does nothing', () => {
    const actions: ClusterAction[] = [{ do: 'stage', stage: 'no such' }];
    expect(madeBy(figureEight, actions).error).toBeUndefined();
  });

  test('the numbers in the prose are correct', () => {
    expect(ANSWER_MS).toBeGreaterThan(20);
    expect(ANSWER_MS).toBeLessThan(120);
    expect(STAGE_ENDS).toEqual(STAGE_ENDS.toSorted((a, b) => a - b));
  });

  test('figure 8 loses a command', () => {
    expect(lostCommand(madeBy(figureEight, figureEight.script).entries)).toBeDefined();
  });
});
