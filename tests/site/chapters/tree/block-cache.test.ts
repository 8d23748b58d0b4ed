import { describe, expect, test } from 'vitest';
import { KNOWN_CACHE } from '../../../../src/chapters/tree/block-cache/facts.ts';
import { afterScan } from '../../../../src/chapters/tree/block-cache/predictions.ts';
import { blockCache, SCANNED } from '../../../../src/chapters/tree/block-cache/scenario.ts';
import { readsByCache } from '../../../../src/chapters/tree/block-cache/sweep.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { blocksInScanOrder, hotBlocks } from '../../../../src/systems/store/reads/projection.ts';
import { eventCaptions, sentencesAfter } from '../sentences.ts';

describe('the figure of the block cache', () => {
  test(
    'every event has its own caption',
    { tags: 'extended' },
    () => void eventCaptions(blockCache),
  );

  test('a scan reads the blocks in the order in which they are drawn', () => {
    const { layout, reading } = resultOfRun(blockCache, SCANNED).state;
    expect(blocksInScanOrder(layout)).toEqual(reading?.touched.map(({ block }) => block));
  });

  test('a get says so if it does not need the block that starts with its key', () => {
    const get = (key: string) => sentencesAfter(blockCache, (one) => one.act({ do: 'get', key }));
    expect(get('order 010')).toMatchInlineSnapshot(`
      [
        "The client gets “order 010”. For 1 block request, LRU needed 1 disk read and S3-FIFO needed 1.",
      ]
    `);
    expect(get('counter')).toEqual([expect.stringMatching(/check 5 tables.* 5 block requests/)]);
    expect(get('order 101')).toMatchInlineSnapshot(`
      [
        "A newer “order 101” is found elsewhere. For 0 block requests, LRU needed 0 disk reads and S3-FIFO needed 0.",
      ]
    `);
  });

  test('a scan evicts no hot block from S3-FIFO, even with only one spare slot', () => {
    expect(afterScan.answer).toBe('keeps-all');
  });

  test('the latest gets agree with the hit counts of both caches', () => {
    const { state } = resultOfRun(blockCache, blockCache.script);
    expect(hotBlocks(state).size).toBe(4);
    expect(state.latest.filter(({ isHit }) => isHit)).toHaveLength(4);
    expect(state.latest.filter(({ isLruHit }) => isLruHit)).toHaveLength(1);
    expect(blockCache.parse({ do: 'get-hot', extra: 1 })).toEqual({ do: 'get-hot' });
  });
});

test('a larger cache reads less, and S3-FIFO reads less than LRU', () => {
  const reads = KNOWN_CACHE.map((values) => values['reads'] ?? 0);
  expect(reads).toEqual([...reads].sort((a, b) => b - a));
  const at8 = KNOWN_CACHE[readsByCache.x.values.indexOf(8)] ?? {};
  expect(at8['reads'] ?? 0).toBeLessThan(at8['lru'] ?? 0);
  const caughtUp = KNOWN_CACHE.findIndex((values) => values['lru']! <= at8['reads']!);
  expect(readsByCache.x.values[caughtUp]).toBe(16);
});
