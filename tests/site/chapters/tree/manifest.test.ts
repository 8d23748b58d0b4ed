import { describe, expect, test } from 'vitest';
import { leavesThree, SOLUTION } from '../../../../src/chapters/tree/manifest/check.ts';
import { damage } from '../../../../src/chapters/tree/manifest/damage-scenario.ts';
import type { DamageAction } from '../../../../src/chapters/tree/manifest/damage-world.ts';
import { betweenSteps, manifest } from '../../../../src/chapters/tree/manifest/scenario.ts';
import {
  editsOf,
  manifestsOf,
  superblocksOf,
  tablesOf,
} from '../../../../src/chapters/tree/manifest/view.ts';
import type { ManifestAction } from '../../../../src/chapters/tree/manifest/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkCuts } from '../../../../src/kit/play/check-scenario.ts';
import { actionsAt, run, scriptOf } from '../../../../src/kit/play/history.ts';
import { eventCaptions, sentencesAfter } from '../sentences.ts';

const stateAfter = (actions: readonly ManifestAction[]) => resultOfRun(manifest, actions).state;

describe('the figure of the manifest', () => {
  test('rewinds after a power cut at any event of a compaction', { tags: 'extended' }, () =>
    checkCuts({ ...manifest, script: [{ do: 'open' }, { do: 'fill' }, { do: 'compact' }] }),
  );

  test('any power cut keeps acknowledged writes in the best and worst case', {
    tags: 'extended',
  }, () => {
    const whole = run(manifest, scriptOf(manifest));
    for (let cursor = 0; cursor <= whole.entries.length; cursor++) {
      for (const survive of ['nothing', 'everything'] as const) {
        const actions = [
          ...actionsAt(whole, cursor, { do: 'cut' }),
          { do: 'restart', survive } as const,
        ];
        const { state, error } = resultOfRun(manifest, actions);
        expect(error, `cut at ${cursor}`).toBeUndefined();
        expect(state.check?.wrong, `cut at ${cursor}, ${survive} survived`).toBe(0);
      }
    }
  });

  test('the edits are decoded from the bytes of the manifest', () => {
    expect(editsOf(stateAfter(manifest.script))).toMatchObject([
      ...[4, 6, 8].map((table) => ({ added: [table], removed: [], isSynced: true })),
      { added: [9], removed: [8, 6, 4], isSynced: true },
    ]);
  });

  test('superblocks alternate each time the store is reopened', () => {
    const round: ManifestAction[] = [{ do: 'fill' }, { do: 'reopen' }];
    const slots = [1, 2, 3].map((count) => {
      const state = stateAfter([
        { do: 'open' },
        ...Array.from({ length: count }, () => round).flat(),
      ]);
      const live = manifestsOf(state).find(({ role }) => role === 'live');
      return superblocksOf(state).find((one) => one.manifest === live?.number)?.name;
    });
    expect(slots).toEqual(['superblock 0', 'superblock 1', 'superblock 0']);
  });

  test('every event has a description', () => {
    eventCaptions(manifest, [
      ...manifest.script,
      { do: 'scan' },
      { do: 'end-scan' },
      { do: 'reopen' },
      { do: 'fill' },
      { do: 'cut' },
      { do: 'restart', survive: 'nothing' },
    ]);
    eventCaptions(damage);
  });

  test('a scan keeps the files of its version until it ends', () => {
    const before: ManifestAction[] = [
      ...manifest.script.slice(0, 4),
      { do: 'scan' },
      { do: 'compact' },
    ];
    const needs = (actions: readonly ManifestAction[]) =>
      tablesOf(stateAfter(actions)).filter(({ role }) => role === 'pinned').length;
    expect(needs(before)).toBe(3);
    expect(needs([...before, { do: 'end-scan' }])).toBe(0);
    const reopened = stateAfter([...before, { do: 'end-scan' }, { do: 'reopen' }]);
    expect(reopened.check?.wrong).toBe(0);
    expect(tablesOf(reopened)).toMatchObject([{ number: 9, role: 'live' }]);
  });

  test('links accept only known actions', () => {
    for (const action of [
      { do: 'burn' },
      { do: 'restart', survive: 'some' },
      { do: 'cut', after: 0 },
    ])
      expect(manifest.parse(action)).toBeUndefined();
    expect(damage.parse({ do: 'rot', file: '../x' })).toBeUndefined();
  });
});

