// The steps of the block cache figure, which compare the engine's cache with an LRU cache.

import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/text/format.ts';
import { blocksText } from '../../../systems/store/reads/members.ts';
import { hotKept, type ReadState } from '../../../systems/store/reads/projection.ts';
import type { ReadAction, ReadEvent } from '../../../systems/store/reads/world.ts';

type ReadPassage = Passage<ReadAction, ReadState, ReadEvent>;

/** The time in which a block travels from the disk to the caches, at first and once they are full. */
const [ADMIT_MS, EVICT_MS] = [700, 350];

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
  const rest = passage.slice(((promoted.at(-1) ?? admitted)?.index ?? first) + 1);
  const onlyLru = evicted && fifo === hot && lru < hotKept(before).lru;
  return [
    admitted && {
      name: 'Admit',
      phrase: 'Scanned blocks fill the free space',
      at: admitted,
      ...requestLegs(passage.slice(first, admitted.index + 1), ADMIT_MS),
      focus: admitted.event.queue,
      code: admitted,
      caption: `The scan’s blocks take the free space in both caches. In S3-FIFO, they enter the ${admitted.event.queue} queue with no hits.`,
    },
    promoted.length > 0 && {
      name: 'Promote',
      phrase: 'S3-FIFO promotes the blocks with hits',
      at: promoted.at(-1),
      legs: promoted,
      focus: 'main',
      code: 'promote',
      caption: `The scan’s latest block needs room, so S3-FIFO moves ${blocksText(promoted.length)} with at least two hits to its main queue, where the count restarts.`,
    },
    {
      name: 'Scan',
      phrase: onlyLru ? 'Only LRU evicts its hot blocks' : 'The scan uses each block once',
      at: end,
      ...requestLegs(rest, EVICT_MS),
      focus: ['lru', 'fifo'],
      code: evicted ? { name: 'evict', at: evicted } : codeOfRequest(passage),
      caption: `The scan uses ${blocksText(after.reading?.touched.length ?? 0)}, once each.${evicted ? ' To admit each new block, a full cache evicts another.' : ''}`,
    },
    hot > 0 && {
      name: 'Result',
      focus: 'gets',
      code: 'summary',
      caption: `LRU is left with ${lru} of ${plural(hot, 'hot block')}. S3-FIFO kept ${fifo}${evicted && fifo === hot ? ', because the scanned blocks evicted each other from its small queue' : ''}.`,
    },
  ];
}

/** Returns a leg for each block that is requested. */
function requestLegs(passage: ReadPassage, legMs: number) {
  const legs = [...passage.all('cache.admit'), ...passage.all('cache.hit')];
  return { legs, motionMs: legs.length * legMs };
}

const codeOfRequest = (passage: ReadPassage) =>
  passage.find('cache.admit') ?? passage.find('cache.hit') ?? 'uncached';

function narrateGets(passage: ReadPassage): StepDrafts {
  const { action, before, after } = passage;
  const since = (name: keyof typeof after.totals) => after.totals[name] - before.totals[name];
  const requests = since('reads') + since('hits');
  const lruReads = requests - since('lruHits');
  return [
    {
      name: 'Get',
      phrase: requests > 0 ? 'Only a miss reads the disk' : undefined,
      ...requestLegs(passage, Math.min(ADMIT_MS, 4000 / requests)),
      focus: after.latest.length > 0 ? 'gets' : 'disk',
      code: codeOfRequest(passage),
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
