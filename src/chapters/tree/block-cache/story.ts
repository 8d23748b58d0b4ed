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
  if (!entries[0]) return [{ caption: 'The store is not open yet.', code: 'nothing' }];
  if (action.do === 'open')
    return [{ focus: 'disk', code: 'empty', caption: passage.describe(entries[0]) }];
  return action.do === 'scan' ? narrateScan(passage) : narrateGets(passage);
}

function narrateScan(passage: ReadPassage): StepDrafts {
  const { before, after, first, end } = passage;
  const { hot, fifo, lru } = hotKept(after);
  const filling = passage.slice(first, passage.find('cache.evict')?.index);
  const admitted = filling.all('cache.admit').at(-1);
  const promoted = filling.all('cache.move').filter(({ event }) => event.from === 'small');
  const evicted = passage.find(
    'cache.evict',
    (one) =>
      passage.stateAfter(one).cache.small.length < passage.stateBefore(one).cache.small.length,
  );
  const reason =
    lru < hotKept(before).lru ? ', because the scanned blocks were used more recently' : '';
  return [
    admitted && {
      until: admitted,
      focus: admitted.event.queue,
      code: admitted,
      caption: `The scan’s blocks take the free space in both caches. In S3-FIFO, they enter the ${admitted.event.queue} queue with no hits.`,
    },
    promoted.length > 0 && {
      at: promoted.at(-1),
      focus: 'main',
      code: 'promote',
      caption: `The scan’s latest block needs room, so S3-FIFO moves ${blocksText(promoted.length)} with at least two hits to its main queue, where the count restarts.`,
    },
    {
      until: end,
      focus: ['lru', 'fifo'],
      motionMs: SCAN_MS,
      code: evicted ? { name: 'evict', at: evicted } : codeOfRequest(passage),
      caption: `The scan uses ${blocksText(after.reading?.touched.length ?? 0)}, once each.${evicted ? ' To admit each new block, a full cache evicts another.' : ''}`,
    },
    hot > 0 && {
      focus: 'lru',
      code: 'lru',
      caption: `LRU is left with ${lru} of ${plural(hot, 'hot block')}${reason}.`,
    },
    hot > 0 && {
      focus: 'fifo',
      code: 'summary',
      caption: `S3-FIFO kept ${fifo} of ${hot}${evicted && fifo === hot ? ', because the scanned blocks evicted each other from its small queue' : ''}. Now get the hot keys.`,
    },
  ];
}

const codeOfRequest = (passage: ReadPassage) =>
  passage.find('cache.admit') ?? passage.find('cache.hit') ?? 'uncached';

function narrateGets(passage: ReadPassage): StepDrafts {
  const { action, before, after, end } = passage;
  const since = (name: keyof typeof after.totals) => after.totals[name] - before.totals[name];
  const requests = since('reads') + since('hits');
  const lruReads = requests - since('lruHits');
  return [
    action.do !== 'get' && {
      until: end,
      focus: ['lru', 'fifo'],
      code: codeOfRequest(passage),
      caption: `The client gets ${plural(since('gets'), 'key')}. A cached block is a hit. Any other block is a miss, and costs a disk read.`,
    },
    {
      focus: after.latest.length > 0 ? 'gets' : 'disk',
      code: 'summary',
      caption: `${action.do === 'get' ? getText(after, action.key) : ''}For ${plural(requests, 'block request')}, LRU needed ${plural(lruReads, 'disk read')} and S3-FIFO needed ${since('reads')}.`,
    },
  ];
}

/** A get does not need the block that starts with its key if a newer table or memtable has it. */
function getText({ layout, reading }: ReadState, key: string): string {
  const isRead = (id: string) => reading?.touched.some(({ block }) => block === id);
  const isShadowed = layout.tables.some(({ number, blocks }) =>
    blocks.some(({ firstKey }, index) => firstKey === key && !isRead(`${number}:${index}`)),
  );
  if (isShadowed) return `A newer “${key}” is found elsewhere. `;
  const count = reading?.touched.length ?? 0;
  return `The client gets “${key}”${count > 1 ? `, and has to check ${count} tables` : ''}. `;
}
