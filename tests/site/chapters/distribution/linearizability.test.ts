import { describe, expect, test } from 'vitest';
import { checkLinearizable } from '../../../../engine/check/linearizable.ts';
import {
  answered,
  answersOf,
  type Calls,
  type HistoryName,
  historyOf,
  moved,
  NAMED,
  NAMES,
  rangeOf,
} from '../../../../src/chapters/distribution/linearizability/calls.ts';
import {
  EXERCISE_LEADER,
  SOLUTION,
} from '../../../../src/chapters/distribution/linearizability/check.ts';
import {
  breakLease,
  LEADER,
  leases,
  READ,
  RIGHT_CLOCKS,
} from '../../../../src/chapters/distribution/linearizability/lease-scenario.ts';
import { editor } from '../../../../src/chapters/distribution/linearizability/scenario.ts';
import {
  bestInstants,
  copyOf,
  zonesOf,
} from '../../../../src/chapters/distribution/linearizability/single-copy.ts';
import { inMs, judge } from '../../../../src/chapters/distribution/linearizability/verdict.ts';
import type { EditorAction } from '../../../../src/chapters/distribution/linearizability/world.ts';
import { Random } from '../../../../src/kit/engine.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import type { RaftAction } from '../../../../src/systems/raft/actions.ts';
import { eventsOf } from '../../../../src/systems/raft/pair.ts';
import { eventCaptions } from '../sentences.ts';
import { sentencesOf } from './cluster-sentences.ts';

const verdictOf = (actions: readonly RaftAction[], which: 0 | 1) =>
  judge(eventsOf(resultOfRun(leases, actions).entries, which)).verdict.verdict;

const verdictAfter = (...actions: EditorAction[]) =>
  resultOfRun(editor, actions).state.verdict?.verdict;

describe('the history editor', () => {
  test('rewinds, with every history and every kind of change', () => {
    const picked = NAMES.map((name): EditorAction => ({ do: 'pick', name }));
    checkRewind(editor, {
      ...scriptOf(editor),
      actions: [
        ...picked,
        { do: 'move', call: 0, end: 'answer', byMs: -1 },
        { do: 'move', call: 0, end: 'call', byMs: 2 },
        { do: 'answer', call: 2, value: null },
        { do: 'answer', call: 0, value: '1' },
        { do: 'place', put: 0, tenths: 170 },
        { do: 'move', call: 9, end: 'call', byMs: 1 },
      ],
    });
  });

  test('the named histories have the expected verdicts', () => {
    const expected: Record<HistoryName, string> = {
      'New, then old': 'not linearizable',
      'A stale read': 'not linearizable',
      'All at once': 'linearizable',
      'No answer': 'linearizable',
      'There and back': 'not linearizable',
    };
    for (const name of NAMES) expect(verdictAfter({ do: 'pick', name }), name).toBe(expected[name]);
  });

  test('the script ends with a linearizable history: two calls that touch overlap', () => {
    expect(verdictAfter(...editor.script)).toBe('linearizable');
    expect(verdictAfter(...editor.script.slice(0, 2))).toBe('not linearizable');
  });

  test('each history has a change that reverses the verdict', () => {
    for (const name of NAMES) {
      const before = verdictAfter({ do: 'pick', name });
      const calls = NAMED[name];
      const edits = calls.flatMap((_, call): EditorAction[] => [
        ...answersOf(calls).map((value): EditorAction => ({ do: 'answer', call, value })),
        ...(['call', 'answer'] as const).flatMap((end) =>
          [-9, -7, -5, -3, -1, 1, 3, 5, 7].map(
            (byMs): EditorAction => ({ do: 'move', call, end, byMs }),
          ),
        ),
      ]);
      expect(
        edits.some((edit) => verdictAfter({ do: 'pick', name }, edit) !== before),
        name,
      ).toBe(true);
    }
  });

  test('endpoints stay within their ranges, and every history in range is well formed', () => {
    for (const name of NAMES) {
      const calls = NAMED[name];
      for (const index of calls.keys())
        for (const end of ['call', 'answer'] as const)
          for (let byMs = -16; byMs <= 16; byMs++) {
            const after = moved(calls, index, end, byMs);
            if (!after) continue;
            expect(() => checkLinearizable(historyOf(after))).not.toThrow();
            const ms = end === 'call' ? after[index]?.fromMs : after[index]?.toMs;
            const [low, high] = rangeOf(calls, index, end);
            expect(ms).toBeGreaterThanOrEqual(low);
            expect(ms).toBeLessThanOrEqual(high);
          }
    }
  });

  test('invalid actions in a link are rejected', () => {
    for (const bad of [
      null,
      { do: 'pick', name: 'constructor' },
      { do: 'move', call: 0, end: 'middle', byMs: 1 },
      { do: 'move', call: 0, end: 'call', byMs: 1.5 },
      { do: 'answer', call: 0, value: 'a long value' },
      { do: 'place', put: 2, tenths: 10 },
      { do: 'place', put: 1, tenths: 0.5 },
      { do: 'answer', call: -1, value: null },
    ])
      expect(editor.parse(bad)).toBeUndefined();
  });

  test('explanations give times in milliseconds', () => {
    expect(inMs('c read x = 1 (ticks 5000 to 6500) after all')).toBe(
      'c read x = 1 (5.0 ms to 6.5 ms) after all',
    );
    expect(eventCaptions(editor).join(' ')).not.toMatch(/tick/);
  });
});

