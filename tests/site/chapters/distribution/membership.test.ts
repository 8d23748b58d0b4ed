import { describe, expect, test } from 'vitest';
import { voteResult } from '../../../../engine/raft/configuration.ts';
import { SOLUTION } from '../../../../src/chapters/distribution/membership/check.ts';
import { currentOf } from '../../../../src/chapters/distribution/membership/quorums.ts';
import {
  byHand,
  configure,
  GROW_PARTITIONED,
  membership,
  REMOVE_C,
} from '../../../../src/chapters/distribution/membership/scenario.ts';
import type { Founders } from '../../../../src/kit/engine.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import type { RaftAction } from '../../../../src/systems/raft/actions.ts';
import { leadersOf, nodeOf } from '../../../../src/systems/raft/projection/state.ts';
import { sentencesOf } from './cluster-sentences.ts';

const grown = (...actions: RaftAction[]) =>
  resultOfRun(membership, [...membership.script, ...actions]);
const remove: RaftAction = { ...REMOVE_C, forTicks: 1_500_000 };

describe('the live cluster', () => {
  test('rewinds, with a change of every kind', { tags: 'extended' }, () => {
    const actions = [
      ...membership.script,
      configure({ voters: [1, 2, 3, 4], learners: [5] }),
      remove,
    ];
    checkRewind(membership, { ...scriptOf(membership), actions });
  });

  test('the poster precedes the change, which passes through a joint configuration', () => {
    const { entries, state } = grown();
    const first = entries.find(({ event }) => event.type === 'raft.configuration');
    expect(first?.index).toBeGreaterThan(membership.poster?.(entries) ?? Number.NaN);
    expect(first?.event).toMatchObject({
      configuration: { voters: [1, 2, 3, 4, 5], outgoing: [1, 2, 3] },
    });
    for (const { configuration } of state.nodes)
      expect(configuration).toMatchObject({ voters: [1, 2, 3, 4, 5], outgoing: [] });
  });

  test('removing one server needs no joint configuration', () => {
    const before = grown().entries.length;
    const { entries, state } = grown(configure({ voters: [1, 2, 3, 4], learners: [] }));
    expect(currentOf(state).voters).toEqual([1, 2, 3, 4]);
    const since = entries.slice(before).map(({ event }) => event);
    for (const event of since)
      if (event.type === 'raft.configuration') expect(event.configuration.outgoing).toEqual([]);
  });

  test('a removed leader steps down, and another leads', () => {
    const [old] = leadersOf(grown().state);
    const { state, entries } = grown(remove);
    expect(
      entries.some(({ event }) => event.type === 'raft.role' && event.reason === 'removed'),
    ).toBe(true);
    expect(currentOf(state).voters).not.toContain(old?.id);
    expect(leadersOf(state)[0]?.id).not.toBe(old?.id);
    expect(leadersOf(state)).toHaveLength(1);
  });

  test('a learner gets the log, and has no vote', () => {
    const { state } = grown(
      configure({ voters: [1, 2, 3], learners: [] }),
      configure({ voters: [1, 2, 3], learners: [4] }),
    );
    expect(currentOf(state)).toMatchObject({ voters: [1, 2, 3], learners: [4] });
    const last = (id: number) => {
      const { base, entries } = nodeOf(state, id)!.log;
      return base + entries.length;
    };
    expect(last(4)).toBe(last(leadersOf(state)[0]!.id));
  });

  test('the buttons are distinct, and none requests the current configuration', () => {
    for (const actions of [[], [remove], [configure({ voters: [1, 2, 3], learners: [5] })]]) {
      const { state } = grown(...actions);
      const buttons = membership.buttons(state).map(({ action }) => JSON.stringify(action));
      const { voters } = currentOf(state);
      expect(buttons).not.toContain(JSON.stringify(configure({ voters })));
      expect(new Set(buttons).size).toBe(buttons.length);
    }
  });
});

/** Returns the minimal sets of servers whose votes win an election. */
function quorumsOf({ voters, outgoing = [] }: Founders): number[][] {
  const configuration = { voters, outgoing, learners: [], learnersNext: [], autoLeave: false };
  const wins = (ids: number[]) =>
    voteResult(configuration, new Map(ids.map((id) => [id, true]))) === 'won';
  const all = [...new Set([...voters, ...outgoing])];
  return Array.from({ length: 2 ** all.length }, (_, set) =>
    all.filter((_, bit) => ((set >>> bit) & 1) === 1),
  ).filter((ids) => wins(ids) && !ids.some((left) => wins(ids.filter((id) => id !== left))));
}

describe('majorities', () => {
  const old = { voters: [1, 2, 3] };
  const disjointPairs = (a: Founders, b: Founders): number =>
    quorumsOf(a).flatMap((one) =>
      quorumsOf(b).filter((other) => !one.some((id) => other.includes(id))),
    ).length;

  test('match the engine’s quorums', () => {
    expect(quorumsOf(old)).toEqual([
      [1, 2],
      [1, 3],
      [2, 3],
    ]);
    expect(quorumsOf({ voters: [1, 2, 3, 4, 5] })).toHaveLength(10);
  });

  test('can be disjoint in a direct change, but not in a single-server or joint change', () => {
    const [three, four, five] = [3, 4, 5].map((n) => ({
      voters: Array.from({ length: n }, (_, i) => i + 1),
    }));
    expect(disjointPairs(three!, five!)).toBe(3);
    expect(disjointPairs(three!, four!)).toBe(0);
    expect(disjointPairs(four!, five!)).toBe(0);
    const joint = { ...five!, outgoing: three!.voters };
    expect(disjointPairs(three!, joint)).toBe(0);
    expect(disjointPairs(joint, five!)).toBe(0);
  });
});

describe('the direct membership change', () => {
  test('rewinds', () => {
    checkRewind(byHand, { ...scriptOf(byHand), actions: SOLUTION });
  });

  test('every button does something', () => {
    const { state, entries } = resultOfRun(byHand, SOLUTION.slice(0, 4));
    for (const { action } of byHand.buttons(state))
      expect(resultOfRun(byHand, [...SOLUTION.slice(0, 4), action]).entries.length).toBeGreaterThan(
        entries.length,
      );
  });
});

describe('the narration', () => {
  test('of the suggested press counts both majorities', () => {
    expect(sentencesOf(membership, configure({ voters: [1, 2, 3, 4, 5] }))).toMatchInlineSnapshot(`
      [
        "C appends a joint configuration, which lists the old and new sets of voters. Decisions now need a majority of each.",
        "With B and C, a majority of the old set has the change. The change must also reach 3 of the 5 servers in the new set.",
        "Both majorities have stored the joint configuration, so C commits it.",
        "C then replicates a second entry, which lists only the new set.",
        "The voters are now A, B, C, D and E, and a majority is 3 of 5. In between, a decision needed a majority of both sets.",
      ]
    `);
  });

  test('ends on the missing majority if A and B are cut off', () => {
    expect(sentencesOf(membership, GROW_PARTITIONED).at(-1)).toMatchInlineSnapshot(
      `"With C, D and E, a majority of the new set has the change. The change must also reach 2 of the 3 servers in the old set."`,
    );
  });
});
