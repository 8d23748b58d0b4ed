// Tests the Raft lab's clock, by playing it frame by frame.

import { beforeEach, expect, test, vi } from 'vitest';
import { EVENTS_MAX, run } from '../../../src/kit/play/history.ts';
import { decodeLink } from '../../../src/kit/play/link.ts';
import { captionText } from '../../../src/kit/text/caption.ts';
import { fieldsOf } from '../../../src/labs/world/messages.ts';
import { RaftPlayer } from '../../../src/labs/world/player.svelte.ts';
import { clusterOfSize, SLOWDOWN } from '../../../src/labs/world/scenario.ts';
import type { RaftAction } from '../../../src/systems/raft/actions.ts';
import { crash, request, requestIn, restart, WAIT } from '../../../src/systems/raft/moves.ts';
import { leadersOf } from '../../../src/systems/raft/projection/state.ts';

const FRAME_MS = 100;
const five = clusterOfSize(5);
let nowMs = 0;
let pending: ((nowMs: number) => void) | undefined;

beforeEach(() => {
  pending = undefined;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.stubGlobal('requestAnimationFrame', (callback: typeof pending) => (pending = callback));
  return () => vi.restoreAllMocks();
});

function frames(forMs: number, onframe = () => {}): void {
  for (let ms = 0; pending && ms < forMs; ms += FRAME_MS) {
    const frame = pending;
    pending = undefined;
    frame((nowMs += FRAME_MS));
    onframe();
  }
}

function expectLinkToReplay(player: RaftPlayer): void {
  const opened = decodeLink(player.share(five.id), five);
  expect(opened.ok && run(five, opened.shared.history).hash).toBe(player.hash);
}

test('a link sets the reader’s run aside, unless it is a link to that run', async () => {
  const [player, sender] = [new RaftPlayer(five), new RaftPlayer(five)];
  player.keepsBranches = true;
  const { do: verb, ...fields } = request(1, 'okapi', 'red');
  player.act({ ...fields, do: verb } as RaftAction); // a link reorders the fields
  const own = player.hash;
  await player.open(player.share(five.id));
  expect(player.branches.list).toHaveLength(1);

  for (const node of [2, 3]) {
    sender.act(crash(node));
    await player.open(sender.share(five.id));
    expect([player.hash, player.hasRunAside]).toEqual([sender.hash, true]);
  }
  player.leaveCue();
  expect([player.hash, player.hasRunAside]).toEqual([own, false]);
});

test('Play runs for five minutes at one rate, and computes each event once', {
  tags: 'extended',
}, () => {
  const create = vi.fn(five.create);
  let projections = 0;
  const project: typeof five.project = (state, entry) => {
    projections++;
    return five.project(state, entry);
  };
  const player = new RaftPlayer({ ...five, create, project });
  const first = player.run;
  const advances = new Set<number>();
  let ticks = player.nowTicks;
  player.play();
  frames(300_000, () => {
    advances.add(player.nowTicks - ticks);
    ticks = player.nowTicks;
  });
  expect([...advances]).toEqual([(FRAME_MS * 1000) / SLOWDOWN]);
  expect(player.playing).toBe(true);
  expect(create).toHaveBeenCalledOnce();
  expect(projections, 'a look back repeats a few').toBeLessThan(20 * player.length);
  expect(first.hash, 'the earlier run is unchanged').toBe(run(five, first.history).hash);
  expectLinkToReplay(player);
});

test('presses during Play keep the clock running, and are narrated on one branch', {
  tags: 'extended',
}, () => {
  const player = new RaftPlayer(five);
  const captions = new Set<string>();
  player.play();
  for (const action of [request(1, 'Ada', '1'), { do: 'basic', isOn: true } as const, crash(1)]) {
    frames(3300);
    player.act(action);
    frames(25_000, () => captions.add(captionText(player.caption)));
  }
  expect([...captions]).toMatchInlineSnapshot(`
    [
      "The client sends Ada = 1 to A.",
      "Client k receives an acknowledgment for put Ada.",
      "A has applied Ada = 1 and acknowledged it. A follower applies the write when it learns of the commit.",
      "A is the leader in term 1 and can reach every voter, so it can commit writes.",
      "The servers now run the paper’s basic Raft: every timeout starts an election, and a cut-off leader doesn’t step down by itself.",
      "Server A loses power, and its in-memory state is lost.",
      "There is no leader, so the next server to time out will start an election.",
      "C’s election timer has expired, so C asks for votes in term 2.",
      "C has a majority of the votes, so it leads term 2. It starts the term with an empty entry, a no-op.",
      "C is the leader in term 2 and can reach 4 of the 5 voters, so it can commit writes.",
    ]
  `);
  expect(player.clock.isRunning).toBe(true);
  expect(player.branches.list).toHaveLength(1);
  expectLinkToReplay(player);
});

test('a press after a rewind keeps the run that was played as a branch', () => {
  const player = new RaftPlayer(five);
  player.play();
  frames(20_000);
  const { hash } = player;
  player.seek(player.cursor - 50);
  player.act(crash(2));
  player.switchTo(0);
  expect(player.hash).toBe(hash);
});

