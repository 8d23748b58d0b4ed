// Tests the motion of the memtable figure's flush, its layout, and its readout of a recovery.

import { describe, expect, test } from 'vitest';
import { type Box, HEIGHT, layoutOf } from '../../../../../src/chapters/tree/memtable/layout.ts';
import {
  copiesOf,
  prepareRecoveries,
  recover,
} from '../../../../../src/chapters/tree/memtable/recoveries.ts';
import {
  DELETE,
  FLUSH,
  FULL,
  memtable,
  put,
} from '../../../../../src/chapters/tree/memtable/scenario.ts';
import { sceneOf } from '../../../../../src/chapters/tree/memtable/scene.ts';
import { shelvesOf, tileId } from '../../../../../src/chapters/tree/memtable/shelves.ts';
import type { MemtableAction } from '../../../../../src/chapters/tree/memtable/world.ts';
import { FaultyFiles, Store, tableName, text, walName } from '../../../../../src/kit/engine.ts';
import { resultOfRun } from '../../../../../src/kit/exercise/history.ts';
import { actionsAt } from '../../../../../src/kit/play/history.ts';
import { Player } from '../../../../../src/kit/play/player.svelte.ts';
import { captionText } from '../../../../../src/kit/text/caption.ts';
import type { Row } from '../../../../../src/systems/store/tables.ts';
import { useFrames, watch } from '../../../kit/play/played.ts';

useFrames();

const CUT: MemtableAction = { do: 'cut' };
const RESTART: MemtableAction = { do: 'restart', survive: 'nothing' };

/** Returns a player that has begun to play the last of these actions, and that action's steps. */
function playing(actions: readonly MemtableAction[]) {
  const player = new Player(memtable);
  player.actInstead(actions);
  const all = player.stepsOf(actions.length - 1);
  return { player, all, steps: all.filter(({ isDetail }) => !isDetail) };
}

describe('the flush', () => {
  test('takes about 12 seconds, under five phrases', () => {
    const player = new Player(memtable);
    player.act(FLUSH);
    const { ms, captions } = watch(player);
    expect(ms).toBeGreaterThan(11_000);
    expect(ms).toBeLessThan(13_500);
    expect(captions.filter(Boolean)).toMatchInlineSnapshot(`
      [
        "The memtable freezes; a new one starts",
        "Entries are copied in key order",
        "A sync makes table 4 durable",
        "The manifest switches to table 4",
        "The old log is deleted last",
        "The store frees the frozen memtable and deletes log 2 last, so a recovery would have found the data at every moment.",
      ]
    `);
  });

  test('keeps its last step after an earlier flush, and if it writes no table', () => {
    const names = (actions: MemtableAction[]) => playing(actions).steps.map(({ name }) => name);
    expect(names([...FULL, FLUSH])).toEqual(['Freeze', 'Copy', 'Sync', 'Switch', 'Delete log']);
    expect(names([...FULL, DELETE, FLUSH])).toEqual([
      'Finish',
      'Freeze',
      'Copy',
      'Switch',
      'Delete log',
    ]);
    expect(names([DELETE, FLUSH])).toEqual(['Freeze', 'Delete log']);
  });

  test('has a detail for each frozen entry, which passes one more of them', () => {
    const { player, all } = playing([...FULL, FLUSH]);
    const details = all.filter(({ isDetail }) => isDetail);
    const passed = details.map((step) => {
      player.showStep(step);
      return sceneOf(player).passed;
    });
    expect(passed).toEqual([1, 2, 3, 4, 5, 6]);
    expect(captionText(details[1]!.caption)).toMatch(/skips.*crab = 2/);
  });

  test('draws the table as not synced while its entries travel', () => {
    for (const [actions, count] of [
      [[...FULL, FLUSH], 5],
      [[...FULL, DELETE, FLUSH], 1],
    ] as const) {
      const { player, steps } = playing(actions);
      player.restInside(steps.find(({ name }) => name === 'Copy')!, 0.5);
      const { state, copied } = sceneOf(player);
      const table = shelvesOf(state, copied)[2];
      expect([table?.concept, table?.rows.length]).toEqual(['volatile', count]);
    }
  });
});

