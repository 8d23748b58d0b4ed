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
import { SOLUTION } from '../../../../src/systems/disk/check.ts';
import { layoutLanes } from '../../../../src/systems/disk/draw/file-lanes.ts';
import { piecesOf, tripsOf } from '../../../../src/systems/disk/pieces.ts';
import { bytesOf } from '../../../../src/systems/disk/projection.ts';
import { disk } from '../../../../src/systems/disk/scenario.ts';
import { RECORD_BYTES } from '../../../../src/systems/disk/world.ts';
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

  test('a power cut at any event keeps every byte that is drawn on the disk', () => {
    const actions = [{ do: 'append' }, { do: 'sync' }, ...disk.script, { do: 'sync' }] as const;
    const { entries, spans } = run(disk, { ...scriptOf(disk), actions });
    for (const [nth, { first, end }] of spans.entries())
      for (let after = 1; after <= end - first; after++) {
        const shown = entries.slice(0, first + after).reduce(disk.project, disk.initial);
        const [lane] = layoutLanes(shown, 0, () => '').lanes;
        const orders = lane?.boxes.filter(({ concept }) => concept === 'durable').length ?? 0;
        const promised = lane?.nameConcept === 'durable' ? orders * RECORD_BYTES : 0;
        for (const luck of ['worst', 'any', 'gap'] as const) {
          const crash = [
            { ...CUT, after },
            { do: 'restart', luck },
          ] as const;
          const history = { ...scriptOf(disk), actions: [...actions.slice(0, nth + 1), ...crash] };
          const { files } = checkRewind(disk, history).entries.reduce(disk.project, disk.initial);
          const bytes = bytesOf(files[0]!);
          expect(bytes.slice(0, promised)).toEqual(bytesOf(shown.files[0]!).slice(0, promised));
          if (luck === 'worst') expect(bytes).toHaveLength(promised);
        }
      }
  });

  test('only the bytes that survive travel to the disk', () => {
    const before = resultOfRun(disk, [...disk.script, CUT]).state;
    const travelersOf = (luck: 'any' | 'worst') => {
      const { state, entries } = resultOfRun(disk, [...disk.script, CUT, { do: 'restart', luck }]);
      const parts = tripsOf(entries.at(-2)?.event, before, state.files[0]).map(({ part }) => part);
      return state.files.flatMap(piecesOf).filter(({ id }) => parts.includes(id));
    };
    expect(travelersOf('any')).toMatchObject([{ offset: 768, size: 136, state: 'torn' }]);
    expect(travelersOf('worst')).toEqual([]);
  });

  test('the prediction of the page is answered by the engine', () => {
    expect(afterTheCut.answer).toBe('unknown');
  });
});
