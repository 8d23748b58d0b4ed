import { describe, expect, test } from 'vitest';
import { KNOWN_CACHE, keptByScan } from '../../../../src/chapters/tree/block-cache/facts.ts';
import { blockCache } from '../../../../src/chapters/tree/block-cache/scenario.ts';
import { readsByCache } from '../../../../src/chapters/tree/block-cache/sweep.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { hotBlocks } from '../../../../src/kit/worlds/reads/projection.ts';
import { eventCaptions } from '../sentences.ts';
import { sentencesOf } from './suggested-press.ts';

describe('the figure of the block cache', () => {
  test('every event has its own caption', () => void eventCaptions(blockCache));

  test('the suggested press compares what each cache keeps', () => {
    expect(sentencesOf(blockCache)).toEqual([
      'The scan uses 25 blocks, once each, and both caches admit the blocks that they don’t have.',
      'LRU is left with 1 of 4 hot blocks, because the scanned blocks were used more recently.',
      'S3-FIFO kept 4 of 4, because reused blocks move to its main queue, while new blocks enter the small queue. Now get the hot keys.',
    ]);
  });

  test('the hot blocks outlive a scan, as they would not in an LRU list', () => {
    const { hot, room, scanned, kept, keptByLru, hitsAfter, lruHitsAfter } = keptByScan();
    expect(hot).toBe(4);
    expect(scanned).toBeGreaterThan(2 * room);
    expect(kept).toBe(hot);
    expect(hitsAfter).toBe(hot);
    expect(keptByLru).toBeLessThan(hot);
    expect(lruHitsAfter).toBeLessThan(hitsAfter);
  });

  test('the latest gets agree with the hit counts of both caches', () => {
    const { state } = resultOfRun(blockCache, blockCache.script);
    const { hot, hitsAfter, lruHitsAfter } = keptByScan();
    expect(hotBlocks(state).size).toBe(hot);
    expect(state.latest.filter(({ isHit }) => isHit)).toHaveLength(hitsAfter);
    expect(state.latest.filter(({ isLruHit }) => isLruHit)).toHaveLength(lruHitsAfter);
    expect(blockCache.parse({ do: 'get-hot', extra: 1 })).toEqual({ do: 'get-hot' });
  });
});

test('a larger cache reads less, and S3-FIFO reads less than LRU', () => {
  const reads = KNOWN_CACHE.map((values) => values['reads'] ?? 0);
  expect(reads).toEqual([...reads].sort((a, b) => b - a));
  const at8 = KNOWN_CACHE[readsByCache.x.values.indexOf(8)] ?? {};
  expect(at8['reads'] ?? 0).toBeLessThan(at8['lru'] ?? 0);
});
