// Tests the sentences that the suggested press plays in the durability chapters' opening figures.

import { beforeAll, expect, test, vi } from 'vitest';
import { acknowledgedWrites } from '../../../../src/chapters/durability/acknowledged-writes/scenario.ts';
import { cutAndRestart } from '../../../../src/kit/play/crash.ts';
import { type AnyPlayer, Player } from '../../../../src/kit/play/player.svelte.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { disk } from '../../../../src/systems/disk/scenario.ts';

beforeAll(() => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
});

const sentences = (player: AnyPlayer) =>
  player.stepsAhead().map(({ caption }) => captionText(caption));

test('durability/files-sync-crash: a file keeps its synced bytes, and some others by chance', () => {
  const player = new Player(disk);
  cutAndRestart(player, { do: 'restart', luck: 'any' });
  expect(sentences(player)).toMatchInlineSnapshot(`
    [
      "The power cut erased the page cache, and the program had not synced orders C and D.",
      "This time, C was torn and D was lost. A torn write is one that only partly reached the disk.",
      "The file has 904 bytes, of which 768 were already durable. The other 136 remain by chance, and may be torn or wrong.",
    ]
  `);
  expect(player.stateAt(player.length).files[0]).toMatchObject({ size: 904, chanceBytes: 136 });
});

test('durability/acknowledged-writes: the sync mode explains why an acknowledged order is lost', () => {
  const player = new Player(acknowledgedWrites);
  player.act({ do: 'cut' });
  expect(sentences(player)).toMatchInlineSnapshot(`
    [
      "The power cut erases the server’s memory. The store had not synced orders 3 and 4. Turn it on again.",
    ]
  `);
  player.act({ do: 'restart', survive: 'nothing' });
  expect(sentences(player)).toMatchInlineSnapshot(`
    [
      "Recovery copies the log into memory. Orders 1 and 2 had reached the disk, and survived.",
      "Order 4 was lost, but never acknowledged, so no promise was broken. An unacknowledged order can also survive.",
      "Order 3 was acknowledged and then lost: with sync none, the store acknowledges a write without waiting for the disk.",
    ]
  `);
});
