// Tests that a failure names its cause. Each test scripts its own run, so none depends on the
// judge's schedules.

import { describe, expect, test } from 'vitest';
import type { Program } from '../../../../src/tools/runner/harness.ts';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';
import { describeReplay } from '../../../../src/workshop/raft/figure/describe.ts';
import { contains } from '../../../../src/workshop/raft/judge/explain/story.ts';
import { failureIn } from '../../../../src/workshop/raft/judge/outcome-failure.ts';
import { expectCall, expectService } from '../../../../src/workshop/raft/judge/progress.ts';
import type { Replay } from '../../../../src/workshop/raft/judge/replay.ts';
import { runPlan, type TestPlan } from '../../../../src/workshop/raft/judge/test-plan.ts';
import type { TestRun } from '../../../../src/workshop/raft/judge/test-run.ts';
import { FIRST_CLIENT } from '../../../../src/workshop/raft/sim/events.ts';
import { raftSolutionOf } from '../../../../src/workshop/raft/solutions.ts';

const PUT = { kind: 'put', key: 'x', value: '' } as const;

function edited(step: number, find: string | RegExp, replace: string): string {
  expect(raftSolutionOf(step)).toMatch(find);
  return raftSolutionOf(step).replace(find, replace);
}

async function replayOf(code: string, given: Partial<TestPlan>): Promise<Replay | undefined> {
  const program = (await programOf(code, 'start')) as Program;
  const plan = { sizes: [3], ending: expectService, ...given };
  const outcome = runPlan(program, plan, { leadersMax: 9, restarts: false }, 0);
  return failureIn(program, outcome)?.replay as Replay | undefined;
}

async function explained(code: string, plan: Partial<TestPlan> = {}): Promise<string> {
  const replay = (await replayOf(code, plan)) as Replay;
  expect(replay.message.length).toBeLessThanOrEqual(300);
  return describeReplay(replay, code);
}

/** Delivers the messages that an action causes among some nodes. The others stay in flight. */
function among(run: TestRun, nodes: readonly number[], act: () => void): void {
  const { scheduler } = run;
  const first = scheduler.cluster.messageCount;
  act();
  for (const { id, to } of scheduler.cluster.inFlight.values())
    if (id >= first && nodes.includes(to)) scheduler.apply({ do: 'deliver', message: id });
}

function timeOut(run: TestRun, node: number, peers: readonly number[], name = 'election'): void {
  among(run, [node, ...peers], () => run.scheduler.apply({ do: 'fire', node, name }));
}

/** Begins a put or retries it. The response is lost. */
function put(run: TestRun, to: number, peers: readonly number[], node = FIRST_CLIENT): void {
  run.scheduler.apply({ do: 'call', node, call: PUT });
  among(run, [to, ...peers], () => run.scheduler.apply({ do: 'request', node, to }));
}

function lateHeartbeat(run: TestRun): void {
  timeOut(run, 1, [2, 3]);
  const message = run.scheduler.cluster.messageCount;
  timeOut(run, 1, [], 'heartbeat');
  put(run, 1, [2]);
  run.scheduler.apply({ do: 'deliver', message });
}

function lateHeartbeatAndTakeover(run: TestRun): void {
  lateHeartbeat(run);
  timeOut(run, 3, [2]);
  put(run, 3, [2], FIRST_CLIENT + 1);
}

describe.each([8, 11])('a follower that always truncates in step %i', (step) => {
  test.each([
    ['a stall', lateHeartbeat, /within 10 seconds/],
    ['a lost write', lateHeartbeatAndTakeover, /State machine safety/],
  ])(
    'is shown deleting an acknowledged entry before %s',
    { tags: 'extended' },
    async (_, faults, symptom) => {
      const code = edited(step, /const firstNew = .*/, 'const firstNew = 0;');
      const text = await explained(code, { faults });
      expect(text).toMatch(symptom);
      expect(text).toMatch(
        /\((delayed|duplicate)\): AppendEntries .*\n.*late message makes S\d delete/,
      );
      expect(text).toMatch(/A late message .* had acknowledged\.\nLine \d+: this\.log\.length =/);
    },
  );
});

