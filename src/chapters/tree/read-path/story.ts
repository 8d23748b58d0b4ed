// The steps of the read path figure.

import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { capitalize, plural } from '../../../kit/ui/format.ts';
import { blocksText, costText } from '../../../kit/worlds/reads/members.ts';
import { costOf, type ReadState } from '../../../kit/worlds/reads/projection.ts';
import type { ReadAction, ReadEvent } from '../../../kit/worlds/reads/world.ts';
import { layoutLevels } from './layout.ts';

type ReadPassage = Passage<ReadAction, ReadState, ReadEvent>;

const FALSE_POSITIVE = { concept: 'corrupt', text: 'false positive' } as const;

export function narrate(passage: ReadPassage): StepDrafts {
  const { action, before, after, end } = passage;
  const last = passage.entries.at(-1);
  if (!last) return [{ caption: 'The store is not open yet.' }];
  if (action.do === 'get') return narrateGet(passage, action.key);
  const result = { focus: 'disk', caption: passage.describe(last) };
  if (action.do === 'open') return [result];
  if (action.do === 'scan')
    return [
      {
        until: end,
        focus: 'disk',
        caption:
          'Filters can’t help a scan, so it needs a block from every run that reaches its range.',
      },
      result,
    ];
  const gets = plural(after.totals.gets - before.totals.gets, 'get');
  return [
    { until: end, focus: 'memory', caption: 'Each get checks the sources from newest to oldest.' },
    {
      focus: 'disk',
      caption: `In total, ${gets} read ${blocksText(after.totals.reads - before.totals.reads)} from disk and took ${after.totals.hits - before.totals.hits} from the cache.`,
    },
  ];
}

function narrateGet(passage: ReadPassage, key: string): StepDrafts {
  const { reading } = passage.after;
  const asks = passage.all('lookup.ask');
  const asked = reading?.asked ?? [];
  const ruledOut = asked.filter(({ filter }) => filter === 'no');
  const mistakes = asked.filter(({ filter, answer }) => filter === 'maybe' && answer === 'nothing');
  const operands = asked.filter(({ answer }) => answer === 'merge');
  const source = asked.find(({ ends }) => ends)?.place;
  const row = layoutLevels(passage.after).find(({ places }) => places.includes(source ?? ''));
  const places = (all: typeof asked) => all.map(({ place }) => place);
  if (row?.isMemory)
    return [
      {
        focus: source,
        caption: sentence`The get finds ${code(key)} in the ${row.name}. Older data can’t matter, so it checks no table.`,
      },
    ];
  const { reads } = costOf(reading);
  return [
    {
      at: asks.findLast(({ event }) => event.run === 'memtable'),
      focus: 'memory',
      caption: sentence`The get starts with the newest data, but neither memtable has ${code(key)}.`,
    },
    ruledOut.length > 0 && {
      at: asks[asked.findLastIndex(({ filter }) => filter === 'no')],
      focus: places(ruledOut),
      caption: `Bloom filters rule out ${plural(ruledOut.length, 'table')} without any disk read.`,
    },
    mistakes.length > 0 && {
      at: asks.at(-1),
      focus: places(mistakes),
      caption: sentence`In ${plural(mistakes.length, 'table')}, a ${FALSE_POSITIVE} makes the get search a block needlessly.`,
    },
    operands.length > 0 && {
      at: asks.at(-1),
      focus: places(operands),
      caption: `The get collects ${plural(operands.length, 'merge operand')} on the way, and continues to the base value.`,
    },
    {
      motionMs: 0,
      focus: source ?? 'disk',
      caption: row
        ? `${operands.length > 0 ? 'The result is' : `${capitalize(row.name)} has the value`} “${reading?.value}”. The get checked ${asked.length} sources, and ${costText(reading)}.`
        : `No source has the key. The get checked ${asked.length} of them, ${reads > 0 ? 'and' : 'but'} ${costText(reading)}.`,
    },
  ];
}
