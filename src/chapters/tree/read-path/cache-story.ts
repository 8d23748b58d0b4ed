// The steps of the block cache figure, which compare the engine's cache with an LRU cache.

import type { StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import { blocks } from './caption.ts';
import { hotKept } from './projection.ts';
import { narrate, type ReadPassage } from './story.ts';

/** The time for a scan of every block, slow enough to see the evictions. */
const SCAN_MS = 4500;

export function narrateCaches(passage: ReadPassage): StepDrafts {
  const { action, entries } = passage;
  if (action.do === 'open' || entries.length === 0) return narrate(passage);
  return action.do === 'scan' ? scanned(passage) : gotten(passage);
}

function scanned({ before, after, end }: ReadPassage): StepDrafts {
  const { hot, fifo, lru } = hotKept(after);
  const scan = {
    until: end,
    focus: 'disk',
    motionMs: SCAN_MS,
    caption: `The scan uses ${blocks(after.reading?.touched.length ?? 0)}, once each, and both caches admit the blocks that they don’t have.`,
  };
  if (hot === 0) return [scan];
  const lruReason =
    lru < hotKept(before).lru ? ', because the scanned blocks were used more recently' : '';
  const fifoReason =
    fifo === hot
      ? ', because reused blocks move to its main queue, while new blocks enter the small queue'
      : '';
  return [
    scan,
    {
      focus: 'lru',
      caption: `LRU is left with ${lru} of ${plural(hot, 'hot block')}${lruReason}.`,
    },
    {
      focus: 'fifo',
      caption: `S3-FIFO kept ${fifo} of ${hot}${fifoReason}. Now get the hot keys.`,
    },
  ];
}

function gotten({ action, before, after, end }: ReadPassage): StepDrafts {
  const since = (name: keyof typeof after.totals) => after.totals[name] - before.totals[name];
  const requests = since('reads') + since('hits');
  const lruReads = requests - since('lruHits');
  return [
    action.do !== 'get' && {
      until: end,
      focus: ['lru', 'fifo'],
      caption: `The client gets ${plural(since('gets'), 'key')}. Each block that a cache lacks is a miss, and costs a disk read.`,
    },
    {
      focus: 'gets',
      caption: `For ${plural(requests, 'block request')}, LRU needed ${plural(lruReads, 'disk read')} and S3-FIFO needed ${since('reads')}.`,
    },
  ];
}