test('Next message delivers one message at a time, also past the end of the run', () => {
  const player = new RaftPlayer(five);
  const captions = new Set<string>();
  for (let count = 0; count < 30; count++) {
    const { cursor } = player;
    player.nextMessage();
    frames(2000);
    const passed = player.entries.slice(cursor, player.cursor);
    expect(passed.filter(({ event }) => event.type === 'net.deliver')).toHaveLength(1);
    // Node names and timeouts vary from one message to the next.
    captions.add(captionText(player.caption).replace(/\b([A-E]|\d+\.\d)\b/g, '_'));
  }
  expect([...captions]).toMatchInlineSnapshot(`
    [
      "Heartbeat from _ to _. _ sets its election timeout to _ ms.",
      "Append response from _ to _. No log, term or vote changes.",
    ]
  `);
});

test('a message shows the fields that its event omits', () => {
  const player = new RaftPlayer(five);
  player.act(request(1, 'a', '1'));
  player.seek(player.length);
  const append = player.state.network.messages.findLast(({ name }) => name === 'append')!;
  expect(Object.fromEntries(fieldsOf(player, append))).toMatchObject({
    previousIndex: '1',
    previousTerm: '1',
    entries: '1, from index 2',
  });
});

test('the clock stops when every server is down, and continues after a restart', () => {
  const player = new RaftPlayer(clusterOfSize(1));
  player.play();
  player.act(crash(1));
  frames(5000);
  expect(player.playing).toBe(false);
  player.act(restart(1));
  player.play();
  frames(30_000);
  expect(player.state.nodes[0]?.role).toBe('leader');
});

test('at the limit, the player says so and keeps the run', { tags: 'extended' }, () => {
  const player = new RaftPlayer(five);
  const startMs = nowMs;
  player.play();
  frames(Infinity);
  expect(Math.round((nowMs - startMs) / 600_000) * 10, 'the minutes in the manual').toBe(40);
  expect(player.cursor).toBe(EVENTS_MAX);
  expect(player.ended).toMatch(/limit/);
  expectLinkToReplay(player);
});

test('a narrated put shows its request and its copies in flight, each under its phrase', () => {
  const player = new RaftPlayer(five);
  const seen: string[] = [];
  player.act(request(1, 'a', '1'));
  frames(Infinity, () => {
    const flying = player.state.network.messages.filter(({ fate }) => fate === 'flying');
    const { name } = flying.find((one) => /^(request|append)$/.test(one.name)) ?? {};
    seen.push(`${name} in step ${player.step?.index}`);
  });
  for (const flight of ['request in step 0', 'append in step 1'])
    expect(seen.filter((one) => one === flight).length * FRAME_MS).toBeGreaterThan(1500);
});

test.each(['toggle', 'pause', 'hold'] as const)(
  '%s just after an election names the new leader',
  (stop) => {
    const player = new RaftPlayer(five);
    player.play();
    player.act(crash(1));
    const isElected = () => player.state.nodes.some((one) => one.term > 1 && one.role === 'leader');
    while (!isElected()) frames(FRAME_MS);
    frames(500);
    if (stop === 'hold') player.clock.hold();
    else player[stop]();
    expect(captionText(player.caption)).toMatchInlineSnapshot(
      `"D leads term 2, and is waiting for a majority to confirm entry 2."`,
    );
  },
);

test('a pause during an election announces no leader', () => {
  const player = playerAfter(crash(1));
  player.act(WAIT);
  while (!player.state.nodes.some(({ role }) => role === 'candidate')) frames(FRAME_MS);
  frames(1000);
  player.toggle();
  expect(leadersOf(player.state)).toEqual([]);
  expect(captionText(player.caption)).toBe('The candidate needs a majority of votes');
});

test('a pause during a step keeps its phrase', () => {
  const player = new RaftPlayer(five);
  player.act(request(1, 'a', '1'));
  frames(500);
  player.toggle();
  expect(captionText(player.caption)).toBe('The client sends its put to A');
});

function playerAfter(...actions: RaftAction[]): RaftPlayer {
  const player = new RaftPlayer(five);
  for (const action of actions) finish(player, action);
  return player;
}

function finish(player: RaftPlayer, action: RaftAction): void {
  player.act(action);
  player.seek(player.length);
}

const split = (...groups: number[][]): RaftAction => ({ do: 'partition', groups });

test.each<[string, RaftAction[], RaftAction]>([
  ['a restart', [3, 4, 5].map(crash), restart(3)],
  ['a healed network', [split([1], [2, 3, 4, 5])], { do: 'heal' }],
  ['a server that changes sides', [split([1, 2], [3, 4, 5])], split([1, 2, 3], [4, 5])],
])('%s completes a request that waits for a majority', (_, faults, repair) => {
  for (const value of ['red', undefined]) {
    const player = playerAfter(...faults);
    finish(player, requestIn(player.state, 1, 'crab', value));
    expect(player.state.operations).toMatchObject([{ outcome: 'open' }]);
    finish(player, repair);
    expect(player.state.operations).toMatchObject([{ outcome: 'ok' }]);
    expectLinkToReplay(player);
  }
});

test('time stops after a restart that leaves the request without a majority', () => {
  const player = playerAfter(...[2, 3, 4, 5].map(crash));
  finish(player, requestIn(player.state, 1, 'crab', 'red'));
  finish(player, restart(3));
  expect(player.run.history.actions.at(-1)).toEqual(restart(3));
});
