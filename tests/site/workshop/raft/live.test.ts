// Tests the live Raft cluster without a browser: the run, its views, and the player that follows it.

import { describe, expect, test } from 'vitest';
import type { Program } from '../../../../src/tools/runner/harness.ts';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';
import { failureOf } from '../../../../src/workshop/raft/judge/failure.ts';
import { choicesOf } from '../../../../src/workshop/raft/live/code-choices.ts';
import { cargoOf } from '../../../../src/workshop/raft/live/run/cargo.ts';
import { LiveRun } from '../../../../src/workshop/raft/live/run/live-run.ts';
import { summaryOf } from '../../../../src/workshop/raft/live/run/saved-state.ts';
import { RUN_MS_MAX, SAMPLES_MAX } from '../../../../src/workshop/raft/live/run/setup.ts';
import { narrate } from '../../../../src/workshop/raft/live/view/narration.ts';
import { raftSolutionOf } from '../../../../src/workshop/raft/solutions.ts';

async function runOf(code: string, servers = 3, toMs = 1_000): Promise<LiveRun> {
  const run = new LiveRun((await programOf(code, 'start')) as Program, servers);
  run.advanceTo(toMs);
  return run;
}

const wait = (run: LiveRun, ms: number): void => run.advanceTo(run.nowMs + ms);
const leadersOf = ({ view }: LiveRun) => view.servers.filter(({ isLeader }) => isLeader);
/** Returns the caption without its servers and numbers, which vary between the cases of a test. */
const captionOf = ({ view }: LiveRun) => narrate(view).replace(/S?\d+((, | and )S\d+)*/g, '_');

