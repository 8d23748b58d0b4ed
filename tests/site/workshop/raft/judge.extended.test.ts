// Tests what the Raft judge says about typical mistakes in the early steps, and about programs that
// would otherwise run forever. The mutants of the last step are in implementations/.

import { describe, expect, test } from 'vitest';
import { firstFailure } from '../../../../mutants/raft-workshop/verdict.ts';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';
import { raftHarnessOf } from '../../../../src/workshop/raft/checks.ts';
import { raftSolutionOf } from '../../../../src/workshop/raft/solutions.ts';

type Mistake = readonly [
  name: string,
  step: number,
  find: string,
  replace: string,
  message: RegExp,
];

async function expectSay([, step, find, replace, message]: Mistake): Promise<void> {
  const solution = raftSolutionOf(step);
  expect(solution).toContain(find);
  const failure = await firstFailure(raftHarnessOf(step), solution.replace(find, replace));
  expect(failure?.message).toMatch(message);
  // The runner cuts a longer message short.
  expect(failure?.message.length).toBeLessThanOrEqual(300);
}

const named = (mistakes: readonly Mistake[]) => mistakes.map((one) => [one[0], one] as const);

const RETRY_TIMER = "this.node.timer('retry', RETRY_MS);";
const ACCEPTS = 'this.matchIndex.set(from, message.index);';
const BEAT = "this.node.timer('heartbeat', HEARTBEAT_MS);";

describe('the judge explains', () => {
  test.each(
    named([
      ['an empty string read as null', 1, '?? null', '|| null', /^The call .* returned/],
      ['a request without a response', 1, 'this.node.reply(', 'void (', /no message was lost/],
      [
        'a client that gives up',
        2,
        RETRY_TIMER,
        `if ((this.tries = (this.tries ?? 0) + 1) < 50) ${RETRY_TIMER}`,
        /must retry/,
      ],
      ['an async state machine', 1, '  execute(call', '  async execute(call', /promise/],
      [
        'a response to an earlier call',
        2,
        ' || seq !== this.seq',
        '',
        /with the response to request/,
      ],
      ['a second response', 2, '!this.call || seq', 'seq', /no call is in progress/],
      ['rapid retries', 2, 'RETRY_MS = 50', 'RETRY_MS = 15', /more than 50 requests/],
      [
        'retries after the call',
        2,
        "this.call = undefined;\n    this.node.cancel('retry');",
        'this.seq++;',
        /no call was in progress/,
      ],
      ['a stale response', 3, ' || seq !== this.seq', '', /returned/],
      ['a late request', 3, 'seq < latest.seq', 'false', /arrived twice/],
      [
        'a quorum that is too small',
        5,
        '/ 2) + 1;',
        '/ 2) || 1;',
        /must wait until . different servers/,
      ],
      [
        'a duplicate acknowledgment',
        5,
        ACCEPTS,
        `${ACCEPTS} this.matchIndex.set((from % 4) + 2, message.index);`,
        /must wait until/,
      ],
      [
        'a leader that is not reported',
        6,
        'this.node.leads(',
        'void (',
        /never called node\.leads/,
      ],
      ['slow heartbeats', 6, 'HEARTBEAT_MS = 50', 'HEARTBEAT_MS = 500', /heartbeats must prevent/],
      ['entries that are not reported', 7, 'this.node.applied(', 'void (', /node\.applied\(index/],
      [
        'followers that do not apply',
        7,
        'Math.min(leaderCommit, index)',
        '0',
        /S\d did not within/,
      ],
      [
        'an unlimited batch',
        10,
        'ENTRIES_PER_MESSAGE = 2',
        'ENTRIES_PER_MESSAGE = 99',
        /limit is 4000/,
      ],
    ]),
  )('%s', (_, mistake) => expectSay(mistake));
});

describe('the judge stops', () => {
  test.each(
    named([
      [
        'a flood of messages',
        7,
        "if (this.role !== 'leader') return;",
        'this.sendAppendEntries(from);',
        /10,000 messages/,
      ],
      ['a handler that sends forever', 6, BEAT, 'for (;;) this.node.send(1, {});', /500 messages/],
      ['a handler that logs forever', 6, BEAT, 'for (;;) console.log(1);', /5000 calls/],
      ['an infinite loop', 6, BEAT, 'for (;;) {}', /still running/],
      ['a timer without a delay', 6, BEAT, "this.node.timer('heartbeat', 0);", /fired more than/],
      [
        'timers that pile up',
        6,
        BEAT,
        "for (let i = 0; ; i++) this.node.timer('t' + i, 1e6);",
        /1000 timers/,
      ],
      [
        'a huge saved state',
        6,
        BEAT,
        `${BEAT} this.node.save((this.s = [this.s, this.s]));`,
        /A saved state has/,
      ],
      ['a huge message', 6, BEAT, "this.node.send(1, 'x'.repeat(1e6));", /A message has 1,000,002/],
    ]),
  )('%s', (_, mistake) => expectSay(mistake));
});

test('a failure is the same every time', async () => {
  const judge = () => firstFailure(raftHarnessOf(3), raftSolutionOf(2));
  const failure = await judge();
  expect(failure?.replay?.events.length).toBeGreaterThan(0);
  expect(await judge()).toEqual(failure);
});

test('a case reports its progress after each seed', async () => {
  const program = await programOf(raftSolutionOf(1), 'start');
  if ('message' in program) throw new Error(program.message);
  const fractions: number[] = [];
  const [first] = raftHarnessOf(1, { seeds: 4 }).cases;
  await first?.run(program.restart(), program, (fraction) => fractions.push(fraction));
  expect(fractions).toEqual([0.25, 0.5, 0.75, 1]);
});

/** Returns a step's solution with each text replaced. */
function edited(step: number, ...edits: (readonly [find: string, replace: string])[]): string {
  return edits.reduce((code, [find, replace]) => {
    expect(code).toContain(find);
    return code.replace(find, replace);
  }, raftSolutionOf(step));
}

test('a program without onRequest passes the step that has no clients', async () => {
  const code = edited(6, ['onRequest(', 'unused(']);
  expect(await firstFailure(raftHarnessOf(6, { seeds: 3 }), code)).toBeUndefined();
  const failure = await firstFailure(raftHarnessOf(7), code);
  expect(failure?.message).toMatch(/needs a function onRequest/);
});

test('a read lease fails, because the servers’ clocks run at different speeds', async () => {
  const code = edited(
    11,
    // A follower doesn't vote for 190 ms after a heartbeat.
    [
      'if (message.term < this.currentTerm) return;',
      `if (message.term < this.currentTerm) return;
      if (message.type === 'AppendEntries') this.heardMs = Date.now();
      if (message.type === 'RequestVote' && Date.now() < this.heardMs + 190) return;`,
    ],
    // A round is its send time, and the leader's lease lasts 150 ms from a confirmed round.
    ['broadcast(): void {', 'broadcast(): void { this.round = Math.max(this.round, Date.now());'],
    [
      'this.round++;',
      `const leaseEndMs = this.reachedByMajority(this.round, this.ackedRound) + 150;
      if (this.termAt(this.commitIndex) === this.currentTerm && Date.now() < leaseEndMs)
        return this.node.reply(request, this.store.execute(request.call));
      this.round++;`,
    ],
  );
  const failure = await firstFailure(raftHarnessOf(11), code);
  expect(failure).toMatchObject({ title: 'a deposed leader serves no stale value' });
  expect(failure?.message).toMatch(/Linearizability/);
});
