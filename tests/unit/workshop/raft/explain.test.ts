// What the reader is told about typical mistakes: the property, the cause and the line.

import { expect, test } from 'vitest';
import { raftHarnessOf } from '../../../../src/workshop/raft/checks.ts';
import { describeReplay } from '../../../../src/workshop/raft/figure/describe.ts';
import { messageText, valueText } from '../../../../src/workshop/raft/judge/explain-text.ts';
import type { Replay } from '../../../../src/workshop/raft/judge/replay.ts';
import { raftSolutionOf } from '../../../../src/workshop/raft/solutions.ts';
import type { Bug } from './implementations/bugs.ts';
import { IMPLEMENTATIONS, type Implementation, mutantOf } from './implementations/mutants.ts';
import { firstFailure, messageCountOf } from './implementations/verdict.ts';

const mutant = (bug: Bug) => mutantOf(IMPLEMENTATIONS[0] as Implementation, bug);

/** Runs the cases of a step whose titles match, and returns the replay as text. */
async function explained(code: string, step: number, title = /./): Promise<string> {
  const harness = raftHarnessOf(step);
  const cases = harness.cases.filter((one) => title.test(one.title));
  const replay = (await firstFailure({ ...harness, cases }, code))?.replay as Replay;
  expect(messageCountOf(replay)).toBeLessThanOrEqual(30);
  return describeReplay(replay, code);
}

test('a forgotten vote shows the saved state, and points at the second vote', async () => {
  const text = await explained(mutant('does not save the vote'), 9);
  expect(text.match(/ -> /g)).toHaveLength(4);
  expect(text).toMatch(
    /It had saved only \{currentTerm: 1, votedFor: null, log: \[\]\} \(line \d+\)/,
  );
  expect(text).toMatch(/S\d voted for \S+, restarted, and then voted for \S+ in the same term/);
  expect(text).toMatch(/Line \d+: .*RequestVoteResponse/);
});

test.each<[Bug, RegExp, RegExp]>([
  ['counts a duplicate vote', /duplicated votes/, /2 of 5 servers, which is not a majority/],
  ['counts a late vote from an earlier term', /duplicated votes/, /belongs to an earlier election/],
  ['reads without confirming leadership', /deposed leader serves/, /responded after S\d had won/],
])('the explanation names the cause when a server %s', async (bug, title, cause) => {
  expect(await explained(mutant(bug), 11, title)).toMatch(cause);
});

test('a pre-vote is not mistaken for a vote', async () => {
  const code = mutantOf(IMPLEMENTATIONS[1] as Implementation, 'counts a duplicate vote');
  expect(await explained(code, 11, /duplicated votes/)).toMatch(/which is not a majority/);
});

test.each<[number, RegExp, RegExp]>([
  [3, /arrived twice/, /reply/],
  [4, /S1 acknowledged .*, but S2 never received it/, /reply/],
  [8, /won term \d although it did not have/, /RequestVoteResponse/],
  [10, /committed an entry from term 1 while leading term 3/, /applied/],
])('step %i explains why the previous solution fails', async (step, cause, line) => {
  const [say, source] = (await explained(raftSolutionOf(step - 1), step)).split('\n').slice(-2);
  expect(say).toMatch(cause);
  expect(source).toMatch(line);
});

test.each([
  [{ term: 2, kind: 'vote' }, 'vote', 'term: 2'],
  [['ack', 2, true], 'ack', '[2, true]'],
  [['1.0', [2, ['V', 0]]], 'V', '["1.0", [2, ["V", 0]]]'],
  [{ append: { term: 2 } }, 'append', 'term: 2'],
  ['ping', 'ping', ''],
  [{ term: 2, ok: true }, 'message', 'term: 2, ok: true'],
  [null, 'message', 'null'],
])('the message %j is labeled %s', (value, label, details) => {
  const message = { id: 0, from: 1, to: 2, kind: 'peer', json: JSON.stringify(value) } as const;
  expect(messageText(message)).toEqual({ label, details });
});

test('long values and long logs are abbreviated', () => {
  const request = { client: 101, seq: 1, call: { kind: 'put', key: 'x', value: 'v'.repeat(999) } };
  expect(valueText([{}, {}, { term: 1, request }], 1)).toBe(
    '[… 2 more, {term: 1, request: put("x", "vvvvvvvv…")}]',
  );
});
