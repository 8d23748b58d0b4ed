// The scenario of the read path figure, which follows single gets.

import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { capitalize, plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { paced } from '../../../systems/store/paced.ts';
import { costText, OPEN, READ_MEMBERS, whenOpen } from '../../../systems/store/reads/members.ts';
import { costOf, type Reading, type ReadState } from '../../../systems/store/reads/projection.ts';
import {
  COUNTER,
  orderKey,
  type ReadAction,
  type ReadEvent,
  ReadWorld,
} from '../../../systems/store/reads/world.ts';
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
export const scanOne = (key: string): ReadAction => ({ do: 'scan', key, limit: 1 });
export const remove = (key: string): ReadAction => ({ do: 'delete', key });

export const readPath = defineScenario<ReadWorld, ReadAction, ReadState, ReadEvent>({
  ...READ_MEMBERS,
  id: 'read-path',
  script: [OPEN, get(KEYS.deep)],
  create: (context) => new ReadWorld(context),
  opening: 'A store with data on every level is about to open.',
  poster: () => 1,
  prompt: (state) =>
    `The memtables and ${state.layout.tables.length} tables form ${layoutLevels(state).length} sorted runs, and a key could be in any run. Press “Get an old key”, or drag the key.`,
  narrate,
  buttons: (state) => whenOpen(state, [suggestion(state)]),
});

const EXAMPLES = [
  { key: KEYS.deep, label: 'Get an old key' },
  { key: KEYS.fresh, label: 'Get a recent key' },
  { key: KEYS.missing, label: 'Get a missing key' },
] as const;

/** Suggests each example, a delete and a get of the deleted key. A scan follows most other gets. */
function suggestion({ reading, deleted }: ReadState): ActionButton<ReadAction> {
  if (reading?.kind === 'get' && ![KEYS.fresh, KEYS.missing, ...deleted].includes(reading.key))
    return { action: scanOne(reading.key), label: 'Compare a scan' };
  const examples = EXAMPLES.filter(({ key }) => !deleted.includes(key));
  const next = examples[examples.findIndex(({ key }) => key === reading?.key) + 1];
  const latest = deleted.at(-1);
  if (latest !== undefined && !(next && reading))
    return { action: get(latest), label: 'Get the deleted key' };
  return next
    ? { action: get(next.key), label: next.label }
    : { action: remove(KEYS.deep), label: 'Delete the old key' };
}

/** The time in which a block rises. */
const BLOCK_MS = 1400;
const LEG_TYPES: ReadonlySet<string> = new Set(['table.bloom', 'table.block.read', 'client.read']);

type ReadPassage = Passage<ReadAction, ReadState, ReadEvent>;

function narrate(passage: ReadPassage): StepDrafts {
  const { action, after } = passage;
  const last = passage.entries.at(-1);
  if (!last) return [{ caption: 'The store is not open yet.', code: 'nothing' }];
  if (action.do === 'get') return narrateGet(passage, action.key);
  const caption = passage.describe(last);
  if (action.do === 'delete')
    return [{ name: 'Tombstone', focus: 'tombstone', code: 'memtable.insert', caption }];
  if (action.do !== 'scan')
    return paced([
      { name: 'Result', focus: 'disk', caption, code: after.reading ? 'summary' : 'setup' },
    ]);
  return [
    {
      ...motionOf(passage.entries, BLOCK_MS / 2),
      focus: 'tray',
      name: 'Seeks',
      code: 'seek',
      phrase: 'A scan can’t use the filters',
      caption: [...caption, ' Filters can’t help a scan, so it seeks in every run.'],
    },
  ];
}

/** Returns the members of a step that plays these events, and moves the card or a block after some. */
function motionOf(entries: ReadPassage['entries'], legMs: number) {
  const legs = entries.filter(({ event }) =>
    event.type === 'lookup.ask' ? event.run === 'memtable' : LEG_TYPES.has(event.type),
  );
  return { at: entries.at(-1), from: legs[0], legs, motionMs: Math.min(legs.length * legMs, 5000) };
}

function narrateGet(passage: ReadPassage, key: string): StepDrafts {
  const { entries, first, after } = passage;
  const { reading } = after;
  const asked = reading?.asked ?? [];
  const row = layoutLevels(after).find(({ asked }) => asked.some(({ ends }) => ends));
  const lastMemtable = passage.all('lookup.ask').findLast(({ event }) => event.run === 'memtable');
  const maybe = passage.find('table.bloom', ({ event }) => event.verdict === 'maybe');
  // The positions at which the memtables end, and at which the first filter lets the get pass.
  const tablesAt = (lastMemtable?.index ?? first) + 1 - first;
  const blocksAt = maybe ? maybe.index - first : -1;
  const filters = entries.slice(tablesAt, blocksAt);
  const refusals = filters.filter(({ event }) => event.type === 'table.bloom');
  const memtables = {
    ...motionOf(entries.slice(0, row?.isMemory ? undefined : tablesAt), 900),
    name: 'Memtables',
    phrase: 'The get checks the memtables first',
  };
  if (row?.isMemory) {
    const caption =
      reading?.value === null
        ? sentence`The get finds a tombstone for ${code(key)} in the ${row.name}, so it returns “not found” and checks no table.`
        : sentence`The get finds ${code(key)} in the ${row.name}. Older data can’t matter, so it checks no table.`;
    return [{ ...memtables, focus: row.places, code: 'walk', caption }];
  }
  const mistakes = asked.filter(({ filter, answer }) => filter === 'maybe' && answer === 'nothing');
  const operands = asked.filter(({ answer }) => answer === 'merge');
  return [
    {
      ...memtables,
      focus: 'card',
      code: 'memtables',
      caption: sentence`The get starts with the newest data, but neither memtable has ${code(key)}.`,
    },
    refusals.length > 0 && {
      ...motionOf(filters, 800),
      name: 'Filters',
      focus: 'card',
      phrase: 'Each “no” rules out a table',
      code: passage.find('table.bloom'),
      caption: `Bloom filters, which are in memory, rule out ${plural(refusals.length, 'table')} without any disk read.`,
    },
    maybe && {
      ...motionOf(entries.slice(blocksAt, -1), BLOCK_MS),
      name: 'Blocks',
      focus: ['card', 'tray'],
      phrase: 'Only a “maybe” needs a block',
      code: operands.length > 0 ? 'operand' : maybe,
      caption:
        mistakes.length > 0
          ? `In ${plural(mistakes.length, 'table')}, a false positive makes the get search a block needlessly.`
          : operands.length > 0
            ? `The get collects ${plural(operands.length, 'merge operand')} on the way, and continues to the base value.`
            : `One filter says “maybe”, so the get ${costOf(reading).reads > 0 ? 'reads one block of that table into memory' : 'needs one block, which is already in the cache'}.`,
    },
    {
      ...motionOf(entries.slice(-1), BLOCK_MS),
      name: 'Result',
      focus: 'tray',
      phrase: 'The get returns its result',
      code: operands.length > 0 ? 'merged' : row ? 'found' : 'missing',
      caption: resultText(reading, row?.name, operands.length > 0),
    },
  ];
}

/** @param source the name of the run that has the key's value, if any */
function resultText(reading: Reading | undefined, source: string | undefined, isMerged: boolean) {
  const { reads } = costOf(reading);
  const { key = '', value, asked = [] } = reading ?? {};
  // A get uses an operand's block twice, and the drawing does not show the second use.
  const cost = isMerged ? `read ${plural(reads, 'block')} from disk` : costText(reading);
  const hint = /^order \d{3}$/.test(key) ? '' : ` Stored keys look like “${KEYS.deep}”.`;
  return source
    ? `${isMerged ? 'The result is' : `${capitalize(source)} has the value`} “${value}”. The get checked ${asked.length} runs, and ${cost}.`
    : `No run has the key. The get checked ${asked.length} of them, ${reads > 0 ? 'and' : 'but'} ${cost}.${hint}`;
}
