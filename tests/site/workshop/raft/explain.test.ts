// Tests the explanations of typical mistakes: the property, the cause and the line.

import { expect, test } from 'vitest';
import type { Bug, Edit } from '../../../../mutants/raft-workshop/bugs.ts';
import {
  IMPLEMENTATIONS,
  type Implementation,
  mutantOf,
} from '../../../../mutants/raft-workshop/mutants.ts';
import { firstFailure, messageCountOf } from '../../../../mutants/raft-workshop/verdict.ts';
import { raftHarnessOf } from '../../../../src/workshop/raft/checks.ts';
import { describeReplay } from '../../../../src/workshop/raft/figure/describe.ts';
import { messageText, valueText } from '../../../../src/workshop/raft/judge/explain/text.ts';
import type { Replay } from '../../../../src/workshop/raft/judge/replay.ts';
import { isClient } from '../../../../src/workshop/raft/sim/events.ts';
import { raftSolutionOf } from '../../../../src/workshop/raft/solutions.ts';

const mutant = (bug: Bug) => mutantOf(IMPLEMENTATIONS[0] as Implementation, bug);

/** Runs the cases of a step whose titles match, and returns the replay as text. */
async function explained(code: string, step: number, title = /./): Promise<string> {
  const harness = raftHarnessOf(step);
  const cases = harness.cases.filter((one) => title.test(one.title));
  const replay = (await firstFailure({ ...harness, cases }, code))?.replay as Replay;
  expect(messageCountOf(replay)).toBeLessThanOrEqual(30);
  return describeReplay(replay, code);
}

test('a forgotten vote shows the saved state, and points at the second vote', {
  tags: 'extended',
}, async () => {
  const text = await explained(mutant('does not save the vote'), 9);
  expect(text.match(/ -> /g)).toHaveLength(4);
  expect(text).toMatch(
    /Its saved state is \{currentTerm: 1, votedFor: null, log: \[\]\} \(line \d+\)/,
  );
  expect(text).toMatch(/S\d voted for \S+, restarted, and then voted for \S+ in the same term/);
  expect(text).toMatch(/Line \d+: .*RequestVoteResponse/);
});

test.each<[Bug, RegExp, RegExp]>([
  ['counts a duplicate vote', /duplicated votes/, /2 of 5 servers, which is not a majority/],
  ['counts a late vote from an earlier term', /duplicated votes/, /belongs to an earlier election/],
  ['reads without confirming leadership', /deposed leader serves/, /responded after S\d had won/],
])(
  'the explanation names the cause when a server %s',
  { tags: 'extended' },
  async (bug, title, cause) => {
    expect(await explained(mutant(bug), 11, title)).toMatch(cause);
  },
);

test('a pre-vote is not mistaken for a vote', { tags: 'extended' }, async () => {
  const code = mutantOf(IMPLEMENTATIONS[1] as Implementation, 'counts a duplicate vote');
  expect(await explained(code, 11, /duplicated votes/)).toMatch(/which is not a majority/);
});

test.each<[number, RegExp, RegExp]>([
  [3, /arrived twice/, /reply/],
  [4, /S1 acknowledged .*, but S2 never received it/, /reply/],
  [8, /won term \d although it did not have/, /RequestVoteResponse/],
  [10, /committed an entry from term 1 while leading term 3/, /commitUpTo/],
])(
  'step %i explains why the previous solution fails',
  { tags: 'extended' },
  async (step, cause, line) => {
    const [message, source] = (await explained(raftSolutionOf(step - 1), step))
      .split('\n')
      .slice(-2);
    expect(message).toMatch(cause);
    expect(source).toMatch(line);
  },
);

/** Replaces each text, which must occur in the code. */
function edited(code: string, ...edits: Edit[]): string {
  return edits.reduce((text, [find, replace]) => {
    expect(text).toContain(find);
    return text.replaceAll(find, replace);
  }, code);
}

const withMethods = (methods: string): Edit => ['  persist(): void {', `${methods}\n  persist() {`];
const SEND_HELPER: Edit[] = [
  ['this.node.send(', 'this.post('],
  withMethods('post(to, message) { this.node.send(to, message); }'),
];
const NESTED_HELPERS: Edit[] = [
  ['this.node.send(', 'this.post('],
  withMethods(`post(to, message) { this.transmit(to, message); }
    transmit(to, message) { this.node.send(to, message); }`),
];
/** With an unrecognized log, a deletion shows only in the saved state. */
const UNKNOWN_LOG: Edit[] = [
  ['.log', '.tape'],
  [' log:', ' tape:'],
];
const REPLY_HELPER: Edit[] = [
  ['this.node.reply(', 'this.answer('],
  withMethods('answer(request, result) { this.node.reply(request, result); }'),
];

