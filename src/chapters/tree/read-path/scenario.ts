// The scenario of the read path figure, which follows single gets.

import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { capitalize, plural } from '../../../kit/ui/format.ts';
import { costText, OPEN, READ_MEMBERS, whenOpen } from '../../../kit/worlds/reads/members.ts';
import { costOf, type ReadState } from '../../../kit/worlds/reads/projection.ts';
import {
  COUNTER,
  orderKey,
  type ReadAction,
  type ReadEvent,
  ReadWorld,
} from '../../../kit/worlds/reads/world.ts';
import { layoutLevels } from './layout.ts';

/** Keys that the page refers to. */
export const KEYS = {
  /** Present only in level 2. */
  deep: orderKey(44),
  missing: orderKey(83),
  fresh: orderKey(54),
  /** Present in level 0, with older versions below. */
  rewritten: orderKey(60),
  /** Has merge operands in two levels and its base value in a third. */
  counter: COUNTER,
} as const;

export const get = (key: string): ReadAction => ({ do: 'get', key });
export const remove = (key: string): ReadAction => ({ do: 'delete', key });

export const readPath = defineScenario<ReadWorld, ReadAction, ReadState, ReadEvent>({
  ...READ_MEMBERS,
  id: 'read-path',
  script: [OPEN, get(KEYS.deep)],
  create: (context) => new ReadWorld(context),
  opening: 'A store with data on every level is about to open.',
  poster: () => 1,
  prompt: (state) =>
    `The memtables and ${state.layout.tables.length} tables form ${layoutLevels(state).length} sorted runs, and a key could be in any run. Press “Get an old key”, or select or type a key.`,
  narrate,
  buttons: (state) => whenOpen(state, [suggestion(state)]),
});

const EXAMPLES = [
  { key: KEYS.deep, label: 'Get an old key' },
  { key: KEYS.fresh, label: 'Get a recent key' },
  { key: KEYS.missing, label: 'Get a missing key' },
] as const;

/** Suggests each example in turn, and then a delete and a get of the deleted key. */
function suggestion({ reading, deleted }: ReadState): ActionButton<ReadAction> {
  const examples = EXAMPLES.filter(({ key }) => !deleted.includes(key));
  const next = examples[examples.findIndex(({ key }) => key === reading?.key) + 1];
  const latest = deleted.at(-1);
  if (latest !== undefined && !(next && reading))
    return { action: get(latest), label: 'Get the deleted key' };
  return next
    ? { action: get(next.key), label: next.label }
    : { action: remove(KEYS.deep), label: 'Delete the old key' };
}

type ReadPassage = Passage<ReadAction, ReadState, ReadEvent>;

function narrate(passage: ReadPassage): StepDrafts {
  const { action, after, end } = passage;
  const last = passage.entries.at(-1);
  if (!last) return [{ caption: 'The store is not open yet.', code: 'nothing' }];
  if (action.do === 'get') return narrateGet(passage, action.key);
  const caption = passage.describe(last);
  if (action.do === 'delete')
    return [{ name: 'Tombstone', focus: 'tombstone', code: 'memtable.insert', caption }];
  return [
    action.do === 'scan' && {
      until: end,
      focus: 'disk',
      name: 'Seeks',
      code: 'seek',
      caption:
        'Filters can’t help a scan, so it needs a block from every run that reaches its range.',
    },
    { name: 'Result', focus: 'disk', caption, code: after.reading ? 'summary' : 'setup' },
  ];
}

/** Returns the first filter check of one of these tables. */
function filterCheck(passage: ReadPassage, places: readonly string[]) {
  return passage.find('table.bloom', ({ event }) => places.includes(`table-${event.table}`));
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
        name: 'Memtables',
        focus: source,
        code: 'walk',
        caption:
          reading?.value === null
            ? sentence`The get finds a tombstone for ${code(key)} in the ${row.name}, so it returns “not found” and checks no table.`
            : sentence`The get finds ${code(key)} in the ${row.name}. Older data can’t matter, so it checks no table.`,
      },
    ];
  const { reads } = costOf(reading);
  const isOrder = /^order \d{3}$/.test(key);
  // A get uses an operand's block twice, and the drawing does not show the second use.
  const cost = operands.length > 0 ? `read ${plural(reads, 'block')} from disk` : costText(reading);
  return [
    {
      at: asks.findLast(({ event }) => event.run === 'memtable'),
      focus: 'memory',
      name: 'Memtables',
      code: 'memtables',
      phrase: 'The get checks the memtables first',
      caption: sentence`The get starts with the newest data, but neither memtable has ${code(key)}.`,
    },
    ruledOut.length > 0 && {
      at: asks[asked.findLastIndex(({ filter }) => filter === 'no')],
      name: 'Filters',
      focus: places(ruledOut),
      phrase: `Bloom filters rule out ${plural(ruledOut.length, 'table')}`,
      code: filterCheck(passage, places(ruledOut)),
      caption: `Bloom filters rule out ${plural(ruledOut.length, 'table')} without any disk read.`,
    },
    mistakes.length > 0 && {
      at: asks.at(-1),
      name: 'Blocks',
      focus: places(mistakes),
      phrase: 'A false positive costs a block search',
      code: filterCheck(passage, places(mistakes)),
      caption: `In ${plural(mistakes.length, 'table')}, a false positive makes the get search a block needlessly.`,
    },
    operands.length > 0 && {
      at: asks.at(-1),
      name: 'Operands',
      focus: places(operands),
      phrase: 'The get collects merge operands',
      code: 'operand',
      caption: `The get collects ${plural(operands.length, 'merge operand')} on the way, and continues to the base value.`,
    },
    {
      name: 'Result',
      motionMs: 0,
      focus: source ?? 'disk',
      code: operands.length > 0 ? 'merged' : row ? 'found' : 'missing',
      caption: row
        ? `${operands.length > 0 ? 'The result is' : `${capitalize(row.name)} has the value`} “${reading?.value}”. The get checked ${asked.length} runs, and ${cost}.`
        : `No run has the key. The get checked ${asked.length} of them, ${reads > 0 ? 'and' : 'but'} ${cost}.${isOrder ? '' : ` Stored keys look like “${KEYS.deep}”.`}`,
    },
  ];
}
