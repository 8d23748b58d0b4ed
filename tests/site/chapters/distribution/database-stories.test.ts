// The sentences that the suggested press of each distributed database figure plays.

import { beforeAll, expect, test, vi } from 'vitest';
import { crashTransfer } from '../../../../src/chapters/distribution/commit/crash-scenario.ts';
import { choicesIn } from '../../../../src/chapters/distribution/ranges/moving/rebalance.ts';
import { moving } from '../../../../src/chapters/distribution/ranges/moving/scenario.ts';
import type { MovingAction } from '../../../../src/chapters/distribution/ranges/moving/world.ts';
import { ranges } from '../../../../src/chapters/distribution/ranges/scenario.ts';
import { load, QUEUE_LIMIT } from '../../../../src/chapters/operation/load/scenario.ts';
import {
  onePut,
  SEND,
  SETTLE,
  whenToAnswer,
} from '../../../../src/chapters/operation/one-put/scenario.ts';
import { type AnyPlayer, Player } from '../../../../src/kit/play/player.svelte.ts';
import { playWith } from '../../../../src/kit/play/settings.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { databaseScenario } from '../../../../src/systems/database/scenario.ts';
import { opened } from '../../systems/database/opened.ts';

beforeAll(() => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
});

const sentences = (player: AnyPlayer) =>
  player.stepsAhead().map(({ caption }) => captionText(caption));

test('distribution/ranges: a range moves under traffic', () => {
  const player = new Player(ranges);
  player.act(player.buttons[0]!.action);
  expect(sentences(player)).toMatchInlineSnapshot(`
    [
      "S1 returns 10, the latest value. It serves every read until the map switches to S2.",
      "Client m writes cod = 11. The coordinator passes the write to both S1 and S2, so the copy stays current.",
      "The copy is durable, so the map makes S2 the only owner. Clients are not notified.",
      "Client k follows its cache to S1, which no longer owns the range and responds with “moved”.",
      "S2 returns 11, the latest value. The move stopped no client, and the stale cache cost only 2 extra requests.",
    ]
  `);
});

test('distribution/commit: a transfer survives its leader', () => {
  const player = new Player(crashTransfer);
  player.actInstead([{ do: 'interrupt' }]);
  expect(sentences(player)).toMatchInlineSnapshot(`
    [
      "The client sends both new balances to the leader, A.",
      "A crashes just after sending both new balances to the followers.",
      "B, the newly elected leader, has the transfer’s log entry and finds no conflict, so the transfer commits.",
      "The storage servers apply the entry to their accounts.",
      "No money was lost, because one log entry holds both new balances. Another client reads a total of $200.",
    ]
  `);
});

test('distribution/ranges: a split changes no load, so a move is suggested next', {
  tags: 'extended',
}, () => {
  const player = new Player(moving);
  player.act(choicesIn(player.state)[0]?.action as MovingAction);
  expect(sentences(player)).toMatchInlineSnapshot(`
    [
      "The range is split before eel, which takes one log entry and copies 0 bytes.",
      "S1 still gets every request, because it has every range. Move one of them to an idle server.",
    ]
  `);
  const move = choicesIn(player.stateAt(player.length)).find(({ isSuggested }) => isSuggested);
  player.act(move?.action as MovingAction);
  expect(sentences(player).at(-1)).toMatchInlineSnapshot(
    `"Requests follow their ranges, so S1 gets 20, S2 gets 20 and S3 gets 0 per second."`,
  );
});

test('operation/load: an overload fills the queue, unless the queue is limited', {
  tags: 'extended',
}, () => {
  const player = new Player(load);
  playWith(player, { perSecond: 500 });
  expect(sentences(player)).toMatchInlineSnapshot(`
    [
      "Requests arrive at 500 per second, whether or not a connection is free.",
      "The servers complete only about 370 per second, so the excess waits in the queue, which keeps growing.",
      "The servers complete only about 370 per second, so 230 requests are queued, and the wait has raised the p99 latency to 482 ms.",
    ]
  `);
  playWith(player, { queueMax: QUEUE_LIMIT });
  expect(sentences(player).at(-1)).toMatchInlineSnapshot(
    `"The limit cuts the p99 latency to 53 ms. In all, 744 requests complete and 220 are rejected."`,
  );
});

test('operation/one-put: a put is acknowledged long before the servers are done with it', () => {
  const player = new Player(onePut);
  player.actInstead([SEND]);
  expect(sentences(player)).toMatchInlineSnapshot(`
    [
      "Client k sends its put of crab to A, the leader of the coordinators, and waits.",
      "A appends crab to its Raft log, and sends it to the followers. Each copy is volatile until it is synced.",
      "Two of the three disks have crab, so it would survive any power cut. No server knows that yet.",
      "After 2.9 ms, A learns that a majority has synced crab, so the put is committed.",
      "Two disks made crab safe after 2.4 ms, and the client is told OK after 3.9 ms. No storage server has synced it yet.",
    ]
  `);
  player.actInstead([SEND, SETTLE]);
  expect(sentences(player)).toMatchInlineSnapshot(`
    [
      "The storage servers sync their logs, which makes crab durable there too.",
      "Each storage server flushes crab from its full memtable to a table, and deletes its log.",
      "Compaction rewrites crab into a merged table on each server, and deletes the first table.",
      "Now 6 files contain crab. It was written to 12 files in total, because each flush and compaction makes a new copy.",
    ]
  `);
});

test('operation/one-put: an early acknowledgment loses the write', () => {
  const player = new Player(whenToAnswer);
  player.actInstead([{ do: 'answer', key: 'crab', piece: 'sync' }]);
  expect(sentences(player)).toMatchInlineSnapshot(`
    [
      "You acknowledge the write after 1.8 ms, when 1 of the 3 coordinators has synced it.",
      "A is destroyed with its disk. The others lose power, and keep only what they had synced.",
      "The acknowledged write is lost, because no surviving coordinator had synced it.",
    ]
  `);
});

test('all chapters: the default narration names the fault, its consequences and the outcome', () => {
  const script = [...opened(8), { do: 'load', perSecond: 50, forTicks: 300_000 } as const];
  const options = { id: 'bank', seed: 7, storage: 5, clients: 3, script, opening: '' };
  const player = new Player(databaseScenario(options));
  player.act({ do: 'crash', node: 1, forTicks: 300_000 });
  expect(sentences(player)).toMatchInlineSnapshot(`
    [
      "A crashes. Commits pause until the other coordinators elect a new leader.",
      "C wins an election and becomes the leader.",
      "In 308 ms, no transaction completed, and clients are still waiting for responses. The total balance is still 800.",
    ]
  `);
  player.seek(player.length);
  player.act({ do: 'crash', node: 3, forTicks: 10_000 });
  expect(sentences(player).at(-1)).toMatchInlineSnapshot(
    `"Nothing can commit, because the coordinators have no majority. Restart one of them."`,
  );
});
