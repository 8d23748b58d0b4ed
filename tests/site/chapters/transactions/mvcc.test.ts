import { describe, expect, test } from 'vitest';
import {
  type AsOfAction,
  asOf,
} from '../../../../src/chapters/transactions/mvcc/as-of-scenario.ts';
import { bloat } from '../../../../src/chapters/transactions/mvcc/bloat-scenario.ts';
import { SOLUTION } from '../../../../src/chapters/transactions/mvcc/readers-check.ts';
import { readers } from '../../../../src/chapters/transactions/mvcc/readers-scenario.ts';
import { endOf, VERSIONS_MAX } from '../../../../src/chapters/transactions/mvcc/versions.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { eventCaptions, sentencesAfter } from '../sentences.ts';

test.each([asOf, readers, bloat])('$id rewinds', { tags: 'extended' }, (scenario) => {
  checkRewind<unknown, never, unknown, never>(scenario as never);
});

describe('readers of every version', () => {
  test('each reader sees the one bar of a key that its column crosses', () => {
    const { versions, found } = resultOfRun(asOf, asOf.script).state;
    expect(found).toHaveLength(versions.length);
    for (const [index, its] of found.entries()) {
      const at = index + 1;
      const met = versions.filter(
        (version) =>
          version.value !== null &&
          version.sequence <= at &&
          (endOf(versions, version) ?? VERSIONS_MAX) > at,
      );
      expect([...its].sort()).toEqual(met.map(({ sequence }) => sequence));
    }
  });

  test('later writes do not change what old readers see', () => {
    const more: AsOfAction[] = [
      { do: 'put', key: 'crab' },
      { do: 'delete', key: 'eel' },
      { do: 'put', key: 'eel' },
    ];
    const before = resultOfRun(asOf, asOf.script).state.found;
    const after = resultOfRun(asOf, [...asOf.script, ...more]).state.found;
    expect(after.slice(0, before.length)).toEqual(before);
  });

  test('no writes are offered when the grid is full, and a key can be deleted only once', () => {
    const { state } = resultOfRun(asOf, [...asOf.script, { do: 'delete', key: 'eel' }]);
    expect(asOf.buttons(state).map(({ unavailable }) => unavailable)).toEqual([
      undefined,
      'There is no eel to delete.',
    ]);
    const full = Array.from(
      { length: VERSIONS_MAX },
      (): AsOfAction => ({ do: 'put', key: 'eel' }),
    );
    for (const { unavailable } of asOf.buttons(resultOfRun(asOf, full).state))
      expect(unavailable).toContain('no room');
  });
});

describe('readers and compaction', () => {
  test('rewinds through compactions', () => {
    checkRewind(readers, { ...scriptOf(readers), actions: SOLUTION });
  });

  test('a compaction reports what it dropped', { tags: 'extended' }, () => {
    const { state } = resultOfRun(readers, SOLUTION);
    expect(state.dropped).toEqual([1, 4, 8]);
    const said = eventCaptions(readers, SOLUTION);
    expect(said.at(-3)).toMatchInlineSnapshot(
      `"The compaction dropped 1, 4 and 8, which no reader can see."`,
    );
    expect(said.at(-1)).toMatchInlineSnapshot(
      `"The compaction dropped nothing, because a reader can see every remaining version."`,
    );
  });

  test.each([{}, { do: 'put', key: 'cow' }, { do: 'compact', marked: ['1'] }, { do: 'close' }])(
    'refuses %j from a link',
    (given) => expect(readers.parse(given)).toBeUndefined(),
  );
});

test('a write is narrated for the reader that the slider selected', () => {
  const said = sentencesAfter(asOf, (player) =>
    player.actInstead([...asOf.script, { do: 'read', at: 6 }, { do: 'put', key: 'crab' }]),
  );
  expect(said.at(-1)).toMatchInlineSnapshot(
    `"A new reader sees crab at $13. The reader at 6 ignores write 9, which came after it started, so its result does not change."`,
  );
});

test('after a lost update, each reader sees its own version of the repeated price', () => {
  const { found } = resultOfRun(asOf, [...asOf.script, { do: 'race', isChecked: false }]).state;
  expect(found.slice(-3).map(([crab]) => crab)).toEqual([8, 9, 10]);
});
