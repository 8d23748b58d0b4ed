import { describe, expect, test } from 'vitest';
import {
  type AsOfAction,
  asOf,
} from '../../../../src/chapters/transactions/mvcc/as-of-scenario.ts';
import {
  bloat,
  KEYS_WRITTEN,
  WRITES_PER_KEY,
} from '../../../../src/chapters/transactions/mvcc/bloat-scenario.ts';
import {
  committedOfTwo,
  withoutTransactions,
} from '../../../../src/chapters/transactions/mvcc/lost-update.ts';
import { SOLUTION } from '../../../../src/chapters/transactions/mvcc/readers-check.ts';
import { readers } from '../../../../src/chapters/transactions/mvcc/readers-scenario.ts';
import { endOf, VERSIONS_MAX } from '../../../../src/chapters/transactions/mvcc/versions.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { eventCaptions, sentencesAfter } from '../sentences.ts';

test.each([asOf, readers, bloat])('$id rewinds', (scenario) => {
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

  test('a compaction reports what it dropped', () => {
    const { state } = resultOfRun(readers, SOLUTION);
    expect(state.dropped).toEqual([1, 4, 8]);
    const said = eventCaptions(readers, SOLUTION);
    expect(said.at(-3)).toBe('The compaction dropped 1, 4 and 8, which no reader can see.');
    expect(said.at(-1)).toBe(
      'The compaction dropped nothing, because a reader can see every remaining version.',
    );
  });

  test.each([{}, { do: 'put', key: 'cow' }, { do: 'compact', marked: ['1'] }, { do: 'close' }])(
    'refuses %j from a link',
    (given) => expect(readers.parse(given)).toBeUndefined(),
  );
});

describe('a forgotten reader', () => {
  const { rounds } = resultOfRun(bloat, bloat.script).state;

  test('retains one version per key, or every version newer than the reader', () => {
    const held = rounds.filter(({ isHeld }) => isHeld);
    for (const [index, { versions, bytes }] of held.entries()) {
      expect(versions.none).toBe(KEYS_WRITTEN);
      expect(versions.exact).toBe(2 * KEYS_WRITTEN);
      expect(versions.oldest).toBe(KEYS_WRITTEN * (1 + WRITES_PER_KEY * (index + 1)));
      expect(bytes.exact).toBeLessThan(2 * bytes.none);
    }
  });

  test('retains nothing once it is closed and a compaction has run', () => {
    const [first, last] = [rounds[0], rounds.at(-1)];
    expect(last?.bytes).toEqual(first?.bytes);
  });
});

test('with two concurrent increments, a plain write is lost and a transaction aborts', () => {
  expect(withoutTransactions()).toBe(6);
  expect(committedOfTwo()).toBe(1);
});

test('raising a price adds a version, which earlier readers ignore', () => {
  expect(sentencesAfter(asOf, (player) => player.act({ do: 'put', key: 'crab' }))).toEqual([
    'Write 9 adds a version that sets crab to $13. It overwrites nothing.',
    'A new reader sees crab at $13. A reader that started earlier ignores write 9, so its result does not change.',
  ]);
});
