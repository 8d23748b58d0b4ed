import { describe, expect, test } from 'vitest';
import { compression } from '../../../../src/chapters/tree/table/compression-scenario.ts';
import { BLOCK_BYTES, VALUES } from '../../../../src/chapters/tree/table/compression-world.ts';
import { puzzle } from '../../../../src/chapters/tree/table/decode.ts';
import {
  getStored,
  MISSING_KEY,
  tableLookup,
} from '../../../../src/chapters/tree/table/scenario.ts';
import { STOCK, STOCK_SHAPE, type TableAction } from '../../../../src/chapters/tree/table/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { eventCaptions } from '../sentences.ts';
import { sentencesOf } from './suggested-press.ts';

const lookUp = (...keys: string[]) => {
  const actions: TableAction[] = [
    { do: 'open' },
    ...keys.map((key): TableAction => ({ do: 'get', key })),
  ];
  const played = run(tableLookup, { ...scriptOf(tableLookup), actions });
  return { played, state: played.entries.reduce(tableLookup.project, tableLookup.initial) };
};

const readsIn = (entries: readonly { event: { type: string } }[]): number =>
  entries.filter(({ event }) => event.type === 'table.block.read').length;

describe('the figure of a table', () => {
  test('a lookup in a large table also reads one block, or none for a missing key', {
    tags: 'extended',
  }, () => {
    const missing: TableAction = { do: 'get', key: MISSING_KEY, entries: 10_000 };
    const actions = [getStored(10_000), missing, getStored(), ...tableLookup.script];
    checkRewind(tableLookup, { ...scriptOf(tableLookup), actions });
    expect(sentencesOf(tableLookup, missing).at(-1)).toMatchInlineSnapshot(
      `"eel:garden is not in this table. The filter ruled it out, so the lookup read nothing from disk."`,
    );
    expect(sentencesOf(tableLookup, getStored(100_000)).at(-1)).toMatchInlineSnapshot(
      `"crab:060000 is 12. Guided by the index, the lookup read 1 of 245 blocks: 4 KiB, or 0.36% of the file."`,
    );
    expect(tableLookup.parse({ ...missing, entries: 1e7 })).toBeUndefined();
  });

  test('finds every key where the engine finds it, and reads one block for it', () => {
    for (const [key, value] of STOCK) {
      const { played, state } = lookUp(key);
      expect(played.error).toBeUndefined();
      expect(state.answer, key).toEqual({ value });
      expect(readsIn(played.entries)).toBe(1);
      const entry = STOCK_SHAPE.blocks[state.block ?? -1]?.entries.find((one) => one.key === key);
      expect(state.examined).toEqual(entry?.span);
      expect(STOCK_SHAPE.blocks[state.block!]!.entries[state.entry!]).toBe(entry);
      expect(state.readBytes).toBe(STOCK_SHAPE.blocks[state.block ?? -1]?.span.size);
    }
  });

  test('does not find absent keys, wherever they would sort', () => {
    const neighbors = STOCK.flatMap(([key]) => [`${key}a`, key.slice(0, -1), `${key} `]);
    for (const key of ['!', 'zebra', MISSING_KEY, ...neighbors]) {
      const { played, state } = lookUp(key);
      expect(played.error, key).toBeUndefined();
      expect(state.answer?.value).toBeUndefined();
      expect(readsIn(played.entries)).toBeLessThanOrEqual(1);
    }
    expect(lookUp(MISSING_KEY).state).toMatchObject({
      answer: { value: undefined },
      readBytes: 0,
      candidates: [],
    });
  });

  test('lookups are independent of each other', () => {
    expect(lookUp('squid:giant', 'crab:blue').state).toEqual(lookUp('crab:blue').state);
  });

  test('opening reads both ends of the file and no data block', () => {
    const sizes = lookUp().played.entries.map(({ event }) =>
      event.type === 'file.read' ? event.size : 0,
    );
    const ends = STOCK_SHAPE.spans.filter(({ name }) => !name.startsWith('block'));
    expect(sizes.reduce((sum, size) => sum + size)).toBe(
      ends.reduce((sum, { size }) => sum + size, 0),
    );
  });

  test('the last caption of a lookup reports its cost', () => {
    const { played, state } = lookUp('eel:moray');
    const caption = eventCaptions(tableLookup, played.history.actions).at(-1);
    expect(caption).toContain(String(state.readBytes));
    expect(caption).toMatchInlineSnapshot(
      `"eel:moray is 4. Guided by the index, the lookup read 1 of 5 blocks: 76 bytes, or 10% of the file."`,
    );
  });

  test('links accept only keys that can be typed', () => {
    for (const key of ['', 'ä', 'x'.repeat(25), 7, undefined])
      expect(tableLookup.parse({ do: 'get', key })).toBeUndefined();
    expect(tableLookup.parse({ do: 'get', key: 'eel' })).toEqual({ do: 'get', key: 'eel' });
  });
});

