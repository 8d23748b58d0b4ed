// Captions of the block cache figure. They compare the two caches wherever playback stops, and use
// the read path's captions for the individual cache events.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { cachedKeys } from '../../../kit/worlds/projections/cache.ts';
import { blocks, caption } from './caption.ts';
import { hotBlocks, type ReadState } from './projection.ts';
import type { ReadEvent } from './world.ts';

export function cacheCaption(entry: Recorded<ReadEvent>, state: ReadState): Caption {
  const { event } = entry;
  if (event.type === 'client.get') return ['The client gets ', { code: event.key }, '.'];
  if (event.type === 'client.scanned' && hotBlocks(state).size > 0) return afterScan(state);
  if (event.type === 'client.read' && state.latest.length > 0) return afterGet(state);
  return caption(entry, state);
}

function afterScan(state: ReadState): Caption {
  const hot = [...hotBlocks(state)];
  const cached = cachedKeys(state.cache);
  const kept = hot.filter((block) => cached.has(block)).length;
  const keptByLru = hot.filter((block) => state.lru.blocks.some(({ key }) => key === block)).length;
  return [
    `The scan used ${blocks(state.reading?.touched.length ?? 0)} once. Of the ${hot.length} hot blocks, LRU kept ${keptByLru} and S3-FIFO kept ${kept}. Now get the hot keys.`,
  ];
}

function afterGet({ latest }: ReadState): Caption {
  const misses = latest.filter(({ isHit }) => !isHit).length;
  const lruMisses = latest.filter(({ isLruHit }) => !isLruHit).length;
  const requests = latest.length === 1 ? 'request' : `${latest.length} requests`;
  return [
    `Each miss costs a disk read. In the last ${requests}, LRU had ${lruMisses} ${lruMisses === 1 ? 'miss' : 'misses'} and S3-FIFO had ${misses}.`,
  ];
}
