// Tests that the sentences of the storage chapters' opening figures never run ahead of the drawing.

import { expect, test } from 'vitest';
import { NOT_YET } from '../../../src/chapters/durability/group-commit/projection.ts';
import { groupCommit, loadUnder } from '../../../src/chapters/durability/group-commit/scenario.ts';
import { crash } from '../../../src/chapters/durability/recovery/commands.ts';
import { crashAnywhere, TORN } from '../../../src/chapters/durability/recovery/scenario.ts';
import { order } from '../../../src/chapters/memory/order/scenario.ts';
import { framesOf, stateUnder } from './frames.ts';
import { eventCaptions } from './sentences.ts';

test('durability/group-commit: the disk is busy for as long as the sentence says so', () => {
  const frames = framesOf(groupCommit, (player) => player.actInstead(loadUnder({}, {})));
  const busy = frames.filter(({ step }) => step === 2);
  expect(busy[0]?.sentence).toMatchInlineSnapshot(
    `"While the disk is busy with that sync, the queue grows to 4 writes."`,
  );
  expect(new Set(busy.map(({ state }) => state.lanes[1].syncs.at(-1)?.doneTicks))).toEqual(
    new Set([NOT_YET]),
  );
});

test('durability/recovery: the power is back before recovery is said to restore writes', () => {
  expect(
    stateUnder(
      framesOf(crashAnywhere, (player) => crash(player, TORN)),
      2,
    ).store.files.power,
  ).not.toBe('off');
});

test('memory/order: the figure does not use the term “memtable”, which a later chapter defines', () => {
  expect(eventCaptions(order).filter((caption) => /memtable/i.test(caption))).toEqual([]);
});