test.each<[string, Bug, RegExp, Edit[], RegExp]>([
  ['send', 'does not save the vote', /voter restarts/, SEND_HELPER, /post.*RequestVoteResponse/],
  ['a helper', 'does not save the vote', /voter restarts/, NESTED_HELPERS, /RequestVoteResponse/],
  ['reply', 'reads without confirming leadership', /leader serves/, REPLY_HELPER, /this\.answer/],
  ['save', 'always truncates', /entry survives/, UNKNOWN_LOG, /this\.persist\(\)/],
])(
  'the caller of a helper around %s is marked',
  { tags: 'extended' },
  async (_, bug, title, edits, line) => {
    const text = await explained(edited(mutant(bug), ...edits), 11, title);
    expect(text.split('\n').at(-1)).toMatch(line);
  },
);

test('a function that builds one type of message keeps its line, whoever calls it', {
  tags: 'extended',
}, async () => {
  const code = mutant('commits without a majority');
  const replay = (await firstFailure(raftHarnessOf(8), code))?.replay as Replay;
  const lines = replay.events.flatMap(({ type, node, line = 0 }) =>
    type === 'send' && !isClient(node) ? code.split('\n')[line - 1] : [],
  );
  expect(lines).toContain('    this.node.send(peer, {');
  for (const line of lines) expect(line).toMatch(/node\.(send|reply|refuse)/);
});

test('the caller of a helper that sends every response in one format is marked', {
  tags: 'extended',
}, async () => {
  const code = mutantOf(IMPLEMENTATIONS[2] as Implementation, 'does not save the vote');
  expect(await explained(code, 9)).toMatch(/Line \d+: respond\(grants\)/);
});

test('with an outbox, a line of the flush is marked', { tags: 'extended' }, async () => {
  const code = mutantOf(IMPLEMENTATIONS[1] as Implementation, 'does not save the vote');
  expect(await explained(code, 9)).toMatch(/Line \d+: .*(outbox|flush)/);
});

test.each<[Bug, RegExp, RegExp]>([
  ['grants a vote before saving it', /voter restarts/, /sent its vote to S\d and crashed before/],
  [
    'acknowledges entries before saving them',
    /survive restarts/,
    /crashed before saving the entry/,
  ],
])(
  'the verdict names the crash when a server %s',
  { tags: 'extended' },
  async (bug, title, verdict) => {
    expect((await explained(mutant(bug), 9, title)).split('\n').at(-2)).toMatch(verdict);
  },
);

test('a stale read mentions the clocks only if the program reads them', {
  tags: 'extended',
}, async () => {
  const lease = edited(
    raftSolutionOf(11),
    ['this.serveReads();', 'this.leaseEndsMs = Date.now() + 100; this.serveReads();'],
    [
      'this.round++;',
      `if (Date.now() < this.leaseEndsMs && this.termAt(this.commitIndex) === this.currentTerm)
        return this.node.reply(request, this.store.execute(request.call));
      this.round++;`,
    ],
  );
  const title = /deposed leader serves/;
  expect(await explained(lease, 11, title)).toMatch(/Clocks .* had advanced \d+ ms .* only \d+ ms/);
  const direct = mutant('reads without confirming leadership');
  expect(await explained(direct, 11, title)).not.toMatch(/clock/i);
});

test.each<[string, Edit, RegExp]>([
  [
    'sets no timer',
    ["this.node.timer('election'", "void ('election'"],
    /no timer after it started/,
  ],
  ['has a fixed timeout', ['ELECTION_MS_MAX = 400', 'ELECTION_MS_MAX = 200'], /must be random/],
  ['counts no votes', ['this.votes.add(from);', ''], /a majority, voted.*share no variables/],
  ['sends no votes', ['this.node.send(from,', 'void (from,'], /too few.*share no variables/],
])(
  'the advice fits an election that fails because the code %s',
  { tags: 'extended' },
  async (_, edit, advice) => {
    const failed = await firstFailure(
      raftHarnessOf(6, { seeds: 1 }),
      edited(raftSolutionOf(6), edit),
    );
    expect(failed?.message).toMatch(advice);
  },
);

test('a flood marks the line that answers each response with a request', {
  tags: 'extended',
}, async () => {
  const code = edited(raftSolutionOf(11), [
    'this.serveReads();',
    'this.sendAppendEntries(from); this.serveReads();',
  ]);
  expect(await explained(code, 11)).toMatch(/More than 10,000.*\nLine \d+: .*Entries\(from\)/);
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
    '[… 2 more, {term: 1, request: put("x", "vvvvvvvv…vvv")}]',
  );
});