describe('the shape of a table', () => {
  test('matches what was written', () => {
    const entries = STOCK_SHAPE.blocks.flatMap((block) => block.entries);
    expect(entries.map(({ key, value }) => [key, value])).toEqual(STOCK);
    for (const { entries: inBlock, restarts } of STOCK_SHAPE.blocks)
      for (const [at, entry] of inBlock.entries())
        if (restarts.includes(at)) expect(entry.shared).toBe(0);
  });

  test('separators tell blocks apart', () => {
    for (const [at, { separator, entries }] of STOCK_SHAPE.blocks.entries()) {
      expect(separator <= entries[0]!.key).toBe(true);
      const last = STOCK_SHAPE.blocks[at - 1]?.entries.at(-1)?.key;
      if (last) expect(last < separator).toBe(true);
    }
  });

  test('each search step halves the remaining range', () => {
    for (const [key] of STOCK) {
      const { entries } = lookUp(key).played;
      const probes = (type: string) => entries.filter(({ event }) => event.type === type).length;
      expect(probes('lookup.separator')).toBeLessThanOrEqual(3);
      expect(probes('lookup.restart')).toBeLessThanOrEqual(2);
    }
  });
});

describe('the exercise: a restart point decoded', () => {
  test('the answer is in the bytes', () => {
    const { answer, bytes } = puzzle();
    expect(bytes[answer.at]).toBe(0);
    expect(bytes[answer.at + 1]).toBe(answer.key.length);
    expect(bytes[answer.at + 2]).toBe(answer.valueBytes);
  });
});

describe('the figure of compressed blocks', () => {
  test('compressing later, even twice, gives the same tables as writing both at once', () => {
    const atOnce = resultOfRun(compression, [{ do: 'write', values: 'mixed', blockBytes: 1024 }]);
    expect(resultOfRun(compression, [...compression.script, { do: 'compress' }]).state).toEqual(
      atOnce.state,
    );
  });

  test('both tables have the same blocks; text shrinks, noise is stored as it is', {
    tags: 'extended',
  }, () => {
    for (const blockBytes of BLOCK_BYTES) {
      for (const values of VALUES) {
        const { state, error } = resultOfRun(compression, [{ do: 'write', values, blockBytes }]);
        expect(error).toBeUndefined();
        const [plain, packed] = state.tables.map((table) => table.blocks);
        expect(packed?.length).toBe(plain?.length);
        const raw = packed?.filter(({ size }, index) => size === plain?.[index]?.size).length ?? 0;
        if (values === 'orders') expect(raw).toBe(0);
        if (values === 'noise') expect(raw).toBe(plain?.length);
        for (const [index, { size }] of (packed ?? []).entries())
          expect(size).toBeLessThanOrEqual(plain?.[index]?.size ?? 0);
      }
    }
  });

  test('a lookup reads one block of each table, and a missing key none', () => {
    const write = { do: 'write', values: 'orders', blockBytes: 1024 } as const;
    const found = resultOfRun(compression, [write, { do: 'get', key: 'order 0030' }]).state;
    const [plain, packed] = found.tables;
    expect(found.read).toHaveLength(2);
    expect(found.read[0]).toBe(found.read[1]);
    const block = found.read[0] ?? -1;
    expect(packed?.blocks[block]?.size).toBeLessThan(plain?.blocks[block]?.size ?? 0);
    const missing = resultOfRun(compression, [write, { do: 'get', key: 'ghost 1' }]).state;
    expect(missing.read).toEqual([]);
  });
});