describe('the readout', () => {
  test('changes from the log to the table when the drawn manifest does', () => {
    const { player, steps } = playing([...FULL, FLUSH]);
    const copies = copiesOf(player.run.history);
    const seen = new Set<string>();
    for (const step of steps)
      for (const progress of [0.05, 0.5, 0.95]) {
        player.restInside(step, progress);
        const { state, cursor } = sceneOf(player);
        const { keys, files } = recover(copies[cursor]);
        expect(files).toBe(state.tables[0]?.isInManifest ? 'table 4' : 'log 2');
        seen.add(`${step.name}: ${keys} in ${files}`);
      }
    expect([...seen]).toMatchInlineSnapshot(`
      [
        "Freeze: 5 keys in log 2",
        "Copy: 5 keys in log 2",
        "Sync: 5 keys in log 2",
        "Switch: 5 keys in log 2",
        "Switch: 5 keys in table 4",
        "Delete log: 5 keys in table 4",
      ]
    `);
  });

  test('of the first press is prepared in advance', async () => {
    const player = new Player(memtable);
    await prepareRecoveries();
    player.act(FLUSH);
    expect(copiesOf(player.run.history)).toBe(copiesOf(player.run.history));
    expect(copiesOf(player.run.history)).toHaveLength(player.length + 1);
  });

  test('agrees with a power cut and a restart at every event', { tags: 'extended' }, () => {
    const run = resultOfRun(memtable, [...FULL, DELETE, CUT, RESTART, put('tuna'), FLUSH]);
    const { player } = playing(run.history.actions);
    const copies = copiesOf(run.history);
    expect(copies).toHaveLength(player.length + 1);
    for (let cursor = player.run.spans[1]!.first; cursor <= player.length; cursor++) {
      const cut = actionsAt(player.run, cursor, CUT);
      const { tables, memtable: active } = resultOfRun(memtable, [...cut, RESTART]).state;
      const { files } = recover(copies[cursor]);
      expect([/table/.test(files), /log/.test(files)], `${cursor}: ${files}`).toEqual([
        tables.length > 0,
        active.rows.length > 0,
      ]);
    }
  });
});

describe('the layout', () => {
  const LONG = ['watermelon', 'strawberry', 'blackberry', 'WWWWWWWWWW', '𠀀ｚｚｚｚ'].map(put);
  const overlap = (a: Box, b: Box) =>
    a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
  const contains = (outer: Box, { x, y, width, height }: Box) =>
    x >= outer.x &&
    y >= outer.y &&
    x + width <= outer.x + outer.width &&
    y + height <= outer.y + outer.height;

  test('gives each version of a key its own tile', () => {
    const { state } = resultOfRun(memtable, FULL);
    const [shelf] = shelvesOf(state);
    const boxes = layoutOf(state, [shelf!], 334, true);
    const tiles = shelf!.rows.map((row) => boxes.get(tileId(shelf!, row))!);
    expect(new Set(tiles.map(({ x }) => x)).size).toBe(FULL.length);
    expect(new Set(tiles.map(({ y }) => y)).size).toBe(1);
  });

  test.for([272, 334])('keeps all parts apart and in view at a width of %i px', (width) => {
    const actions = [...FULL, ...LONG, CUT, RESTART, ...LONG, DELETE, FLUSH, ...FULL, FLUSH];
    let state = memtable.initial;
    for (const entry of resultOfRun(memtable, actions).entries) {
      state = memtable.project(state, entry);
      const shelves = shelvesOf(state);
      const boxes = layoutOf(state, shelves, width, true);
      const parts = [...boxes].filter(([id]) => /^(\w+ \d+|manifest)$/.test(id));
      // The newest log may take the place of a manifest that is not drawn yet.
      const drawn = parts.filter(([id]) => id !== 'manifest' || state.tables[0]);
      const faults = drawn.filter(
        ([id, box]) =>
          !contains({ x: 0, y: 0, width, height: HEIGHT }, box) ||
          drawn.some(([other, its]) => other !== id && overlap(box, its)),
      );
      for (const shelf of shelves) {
        const tiles = shelf.rows.flatMap((row) => boxes.get(tileId(shelf, row)) ?? []);
        for (const tile of tiles)
          if (
            tile.height < 18 ||
            !contains(boxes.get(shelf.id)!, tile) ||
            tiles.some((other) => other !== tile && overlap(tile, other))
          )
            faults.push([shelf.id, tile]);
      }
      expect(faults, `event ${entry.index}`).toEqual([]);
    }
  });
});

