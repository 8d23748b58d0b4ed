import { describe, expect, test } from 'vitest';
import {
  afterTheCut,
  CUT,
  RESTART_WITH_GAP,
} from '../../../../src/chapters/durability/files-sync-crash/predictions.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { cutAndRestart } from '../../../../src/kit/play/crash.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { SOLUTION } from '../../../../src/kit/worlds/disk/check.ts';
import { piecesOf } from '../../../../src/kit/worlds/disk/pieces.ts';
import { disk } from '../../../../src/kit/worlds/disk/scenario.ts';
import { eventCaptions, sentencesAfter } from '../sentences.ts';

describe('the figure of one file on one disk', () => {
  test('the script ends with two durable orders and two volatile ones', () => {
    const { entries } = run(disk, scriptOf(disk));
    const state = entries.reduce(disk.project, disk.initial);
    expect(state.files[0]?.segments.map(({ state }) => state)).toEqual([
      'durable',
      'durable',
      'volatile',
      'volatile',
    ]);
  });

  test('a synced file vanishes if its directory was not synced', () => {
    const { state, entries } = resultOfRun(disk, SOLUTION);
    expect(state.files.map(({ size }) => size)).toEqual([0]);
    checkRewind(disk, { ...scriptOf(disk), actions: SOLUTION });
    const vanished = entries.find(({ event }) => event.type === 'power.file');
    expect(eventCaptions(disk, SOLUTION)[vanished!.index]).toMatchInlineSnapshot(
      `"orders is lost, because its name was not durable."`,
    );
  });

  test('a lost sector within the file is not described as data that remains', () => {
    const sentences = sentencesAfter(disk, (player) => cutAndRestart(player, RESTART_WITH_GAP));
    expect(sentences.at(-1)).toMatchInlineSnapshot(
      `"The file has 1536 bytes, but the 256 at offset 768 never reached the disk. Reading them returns wrong data and no error."`,
    );
  });

  test('the surviving sector of a torn order is drawn as torn', () => {
    const { state } = resultOfRun(disk, [...disk.script, CUT, RESTART_WITH_GAP]);
    const pieces = state.files.flatMap(piecesOf).map(({ state }) => state);
    expect(pieces).toEqual(['durable', 'durable', 'lost', 'torn', 'durable']);
  });

  test('the prediction of the page is answered by the engine', () => {
    expect(afterTheCut.answer).toBe('unknown');
  });
});