describe('a live run', () => {
  test.each([3, 5])('serves calls on %i servers while a majority is up', async (servers) => {
    const run = await runOf(raftSolutionOf(11), servers);
    for (let killed = 1; 2 * killed < servers; killed++) {
      const { leader, callCount } = run.view;
      run.act({ do: 'kill' });
      expect(run.marks.at(-1)?.name).toContain(`${leader} killed`);
      expect(captionOf(run)).toMatchInlineSnapshot(
        `"Without a leader, calls wait until a server’s timer (the bar) expires and that server wins an election."`,
      );
      wait(run, 1_500);
      expect(run.view.leader).toBeDefined();
      expect(run.view.callCount).toBeGreaterThan(callCount + 3);
    }
    run.act({ do: 'kill' });
    wait(run, 100);
    const { callCount } = run.view;
    wait(run, 1_000);
    expect(run.view.callCount).toBe(callCount);
    expect(captionOf(run)).toMatchInlineSnapshot(
      `"_ are off, so there is no majority and nothing may commit. Select a server to start it again."`,
    );
    run.act({ do: 'repair' });
    wait(run, 1_500);
    expect(run.view.callCount).toBeGreaterThan(callCount);
    expect(run.violation).toBeUndefined();
  });

  test.each([8, 11])(
    'shows an isolated leader of solution %i until it is deposed',
    async (step) => {
      const run = await runOf(raftSolutionOf(step));
      const old = run.view.leader as number;
      run.act({ do: 'isolate', node: old });
      expect(captionOf(run)).toMatchInlineSnapshot(
        `"_ leads term _ but can’t reach a majority, so it must not commit anything new. The other servers should elect a new leader."`,
      );
      wait(run, 1_000);
      expect(run.view.leader).not.toBe(old);
      // Solution 8 saves no term, so the view can't tell whether the old leader has stepped down.
      expect(leadersOf(run)).toHaveLength(step === 8 ? 1 : 2);
      run.act({ do: 'repair' });
      wait(run, 500);
      expect(leadersOf(run)).toHaveLength(1);
    },
  );

  test('holds an election when one cable to the leader is cut', async () => {
    const run = await runOf(raftSolutionOf(11));
    const [leader] = leadersOf(run);
    run.act({ do: 'link', between: [leader!.id, (leader!.id % 3) + 1], isCut: true });
    wait(run, 1_200);
    expect(run.view.servers[leader!.id - 1]?.term).toBeGreaterThan(leader!.term!);
  });

  test('keeps every message in flight long enough to be seen', async () => {
    const views = (await runOf(raftSolutionOf(11))).takeFrames().map(({ view }) => view);
    const messages = views.flatMap((view) => view.messages);
    const ticks = messages.map(({ sentAtTicks, arrivesAtTicks }) => arrivesAtTicks - sentAtTicks);
    expect([Math.min(...ticks), Math.max(...ticks)]).toEqual([15_000, 20_000]);
  });

  test('repeats itself after a rewind, until a new action replaces the later ones', async () => {
    const run = await runOf(raftSolutionOf(11));
    run.act({ do: 'kill' });
    wait(run, 700);
    run.act({ do: 'repair' });
    wait(run, 300);
    const again = run.rewoundTo(600);
    while (again.nowMs < run.nowMs) wait(again, 1);
    expect(again.recording).toEqual(run.recording);
    expect(again.view).toEqual(run.view);

    const branch = run.rewoundTo(600);
    branch.act({ do: 'link', between: [1, 101], isCut: true });
    branch.advanceTo(run.nowMs);
    expect(branch.marks).toHaveLength(1);
    expect(branch.view.servers.every(({ isUp }) => isUp)).toBe(true);
  });

  test('stops when servers that save nothing are all restarted', async () => {
    const run = await runOf(raftSolutionOf(8));
    for (const node of [1, 2, 3]) run.act({ do: 'crash', node });
    run.act({ do: 'repair' });
    wait(run, 2_000);
    expect(run.violation?.property).toMatch(/election safety|state machine safety/);
    expect(run.nowMs).toBeLessThan(2_000);
  });

  test('has a short replay if it fails after a long healthy period', {
    tags: 'extended',
  }, async () => {
    const program = (await programOf(raftSolutionOf(8), 'start')) as Program;
    const run = new LiveRun(program, 3);
    run.advanceTo(25_000);
    for (const node of [1, 2, 3]) run.act({ do: 'crash', node });
    wait(run, 100);
    run.act({ do: 'repair' });
    wait(run, 2_000);
    const { replay } = failureOf(program, run.recording, run.violation!);
    expect(replay.events.length).toBeLessThan(60);
  });

  test('crowns a restarted server that has forgotten a later term', async () => {
    const run = await runOf(`export function start(node) {
      if (node.id === 1) node.leads(1);
      if (node.id === 2) node.leads(2);
      return { onRequest() {} };
    }`);
    expect(leadersOf(run).map(({ id }) => id)).toEqual([2]);
    run.act({ do: 'kill' });
    run.act({ do: 'crash', node: 1 });
    run.act({ do: 'start', node: 1 });
    expect(run.view.leader).toBe(1);
  });

  test('stops at the first stale read', async () => {
    const code = 'export const start = (node) => ({ onRequest: (one) => node.reply(one, null) });';
    const run = await runOf(code, 3, 5_000);
    expect(run.violation?.property).toBe('linearizability');
    expect(run.violation?.evidence.at(-1)?.atMs).toBe(run.nowMs);
  });

  test('stops a flood of messages', async () => {
    const run = await runOf(`export function start(node) {
      const flood = () => node.peers.forEach((peer) => node.send(peer, 'again'));
      flood();
      return { onRequest() {}, onMessage: flood };
    }`);
    expect(run.limit).toContain('in flight');
  });

  test('ends at its time limit, and keeps only the latest frames and output', async () => {
    const code = 'export const start = () => ({ onRequest: ({ seq }) => console.log(seq) });';
    const run = await runOf(code, 3, 2 * RUN_MS_MAX);
    expect(run.nowMs).toBe(RUN_MS_MAX);
    expect(run.limit).toContain('30 simulated seconds');
    expect(run.takeFrames()).toHaveLength(SAMPLES_MAX);
    expect(run.view.output).toHaveLength(30);
    expect(run.view.output.at(-1)).toMatch(/^29\.\d+ .+: 1$/);
  });
});

test.each([
  ['{"term":3,"log":[1,2],"seen":{}}', 'term: 3, log: [2 items], seen: {…}', 3],
  ['{"lastTerm":2,"currentTerm":4}', 'lastTerm: 2, currentTerm: 4', 4],
  ['[7,2,[[1],[2],[3]]]', '[7, 2, [… 2 more, [3]]]', undefined],
  ['null', 'null', undefined],
])('summarizes the saved state %s', (json, text, term) => {
  expect(summaryOf(json)).toEqual({ text, term });
});

test.each([
  ['{"type":"vote","term":2}', 'vote'],
  ['[2,1]', '[2, 1]'],
  ['[2,3,100,[[1],[2]],100,2]', '[2, 3, 100, [[1],…'],
])('labels the message %s', (json, label) => {
  expect(cargoOf({ id: 0, from: 1, to: 2, kind: 'peer', json }, []).label).toBe(label);
});

test('offers the reader’s code first, if it has a replicated log', () => {
  const labelsOf = (passed: number, draft: string) =>
    choicesOf({ passed: { step: passed, code: 'a' }, draft: { step: passed + 1, code: draft } })
      .slice(0, 2)
      .map(({ label }) => label);
  expect(labelsOf(8, 'b')).toEqual(['My step 8 code', 'My step 9 draft']);
  expect(labelsOf(8, 'a')).toEqual(['My step 8 code', 'Step 11 solution']);
  expect(labelsOf(5, 'b')).toEqual(['Step 11 solution', 'Step 10 solution']);
});