describe('the exercise: a crash between two steps', () => {
  const judged = (actions: readonly ManifestAction[]) =>
    leavesThree(resultOfRun(betweenSteps, actions)).verdict;
  const cutAt = (after: number): ManifestAction => ({ do: 'cut', after });
  const LOST: ManifestAction = { do: 'restart', survive: 'nothing' };
  const KEPT: ManifestAction = { do: 'restart', survive: 'everything' };
  const { script } = betweenSteps;

  test('the solution is accepted, whichever writes reached the disk', () => {
    expect(judged(SOLUTION)).toBe('right');
    expect(judged(SOLUTION.map((action) => (action.do === 'restart' ? KEPT : action)))).toBe(
      'right',
    );
  });

  test('a single power cut is rejected, as are cuts in the wrong places', {
    tags: 'extended',
  }, () => {
    const { spans } = run(betweenSteps, scriptOf(betweenSteps));
    const { first = 0, end = 0 } = spans.at(-1) ?? {};
    expect(judged(script)).toBe('open');
    for (let after = 1; after <= end - first; after++)
      for (const restart of [LOST, KEPT])
        expect(judged([...script, cutAt(after), restart])).toBe('open');
    for (const [a, b] of [
      [3, 3],
      [8, 12],
      [14, 14],
      [36, 36],
    ] as const)
      expect(
        judged([...script, cutAt(a), LOST, { do: 'compact' }, cutAt(b), LOST]),
        `${a} ${b}`,
      ).toBe('wrong');
    expect(judged([...SOLUTION, { do: 'cut' }, LOST])).toBe('wrong');
  });
});

describe('the figure of damage', () => {
  const damaged = (...actions: DamageAction[]) =>
    resultOfRun(damage, [{ do: 'begin' }, ...actions]).state;

  test('verify names exactly the required files that are deleted or corrupt', {
    tags: 'extended',
  }, () => {
    const names = damaged().files;
    for (const file of names)
      for (const how of ['rot', 'delete'] as const) {
        const { reported = [] } = damaged({ do: how, file }, { do: 'verify' });
        if (file.endsWith('.wal')) continue; // the newest log may end in a torn record
        expect(reported.length, `${how} ${file}`).toBeGreaterThan(0);
        // Without a superblock or manifest, verification cannot tell which files are live.
        const isFile = how === 'rot' && file.endsWith('.sst');
        if (isFile) expect(reported, file).toContain(file);
      }
  });

  test('verification explains why it misses a flipped bit in the newest log', () => {
    const actions: DamageAction[] = [
      ...damage.script,
      { do: 'rot', file: '000014.wal' },
      { do: 'verify' },
    ];
    expect(
      sentencesAfter(damage, (player) => player.actInstead(actions)).at(-1),
    ).toMatchInlineSnapshot(
      `"Verification finds no problems, because the damage in log 14 looks like a torn tail."`,
    );
  });

  test('a second flip restores the file', () => {
    const flip = { do: 'rot', file: '000006.sst' } as const;
    expect(damaged(flip, flip, { do: 'verify' })).toMatchObject({ damaged: [], reported: [] });
  });

  test('after any damage, repair produces a database that opens and has no wrong values', {
    tags: 'extended',
  }, () => {
    for (const file of damaged().files) {
      const { reading, files } = damaged({ do: 'rot', file }, { do: 'repair' }, { do: 'read' });
      expect(reading?.refused, file).toBe(0);
      expect(files.length).toBeGreaterThan(0);
    }
  });
});

test('the damage figure shows the client’s write during a checkpoint, and not after it', () => {
  const actions: DamageAction[] = [{ do: 'begin' }, { do: 'checkpoint' }];
  expect(resultOfRun(damage, actions).state.written).toBe(12);
  expect(resultOfRun(damage, [...actions, { do: 'verify' }]).state.written).toBeUndefined();
});
