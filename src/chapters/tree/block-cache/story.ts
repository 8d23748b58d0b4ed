// The steps of the block cache figure, which compare the engine's cache with an LRU cache.

import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import { blocksText } from '../../../kit/worlds/reads/members.ts';
import { hotKept, type ReadState } from '../../../kit/worlds/reads/projection.ts';
import type { ReadAction, ReadEvent } from '../../../kit/worlds/reads/world.ts';

type ReadPassage = Passage<ReadAction, ReadState, ReadEvent>;

/** The time for a scan of every block, slow enough to see the evictions. */
const SCAN_MS = 4500;

export function narrate(passage: ReadPassage): StepDrafts {
  const { action, entries } = passage;
  if (entries.length === 0) return [{ caption: 'The store is not open yet.' }];
  if (action.do === 'open') return [passage.stepAt('client.open', 'disk')];
  return action.do === 'scan' ? narrateScan(passage) : narrateGets(passage);
}

function narrateScan({ before, after, end }: ReadPassage): StepDrafts {
  const { hot, fifo, lru } = hotKept(after);
  const scan = {
    until: end,
    focus: 'disk',
    motionMs: SCAN_MS,
    caption: `The scan uses ${blocksText(after.reading?.touched.length ?? 0)}, once each, and both caches admit the blocks that they don’t have.`,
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

function narrateGets({ action, before, after, end }: ReadPassage): StepDrafts {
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