test('a finished table has its entries at every position, and after a power cut there', () => {
  const { player } = playing([...FULL, put('octopus'), FLUSH]);
  for (let position = 0; position <= player.length; position++) {
    player.seek(position);
    const { state, cursor } = sceneOf(player);
    const before = actionsAt(player.run, cursor, CUT);
    const cut = resultOfRun(memtable, before).state;
    for (const { rows } of [...state.tables, ...cut.tables]) expect(rows).not.toEqual([]);
  }
});

describe('a power cut', () => {
  const WRITES = [...FULL, put('pear'), FLUSH, DELETE, put('fig'), FLUSH];

  /** Returns the keys and values that these entries leave, with the newest entry of each key. */
  function contentsOf(rows: readonly Row[]): Record<string, string | null> {
    const sorted = rows.toSorted((a, b) => a.sequence - b.sequence);
    const newest = new Map(sorted.map(({ key, value }) => [key, value]));
    return Object.fromEntries([...newest].filter(([, value]) => value !== null));
  }

  test('at any event of a put, a delete or a flush leaves exactly what is drawn on the disk', () => {
    const { player } = playing(WRITES);
    const copies = copiesOf(player.run.history);
    for (let at = player.run.spans[FULL.length]!.first; at <= player.length; at++) {
      player.seek(at);
      const { state, cursor } = sceneOf(player);
      const files = new FaultyFiles({}, copies[cursor]);
      const names = [
        ...state.logs.map(({ number }) => walName(number)),
        ...state.tables.map(({ number }) => tableName(number)),
      ];
      expect(files.list(), `event ${at}`).toEqual(expect.arrayContaining(names));
      const scan = Store.open({ files, seed: 1 }).scan();
      const recovered: Record<string, string> = {};
      while (scan.next()) recovered[text(scan.key)] = text(scan.value);
      const drawn = [
        ...state.logs.flatMap(({ records }) => records),
        ...state.tables.flatMap(({ rows }) => rows),
      ];
      expect(contentsOf(drawn), `event ${at}`).toEqual(recovered);
    }
  });

  test.each([put('pear'), DELETE])('before the sync of a $do says what becomes of it', (write) => {
    const { player } = playing([...FULL, FLUSH, write]);
    const appended = player.entries.findLast(({ event }) => event.type === 'wal.append')!;
    const actions = actionsAt(player.run, appended.index + 1, CUT);
    const resultOf = (...more: MemtableAction[]) =>
      captionText(playing([...actions, ...more]).steps.at(-1)!.caption);
    expect(resultOf()).toContain('so it may be lost');
    expect(resultOf(RESTART)).toMatch(/^The unsynced write of \w+ is gone\./);
    const kept = { do: 'restart', survive: 'everything' } as const;
    expect(resultOf(kept)).toContain('replayed 1 write');
    expect(resultOfRun(memtable, [...actions, kept]).state.logs.at(-1)?.records).toHaveLength(1);
  });

  test('is followed by a replay that lifts each record in turn', () => {
    const { player } = playing([...FULL, CUT, RESTART]);
    const risen = new Set<string | undefined>();
    for (; player.isMoving; watch(player, 100))
      risen.add(sceneOf(player).rising?.value ?? undefined);
    expect([...risen].filter(Boolean)).toEqual(['1', '2', '3', '4', '5', '6']);
  });
});