test('an acknowledged retry is blamed, not the read after it', { tags: 'extended' }, async () => {
  const retry = 'else if (this.log.at(-1)?.request) this.node.reply(request);';
  const code = edited(11, 'else this.append(', `${retry}\n$&`);
  function faults(run: TestRun): void {
    const node = FIRST_CLIENT;
    timeOut(run, 1, [2, 3]);
    put(run, 1, []);
    put(run, 1, [node]);
    timeOut(run, 2, [3]);
    run.scheduler.apply({ do: 'call', node, call: { kind: 'get', key: PUT.key } });
    among(run, [2, 3, node], () => run.scheduler.apply({ do: 'request', node, to: 2 }));
  }
  expect(await explained(code, { faults })).toMatch(
    /acknowledged put.* before it was committed\.\nLine \d+: else if \(this\.log\.at/,
  );
});

test('a shrunk stall keeps its cause and a majority', { tags: 'extended' }, async () => {
  const code = edited(8, /(cancel\('heartbeat'\);)\s*this.resetElectionTimer\(\);/, '$1');
  function faults(run: TestRun): void {
    timeOut(run, 5, [1, 2]);
    put(run, 5, [1, 2]);
    timeOut(run, 4, []);
    timeOut(run, 4, [5]);
    for (const node of [1, 2]) run.scheduler.apply({ do: 'crash', node });
  }
  const replay = (await replayOf(code, { sizes: [5], faults })) as Replay;
  expect(2 * replay.events.filter(({ type }) => type === 'crash').length).toBeLessThan(
    replay.servers,
  );
  expect(describeReplay(replay, code)).toMatch(
    /stepped down and was left with no timer.*\nLine \d+: this\.role = 'follower'/,
  );
});

test.each([
  ['a wrong number', 7, 'reply(request', 'reply({ ...request, seq: 9 }', /responded to request #9/],
  ['a wrong role', 8, "this.role = 'leader';", '', /its role stayed candidate/],
  ['no response', 7, 'this.node.reply(', 'void (', /applied the request .* never responded/],
  ['a refused vote', 8, 'lastLogIndex >= ', 'lastLogIndex > ', /S\d did not vote for S\d/],
  ['no candidate', 8, "name === 'election'", 'false', /stayed a follower in term 0/],
  ['a cycle', 8, '=== prevLogTerm', '> prevLogTerm', /success: false.*\n.*like this one repeat/],
])(
  'a stall with %s says so, and marks a line',
  { tags: 'extended' },
  async (_, step, find, replace, cause) => {
    const text = await explained(edited(step, find, replace));
    expect(text).toMatch(cause);
    expect(text).toMatch(/^Line \d+/m);
  },
);

test('an entry that a retry appended is not mistaken for the first one', {
  tags: 'extended',
}, async () => {
  const code = edited(
    8,
    'majority(): number {',
    "$& if (this.role === 'leader' && this.currentTerm === 2 && this.log.length === 2) return 1;",
  );
  function faults(run: TestRun): void {
    timeOut(run, 1, [2, 3, 4, 5]);
    put(run, 1, [2, 3, 4, 5]);
    timeOut(run, 2, [1, 3, 4, 5]);
    put(run, 2, [1]);
    timeOut(run, 3, [4, 5]);
    put(run, 3, [4, 5], FIRST_CLIENT + 1);
  }
  expect(await explained(code, { sizes: [5], faults })).toMatch(
    /had reached only \d of \d servers\.\nLine \d+: this\.commitUpTo/,
  );
});

test('a request is not recognized by its value', () => {
  const request = { client: FIRST_CLIENT, seq: 1, call: PUT };
  expect(contains('{"key":"y","value":""}', request)).toBe(false);
  expect(contains('[[101,1,"x",""]]', request)).toBe(true);
});

test('a wrong result in step 1 does not mention linearizability', async () => {
  function ending(run: TestRun): void {
    expectCall(run, PUT);
    expectCall(run, { kind: 'get', key: 'x' });
  }
  const replay = await replayOf(edited(1, '?? null', '|| null'), { sizes: [1], ending });
  expect(replay?.message).toMatch(/^The call get\("x"\) returned null/);
});
