// Plays the live cluster as the page does, and compares each displayed caption with the chart, the
// commit count and the map in every frame, including those in which the pacer holds it.

import { describe, expect, test } from 'vitest';
import { CaptionPacer } from '../../../src/kit/play/caption-pacer.ts';
import { readingMs } from '../../../src/kit/play/pace.ts';
import { machineName } from '../../../src/kit/text/names.ts';
import { LiveRun } from '../../../src/labs/live/run/live-run.ts';
import { SANDBOX } from '../../../src/labs/live/run/sandbox.ts';
import { kill, repairs, slowDisk } from '../../../src/labs/live/view/faults.ts';
import { narrate } from '../../../src/labs/live/view/narration.ts';
import type { DatabaseAction } from '../../../src/systems/database/actions.ts';
import { throughputOf } from '../../../src/systems/database/draw/chart.ts';
import { leadersOf } from '../../../src/systems/raft/projection/state.ts';

const FRAME_MS = 250;

/** An action, a press on "Repair all", or the seconds of playback to wait. */
type Step = DatabaseAction | 'repair' | number;

const unplug = (node: number): Step => ({ do: 'crash', node });
const cut = (a: number, b: number): Step => ({ do: 'link', between: [a, b], isCut: true });
const move: Step = {
  do: 'command',
  node: 100,
  command: { admin: 'move', key: 'account/0002', from: 11, to: 15 },
};

const rateOf = ({ samples }: LiveRun): number =>
  throughputOf(samples, SANDBOX.sampleTicks).at(-1) ?? 0;

function check(caption: string, run: LiveRun, newCommits: number): void {
  const { cluster } = run.state;
  const leader = /(?:[Tt]he (?:new |reelected )?leader, )([ABC])/.exec(caption)?.[1];
  if (leader) expect(machineName(leadersOf(cluster)[0]?.id ?? 0), caption).toBe(leader);
  const off = /(\w+) (?:is off,|has crashed)/.exec(caption)?.[1];
  const world = cluster.nodes.find(({ id }) => machineName(id) === off)?.machine;
  if (off) expect(world, caption).toBe('down');
  if (/commit again|Each coin/.test(caption)) expect(rateOf(run), caption).toBeGreaterThan(0);
  // The count can lead the chart by one sample, in which up to three clients commit.
  if (/throughput falls (until|to zero)|resume once/.test(caption))
    expect(newCommits, caption).toBeLessThanOrEqual(3);
}

/** Returns the captions in the order of their appearance. */
function captionsOf(steps: readonly Step[]): string[] {
  const run = new LiveRun(SANDBOX);
  run.advanceTo(run.openTicks);
  const pacer = new CaptionPacer();
  const shown: { text: string; untilMs: number; commits: number }[] = [];
  const frame = (): void => {
    const { state, nowTicks, samples, history } = run;
    const nowMs = nowTicks / SANDBOX.ticksPerMs;
    const current = narrate({ state, atTicks: nowTicks }, SANDBOX, history.actions, samples);
    const text = pacer.pace(current, nowMs, true, history.actions);
    const commits = state.ended.committed;
    if (text !== shown.at(-1)?.text) {
      expect(nowMs, shown.at(-1)?.text).toBeGreaterThanOrEqual(shown.at(-1)?.untilMs ?? 0);
      shown.push({ text, untilMs: nowMs + readingMs([text]), commits });
    }
    check(text, run, commits - shown.at(-1)!.commits);
    run.advance(FRAME_MS * SANDBOX.ticksPerMs);
  };
  for (const step of steps)
    if (typeof step === 'number') for (let ms = 0; ms < step * 1_000; ms += FRAME_MS) frame();
    else
      for (const action of step === 'repair' ? repairs(run.state, SANDBOX) : [step])
        run.act(action);
  return shown.map(({ text }) => text);
}

