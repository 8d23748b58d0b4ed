import { describe, expect, test } from 'vitest';
import { puzzle } from '../../../../src/chapters/tree/table/exercises/decode.ts';
import {
  FACTS,
  readsOf,
  separatorFact,
  sharedFact,
} from '../../../../src/chapters/tree/table/facts.ts';
import { candidateBlocks } from '../../../../src/chapters/tree/table/projection.ts';
import {
  getStored,
  MISSING_KEY,
  tableLookup,
} from '../../../../src/chapters/tree/table/scenario.ts';
import {
  orderOf,
  searchIndex,
  searchRestarts,
} from '../../../../src/chapters/tree/table/search.ts';
import { bytesOfId, idAt } from '../../../../src/chapters/tree/table/shape.ts';
import { STOCK, STOCK_SHAPE, type TableAction } from '../../../../src/chapters/tree/table/world.ts';
import { captionText } from '../../../../src/kit/play/caption.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { sentencesOf } from './suggested-press.ts';

const lookUp = (...keys: string[]) => {
  const actions: TableAction[] = [
    { do: 'open' },
    ...keys.map((key): TableAction => ({ do: 'get', key })),
  ];
  const played = run(tableLookup, { ...scriptOf(tableLookup), actions });
  return { played, state: played.entries.reduce(tableLookup.project, tableLookup.initial) };
};

describe('the figure of a table and its tree', () => {
  test('rewinds', () => checkRewind(tableLookup));

  test('the suggested press goes from the filter to the index to one block', () => {
    expect(sentencesOf(tableLookup)).toEqual([
      'The filter, which is in memory, says that lobster:spiny may be in this table.',
      'The index, also in memory, shows that only block 2 can hold the key.',
      'The lookup reads that block from disk, and verifies its checksum.',
      'lobster:spiny is 6. Guided by the index, the lookup read 1 of 5 blocks: 88 bytes, or 12% of the file.',
    ]);
  });

  test('a lookup in a large table also reads one block, or none for a missing key', () => {
    const missing: TableAction = { do: 'get', key: MISSING_KEY, entries: 10_000 };
    const actions = [getStored(10_000), missing, getStored(), ...tableLookup.script];
    checkRewind(tableLookup, { ...scriptOf(tableLookup), actions });
    expect(sentencesOf(tableLookup, missing).at(-1)).toContain('read nothing from disk');
    expect(sentencesOf(tableLookup, getStored(100_000)).at(-1)).toContain(
      '1 of 245 blocks: 4 KiB, or 0.36% of the file',
    );
    expect(tableLookup.parse({ ...missing, entries: 1e7 })).toBeUndefined();
  });

  test('finds every key where the engine finds it, and reads one block for it', () => {
    for (const [key, value] of STOCK) {
      const { played, state } = lookUp(key);
      expect(played.error).toBeUndefined();
      expect(state.answer, key).toEqual({ value });
      expect(state.reads).toBe(1);
      expect(candidateBlocks(state)).toEqual([state.block]);
      expect(state.readBytes).toBe(STOCK_SHAPE.blocks[state.block ?? -1]?.span.size);
    }
  });

  test('does not find absent keys, wherever they would sort', () => {
    const neighbors = STOCK.flatMap(([key]) => [`${key}a`, key.slice(0, -1), `${key} `]);
    for (const key of ['!', 'zebra', MISSING_KEY, ...neighbors]) {
      const { played, state } = lookUp(key);
      expect(played.error, key).toBeUndefined();
      expect(state.answer?.value).toBeUndefined();
      expect(state.reads).toBeLessThanOrEqual(1);
    }
    expect(lookUp(MISSING_KEY).state).toMatchObject({ answer: { value: undefined }, reads: 0 });
  });

  test('lookups are independent of each other', () => {
    expect(lookUp('squid:giant', 'crab:blue').state).toEqual(lookUp('crab:blue').state);
  });

  test('opening reads both ends of the file and reports it', () => {
    const { state } = lookUp();
    const ends = STOCK_SHAPE.regions.filter(({ id }) => !id.startsWith('block'));
    expect(state.openBytes).toBe(ends.reduce((sum, { span }) => sum + span.size, 0));
  });

  test('the last caption of a lookup reports its cost', () => {
    const { played, state } = lookUp('eel:moray');
    const last = played.entries.at(-1);
    if (!last) throw new Error('nothing happened');
    expect(captionText(tableLookup.caption(last, state))).toBe(
      `eel:moray is 4. Guided by the index, the lookup read 1 of 5 blocks: ${state.readBytes} bytes, or 10% of the file.`,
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

  test('every byte maps to a part that contains it', () => {
    for (let offset = 0; offset < STOCK_SHAPE.bytes.length; offset++) {
      const { from = -1, to = -1 } = bytesOfId(STOCK_SHAPE, idAt(STOCK_SHAPE, offset) ?? '') ?? {};
      expect(offset).toBeGreaterThanOrEqual(from);
      expect(offset).toBeLessThan(to);
    }
    expect(bytesOfId(STOCK_SHAPE, 'block:99')).toBeUndefined();
  });

  test('separators tell blocks apart', () => {
    for (const [at, { separator, entries }] of STOCK_SHAPE.blocks.entries()) {
      expect(orderOf(separator, entries[0]?.key ?? '')).not.toBe('after');
      const last = STOCK_SHAPE.blocks[at - 1]?.entries.at(-1)?.key;
      if (last) expect(orderOf(last, separator)).toBe('before');
    }
  });

  test('each search step halves the remaining range', () => {
    for (const [key] of STOCK) {
      const { probes, found } = searchIndex(STOCK_SHAPE, key);
      expect(probes.length).toBeLessThanOrEqual(Math.ceil(Math.log2(STOCK_SHAPE.blocks.length)));
      const block = STOCK_SHAPE.blocks[found];
      if (!block) throw new Error('no block');
      expect(searchRestarts(block, key).probes.length).toBeLessThanOrEqual(2);
    }
  });

  test('matches the claims on the page', () => {
    expect(FACTS).toMatchObject({ entries: STOCK.length, blocks: 5, footerBytes: 64 });
    expect(FACTS.storedKeyBytes).toBeLessThan(FACTS.keyBytes);
    expect(readsOf()).toMatchObject({ blocks: 1 });
    const { first, second, shared, tail } = sharedFact();
    expect(first.slice(0, shared) + tail).toBe(second);
    const { last, first: next, separator } = separatorFact(1);
    expect([orderOf(last, separator), orderOf(separator, next)]).toEqual(['before', 'before']);
    expect(next.startsWith(separator)).toBe(true);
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