describe('the single copy', () => {
  /** Returns the histories that a series of random edits makes from each named history. */
  function editedHistories(editCount: number): Calls[] {
    const random = new Random(1);
    const below = (count: number) => random.below(count);
    return NAMES.flatMap((name) => {
      let calls: Calls = NAMED[name];
      return Array.from({ length: editCount }, () => {
        const call = below(calls.length);
        const edited =
          below(4) === 0
            ? answered(calls, call, [null, '1', '2', '1', '2'][below(5)] ?? null)
            : moved(calls, call, below(2) ? 'call' : 'answer', below(13) - 6);
        calls = edited ?? calls;
        return calls;
      });
    });
  }

  function expectAgreement(histories: readonly Calls[]): void {
    const verdicts = new Set<boolean>();
    for (const calls of histories) {
      const isLinearizable = checkLinearizable(historyOf(calls)).verdict === 'linearizable';
      const instants = bestInstants(calls);
      const zones = zonesOf(calls, instants[0]!);
      const history = JSON.stringify(calls);
      expect(copyOf(calls, instants).wrong.length === 0, history).toBe(isLinearizable);
      expect(
        zones.some(({ wrong }) => wrong.length === 0),
        history,
      ).toBe(isLinearizable);
      verdicts.add(isLinearizable);
    }
    expect(verdicts.size).toBe(2);
  }

  test('explains every read exactly if the checker accepts the history', () => {
    expectAgreement(editedHistories(60));
  });

  test('agrees with the checker after many edits', { tags: 'extended' }, () => {
    expectAgreement(editedHistories(4000));
  });

  test('lets puts that touch take effect in either order', () => {
    const calls = moved(moved(NAMED['All at once'], 0, 'answer', -10)!, 2, 'call', 1)!;
    const bothReadOne = answered(calls, 2, '1')!;
    expect(copyOf(bothReadOne, [2, 2]).wrong).toEqual([]);
    expect(checkLinearizable(historyOf(bothReadOne)).verdict).toBe('linearizable');
  });

  test('keeps an instant within its put', () => {
    const place: EditorAction = { do: 'place', put: 1, tenths: 170 };
    expect(resultOfRun(editor, [editor.script[0]!, place]).state.instants).toEqual([2, 13]);
  });
});

describe('leases compared with ReadIndex', () => {
  test('a slow clock causes a stale read with a lease, but not with ReadIndex', () => {
    expect(verdictOf(leases.script, 0)).toBe('not linearizable');
    expect(verdictOf(leases.script, 1)).toBe('linearizable');
  });

  test('both are correct with accurate clocks', () => {
    expect(verdictOf([...RIGHT_CLOCKS, READ], 0)).toBe('linearizable');
    expect(verdictOf([...RIGHT_CLOCKS, READ], 1)).toBe('linearizable');
  });

  test('the partitioned server is the leader, and it serves reads from its lease', () => {
    const { entries } = run(leases, scriptOf(leases));
    const reads = entries.filter(({ event }) => event.side === 0 && event.type === 'raft.read');
    expect(reads.at(-1)?.node).toBe(LEADER);
    expect(reads.at(-1)?.event).toMatchObject({ lease: true });
    const elsewhere = entries.filter(({ event }) => event.side === 1 && event.type === 'raft.read');
    expect(elsewhere.at(-1)?.node).not.toBe(LEADER);
    expect(elsewhere.at(-1)?.event).toMatchObject({ lease: false });
  });
});

describe('the exercise "break a lease"', () => {
  test('rewinds, the solution too', { tags: 'extended' }, () => {
    checkRewind(breakLease, { ...scriptOf(breakLease), actions: SOLUTION });
  });

  test('the slowed server is the leader', () => {
    const { state } = resultOfRun(breakLease, breakLease.script);
    expect(state.nodes.find(({ role }) => role === 'leader')?.id).toBe(EXERCISE_LEADER);
  });
});

describe('the narration', () => {
  test('of the suggested press tries every instant', () => {
    expect(sentencesOf(editor, { do: 'check' })).toMatchInlineSnapshot(`
      [
        "If x becomes 2 between 5 and 8 ms, c’s read of 1 is wrong.",
        "If x becomes 2 between 8 and 10 ms, b’s read of 2 and c’s read of 1 are wrong.",
        "If x becomes 2 between 10 and 13 ms, b’s read of 2 is wrong.",
        "Not linearizable: every choice of instants leaves a read wrong, so no single copy could have returned these results.",
      ]
    `);
  });

  test('of the leases compares what the two reads return', () => {
    const read = { do: 'get', client: 101, key: 'x', forTicks: 350_000 };
    expect(sentencesOf(leases, read).at(-1)).toMatchInlineSnapshot(
      `"Leases: m’s get returns 1 after 22 ms (a stale read). ReadIndex: m’s get returns 2 after 181 ms."`,
    );
  });
});
