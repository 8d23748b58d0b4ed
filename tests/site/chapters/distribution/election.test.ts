import { describe, expect, test } from 'vitest';
import { longestRun } from '../../../../src/chapters/distribution/election/check.ts';
import {
  election,
  equalTimeouts,
  FIRST_LEADER,
  preVote,
} from '../../../../src/chapters/distribution/election/scenario.ts';
import { statusOf } from '../../../../src/chapters/distribution/election/story.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { actionsAt, run, scriptOf } from '../../../../src/kit/play/history.ts';
import { Narration } from '../../../../src/kit/play/narration.ts';
import type { AnyAction } from '../../../../src/kit/play/scenario.ts';
import { leadersOf } from '../../../../src/systems/raft/projection/state.ts';
import { sentencesOf } from './cluster-sentences.ts';

describe('the figures of the page on elections', () => {
  test('the first leader is the one that the script switches off', () => {
    const { state } = resultOfRun(election, election.script.slice(0, 1));
    expect(leadersOf(state).map(({ id }) => id)).toEqual([FIRST_LEADER]);
    const after = resultOfRun(election, election.script).state;
    expect(leadersOf(after)).toHaveLength(1);
    expect(leadersOf(after)[0]?.id).not.toBe(FIRST_LEADER);
  });

  test('the poster shows a new leader, and doesn’t count the votes still in flight', () => {
    const { entries } = run(election, scriptOf(election));
    const cursor = election.poster?.(entries) ?? 0;
    const state = entries.slice(0, cursor).reduce(election.project, election.initial);
    expect(leadersOf(state).map(({ id }) => id)).toEqual([FIRST_LEADER]);
    expect(state.terms[0]?.votes).toHaveLength(3);
    expect(state.network.messages.filter(({ fate }) => fate === 'flying')).toHaveLength(2);
    expect(state.nodes.map((node) => statusOf(state, node))).toEqual([
      'voted for D',
      'voted for D',
      'vote sent',
      'leader',
      'vote sent',
    ]);
    expect(entries.slice(0, cursor).some(({ event }) => event.type === 'raft.commit')).toBe(false);
  });

  test('no step ends with a candidate that has a majority but is not yet the leader', () => {
    const { entries } = run(election, scriptOf(election));
    const stateAt = (cursor: number) =>
      entries.slice(0, cursor).reduce(election.project, election.initial);
    const narration = new Narration(election, run(election, scriptOf(election)), stateAt);
    const votes = election.script
      .flatMap((_, action) => narration.stepsOf(action))
      .flatMap(({ end }) => stateAt(end).nodes.filter(({ role }) => role === 'candidate'))
      .map((candidate) => candidate.votes);
    expect(Math.max(...votes)).toBe(2);
  });

  test('a single candidate wins, both initially and after the leader fails', () => {
    const { entries } = run(election, scriptOf(election));
    const asked = entries.flatMap(({ event, node }) =>
      event.type === 'raft.role' && event.role !== 'follower' ? [`${event.role} ${node}`] : [],
    );
    const next = asked.at(-1)?.at(-1);
    expect(asked).toEqual([
      `candidate ${FIRST_LEADER}`,
      `leader ${FIRST_LEADER}`,
      `candidate ${next}`,
      `leader ${next}`,
    ]);
  });
});

describe('two clusters on one timeline', () => {
  test('events of both clusters are ordered by time', () => {
    const { entries, error } = run(preVote, scriptOf(preVote));
    expect(error).toBeUndefined();
    const times = entries.map(({ timeTicks }) => timeTicks);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(new Set(entries.map(({ event }) => event.side))).toEqual(new Set([0, 1]));
  });

  test('an action in the middle of a run ends the run at that event', () => {
    const whole = run(preVote, scriptOf(preVote));
    for (const cursor of [7, 150, 400]) {
      const actions = actionsAt(whole, cursor, { do: 'crash', node: 3 }, preVote.shorten);
      const again = run(preVote, { ...scriptOf(preVote), actions });
      const crash = again.entries.findIndex(({ event }) => event.type === 'node.crash');
      expect(again.entries.slice(0, cursor)).toEqual(whole.entries.slice(0, cursor));
      expect(crash).toBeGreaterThanOrEqual(cursor);
      expect(again.entries[crash]?.timeTicks).toBe(whole.entries[cursor - 1]?.timeTicks);
    }
  });
});

describe('the exercise: three consecutive terms without a leader', () => {
  test('only consecutive terms count', () => {
    const term = { fromTicks: 0, leaderFromTicks: undefined, rivals: [], votes: [] };
    const split = { ...term, term: 1, leader: 0, candidates: [1, 2] };
    const led = { ...term, term: 2, leader: 1, candidates: [1] };
    expect(longestRun([split, split, led, split, led])).toBe(2);
    expect(longestRun([split, split])).toBe(1); // the last one may still be won
  });
});

describe('the narration', () => {
  const crash = (node: number) => ({ do: 'crash', node, forTicks: 600_000 });

  test('explains why a minority elects no leader', () => {
    expect(sentencesOf(election, crash(4), crash(1), crash(2)).at(-1)).toMatchInlineSnapshot(
      `"No candidate can reach more than 2 of the 5 servers, but a leader needs 3 votes. Each new term fails until a majority is up and connected."`,
    );
  });

  test('blames no split vote where no candidate can reach a majority', () => {
    const isolate = { do: 'isolate', node: 2, forTicks: 600_000 };
    const wait = { do: 'run', ticks: 1_000_000 };
    for (const actions of [
      [crash(4), isolate, crash(1)],
      [crash(4), crash(1), crash(2)],
      [isolate, crash(4), crash(3)],
    ])
      for (const more of [[], [wait], [wait, wait]])
        expect(sentencesOf<AnyAction>(election, ...actions, ...more).join(' ')).not.toContain(
          'split',
        );
  });

  test('reports a split vote, and no winner', () => {
    const text = sentencesOf(equalTimeouts, { do: 'run', ticks: 400_000 }).join(' ');
    expect(text).toMatchInlineSnapshot(
      `"The vote in term 1 was split among A, B, C, D and E, so B times out and starts term 2. The vote of term 2 is split among A, B, C, D and E, so no candidate has 3 votes. No term has had a leader."`,
    );
    expect(text).not.toContain('wins');
  });
});