describe('the captions are true and readable when', { tags: 'extended' }, () => {
  test('the leader is killed', () => {
    const captions = captionsOf([kill(1), 42, 'repair', 15]);
    expect(captions).toMatchInlineSnapshot(`
      [
        "Leader A has crashed, so throughput falls until the other coordinators elect a new leader and the clients find it.",
        "Transfers commit again under the new leader, B, and the total is still $800: no transfer was lost or applied twice.",
        "A is off, but the other coordinators are still a majority, so transfers can commit. Losing one more would stop the bank.",
        "A restarts from its disk and catches up on the log entries that it missed.",
        "Each coin is a transfer. The leader, B, copies it to the followers, commits it once a majority has it on disk, and then sends it to the servers that store the two accounts.",
      ]
    `);
  });

  test('the leader is unplugged', () => {
    const captions = captionsOf([unplug(1), 28]);
    expect(captions).toMatchInlineSnapshot(`
      [
        "Leader A has crashed, so throughput falls until the other coordinators elect a new leader and the clients find it.",
        "B is the new leader, but clients cannot read current balances until the storage servers stop waiting for A and follow B.",
        "Transfers commit again under the new leader, B, and the total is still $800: no transfer was lost or applied twice.",
      ]
    `);
  });

  test('the majority is lost and restored', () => {
    const captions = captionsOf([unplug(2), unplug(3), 15, 'repair', 15]);
    expect(captions).toMatchInlineSnapshot(`
  [
    "B and C are off, so there is no majority, and throughput falls to zero. The bank stops instead of risking its $800. Select a coordinator to start it again.",
    "A majority of the coordinators is available. Transfers resume once it has elected a leader and the clients have found that leader.",
    "Transfers commit again under the reelected leader, A, and the total is still $800: no transfer was lost or applied twice.",
  ]
`);
  });

  test('the leader is isolated', () => {
    const captions = captionsOf([cut(1, 2), 6, cut(1, 3), 15]);
    expect(captions).toMatchInlineSnapshot(`
  [
    "B cannot reach the leader and falls behind. The other coordinators are still a majority, so transfers can commit.",
    "Leader A is cut off from the majority, so throughput falls until the other coordinators elect a new leader and the clients find it.",
    "Transfers commit again under the new leader, C, and the total is still $800: no transfer was lost or applied twice.",
  ]
`);
  });

  test('idle and client cables are cut', () => {
    const captions = captionsOf([cut(2, 3), 7, cut(1, 100), cut(1, 101), 8, cut(1, 102), 10]);
    expect(captions).toMatchInlineSnapshot(`
  [
    "B and C cannot reach each other, but followers talk only to the leader. They need this cable only for an election.",
    "Client k and Client m cannot reach the leader, so their transfers wait and eventually time out. A client that reaches the leader can still commit.",
    "No client can reach the leader, so throughput falls to zero. The leader still reaches a majority, so no election replaces it.",
  ]
`);
  });

  test('the fast follower is cut off', () => {
    const captions = captionsOf([
      slowDisk(2),
      7,
      cut(1, 3),
      7,
      { do: 'disk', node: 2, fault: 'well' },
      slowDisk(2),
      5,
    ]);
    expect(captions).toMatchInlineSnapshot(`
  [
    "B has a slow disk, but the leader and the faster follower are a majority, so commits do not wait for it.",
    "C cannot reach the leader and falls behind. The other coordinators are still a majority, so transfers can commit.",
    "Every majority now includes a slow disk, so every commit waits for one and latency rises.",
  ]
`);
  });

  test('a storage server is lost', () => {
    const captions = captionsOf([cut(1, 11), 50]);
    expect(captions).toMatchInlineSnapshot(`
      [
        "S1 cannot reach the leader, so its balances go stale and clients read the other replicas. If it stays silent, the leader replaces its replicas.",
        "S1 has been silent for too long, so the leader has other servers copy its ranges from the remaining replicas.",
        "S1 cannot reach the leader, but it has no replicas now: other servers store every range.",
      ]
    `);
  });

  test('every storage server is off', () => {
    const captions = captionsOf([...[11, 12, 13, 14].map(unplug), 10]);
    expect(captions).toMatchInlineSnapshot(`
      [
        "No account has a replica that is running and connected, so every transfer waits. The balances are still on disk, and return with their servers.",
      ]
    `);
  });

  test('a range is moved', () => {
    const captions = captionsOf([{ do: 'restart', node: 15 }, 7, move, 15]);
    expect(captions).toMatchInlineSnapshot(`
  [
    "S5 is running, but has no replicas. Drag a pair of accounts onto it, or select the pair and then an empty slot.",
    "To take over Cy and Dee, S5 first copies the range from another replica. The old replica is dropped only after the copy is complete.",
    "S5 now serves Cy and Dee. Clients learn the new location when the old server turns them away.",
    "Each coin is a transfer. The leader, A, copies it to the followers, commits it once a majority has it on disk, and then sends it to the servers that store the two accounts.",
  ]
`);
  });
});
