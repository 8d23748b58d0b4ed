// The narration of the client's requests and of recovery. Flushes and compactions are narrated in
// background-story.ts.

import type { EventOf, Recorded } from '../../../kit/engine.ts';
import { tablesText } from '../../../kit/events/store.ts';
import { EVENTS_MAX } from '../../../kit/play/history.ts';
import { STEPS_MAX, type StepDraft, type StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption, CaptionSource } from '../../../kit/text/caption.ts';
import { DURABLE, LOST, VOLATILE } from '../../../kit/text/concepts.ts';
import { capitalize, grouped, plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { paced } from '../paced.ts';
import {
  choiceDetail,
  compactionSteps,
  compactionSummary,
  flushDetails,
  flushSteps,
  flushSummary,
  freezeStep,
  type LsmPassage,
  splitAtCompactions,
  tableLegs,
} from './background-story.ts';
import {
  allPlaces,
  compareKeys,
  copiesOf,
  type LsmState,
  liveTables,
  nameOf,
  newestSequences,
  partOf,
  readPlaces,
  type Verdict,
  writeAmplification,
} from './state.ts';
import { entriesText, looksUnsorted, shortKey, word, writesText } from './words.ts';
import { MANY_WRITES, SCAN_KEYS_MAX } from './world.ts';

const AT_LIMIT = `This run has reached its limit of ${grouped(EVENTS_MAX)} events. You can still examine it and rewind it, or start over.`;

const say = (caption: CaptionSource, code: string, focus = 'client'): StepDrafts => [
  { name: 'Result', caption, code, focus },
];

export function narrateLsm(passage: LsmPassage): StepDrafts {
  if (passage.end >= EVENTS_MAX) return [{ caption: AT_LIMIT, code: 'summary', motionMs: 0 }];
  const steps = paced(stepsOf(passage));
  if (steps.length > 0) return steps;
  const last = passage.stepAt(passage.entries.at(-1));
  return [last && { ...last, code: 'interrupted', motionMs: 0 }];
}

const keyWord = (now: LsmState, key: string) => code(shortKey(key, newestSequences(now).keys()));

function stepsOf(passage: LsmPassage): StepDrafts {
  const { action, before } = passage;
  if (action.do === 'cut')
    return say('The power fails, which erases the memory.', 'power.cut', 'memory');
  if (action.do === 'sync')
    return say(
      action.isOn
        ? 'Syncing is on. The store syncs the log before it acknowledges a write.'
        : 'Syncing is off. The store now acknowledges a write without waiting for the disk, which is faster.',
      'setting',
    );
  if (before.phase === 'off')
    return action.do === 'restart'
      ? recovery(passage)
      : say('The power is off. Press “Restart”.', 'off');
  switch (action.do) {
    case 'restart':
      return say('The store is already running.', 'nothing');
    case 'get':
      return get(passage, action.key);
    case 'scan':
      return scan(passage, action.key);
    case 'many':
      return many(passage);
    case 'flush':
      return maintenance(passage);
    case 'compact':
      return withErasure(passage, maintenance(passage));
    default:
      return write(passage);
  }
}

function maintenance(passage: LsmPassage): StepDrafts {
  const [flush, compaction, ...later] = splitAtCompactions(passage);
  if (compaction && later.length > 0) return summaries(passage, STEPS_MAX);
  if (compaction) return [flushSummary(flush), ...compactionSteps(compaction)];
  const { memtable, tables } = passage.before;
  if (memtable.entries.length > 0)
    return passage.action.do === 'flush' ? flushSteps(flush) : [flushSummary(flush)];
  if (passage.action.do === 'flush')
    return say(
      'The memtable is empty, so there is nothing to flush. Put a key first.',
      'nothing',
      'memory',
    );
  return tables.length === 0
    ? say('There are no tables to compact. Put a key first.', 'nothing', 'disk')
    : [];
}

/** Returns what is left of the key that the reader deleted last. */
function remainsOf(state: LsmState): 'entries' | 'manifest' | undefined {
  const { deletedKey, manifest } = state;
  if (!deletedKey) return undefined;
  if (copiesOf(allPlaces(state), deletedKey).length > 0) return 'entries';
  return manifest.keys.includes(deletedKey) ? 'manifest' : undefined;
}

/** Ends a requested compaction by saying whether it has erased the deleted key from the files. */
function withErasure(passage: LsmPassage, steps: StepDrafts): StepDrafts {
  const { before, after } = passage;
  const remains = remainsOf(after);
  if (!passage.find('compaction.end') || !remainsOf(before) || remains === 'entries') return steps;
  const key = keyWord(after, after.deletedKey!);
  const deleted = remainsOf(before) === 'manifest' ? 'the old manifest' : 'the old files';
  const caption = remains
    ? sentence`No table has ${key} now, but the manifest still names it in an old key range. For a new manifest, cut the power and compact.`
    : sentence`The store has deleted ${deleted}. No file now contains the key ${key}.`;
  const last = steps.at(-1) || undefined;
  return steps.with(-1, { ...last, caption, at: undefined, focus: 'search' });
}

/** Returns one step for the flush and for each compaction, of which the last covers any excess. */
function summaries(passage: LsmPassage, stepsMax: number): StepDraft[] {
  const [flush, ...compactions] = splitAtCompactions(passage);
  const steps = [flushSummary(flush) ?? [], compactions.map(compactionSummary)].flat();
  if (steps.length <= stepsMax) return steps;
  const caption = `The levels are over their limits, so ${steps.length - stepsMax + 1} compactions move tables down, one after another.`;
  const code = steps[stepsMax - 1]?.code;
  const motion = { phrase: 'Compactions move tables down', legs: tableLegs(passage) };
  return [
    ...steps.slice(0, stepsMax - 1),
    { ...motion, name: 'Compact', caption, code, at: passage.end, focus: 'disk' },
  ];
}

function write(passage: LsmPassage): StepDrafts {
  const freeze = freezeStep(passage);
  const appended = passage.find('wal.append');
  if (!appended) return [freeze];
  const { isSyncing } = passage.stateAfter(appended);
  const entry = passage.after.write!;
  const { log, size } = appended.event;
  const record = partOf({ kind: 'log', number: log }, entry);
  const synced = passage.find('file.durable', ({ index }) => index > appended.index);
  const inserted = passage.find('memtable.insert');
  const acknowledged = passage.find('store.write.acknowledge');
  const subject = sentence`${entry.value === null ? 'a tombstone for ' : ''}${keyWord(passage.after, entry.key)}`;
  const append: StepDraft = {
    name: 'Append',
    phrase: sentence`The log receives ${subject}`,
    caption: sentence`The store appends ${subject} to the log, as a record of ${size} bytes. The record is ${VOLATILE} until a sync.`,
    from: passage.find('client.write'),
    at: appended,
    legs: [appended],
    code: appended,
    focus: record,
  };
  const sync = isSyncing &&
    synced && {
      name: 'Sync',
      phrase: 'A sync copies the record to disk',
      caption: sentence`The store syncs the log to make the record ${DURABLE}, so that it survives a power cut.`,
      from: synced,
      at: synced,
      legs: [synced],
      code: 'wal.sync',
      focus: record,
    };
  const insert = inserted && insertStep(passage.stateBefore(inserted), inserted, subject);
  const background = summaries(passage, 2);
  if (!acknowledged) return [freeze, append, sync, insert];
  if (!isSyncing) {
    // One quick step, so that a reader's power cut comes after the acknowledgment.
    const caption = sentence`The store appends, inserts and acknowledges ${keyWord(passage.after, entry.key)} without a sync. The record is ${VOLATILE}: a power cut would lose it.`;
    const phrase = 'The write goes only to memory';
    const all = { phrase, at: acknowledged, legs: [acknowledged], code: acknowledged };
    return [freeze, { ...append, ...all, caption, focus: [record, 'client'] }, ...background];
  }
  const result = {
    name: 'Reply',
    ...acknowledgment(passage.stateAfter(acknowledged)),
    at: acknowledged,
  };
  if (background.length === 0) return [freeze, append, sync, insert, result];
  const caption = sentence`The store appends ${subject} to the log, syncs the log, and inserts the entry into the memtable.`;
  const legs = [appended, synced, inserted];
  const logged = { name: 'Write', caption, at: inserted, legs, code: 'logged', focus: record };
  return [
    freeze,
    { ...logged, phrase: 'The write is logged, synced and inserted' },
    result,
    ...background,
  ];
}

function insertStep(
  { memtable, write }: LsmState,
  at: Recorded<EventOf<'memtable.insert'>>,
  subject: Caption,
): StepDraft {
  const isCapital = write!.value !== null && looksUnsorted(memtable.entries, write!);
  const order = isCapital ? 'where capitals sort first' : 'in key order';
  const caption = sentence`The store inserts ${subject} into the skip list, ${order}. Its tower of links gets a random height, here ${at.event.height}.`;
  const focus = partOf(memtable, write);
  const phrase = 'The memtable inserts it in key order';
  return { name: 'Insert', phrase, caption, from: at, at, legs: [at], code: 'tower', focus };
}

function acknowledgment(state: LsmState): StepDraft {
  const { key, value } = state.write!;
  const start = `The store acknowledges the ${value === null ? 'delete' : 'put'}`;
  const older = copiesOf(readPlaces(state), key).slice(1);
  const old = older.findLast(({ entry }) => entry.value !== null);
  if (!old)
    return {
      caption: sentence`${start}, because its record is ${DURABLE} in the log. Select an entry to see its versions and bytes.`,
      recap: sentence`${start} of ${keyWord(state, key)}, which is now ${DURABLE} in the log, and in the memtable.`,
      focus: 'client',
    };
  const reason = old.place.kind === 'table' ? ', because a table never changes' : '';
  return {
    caption: `${start}. The ${value === null ? 'tombstone' : 'new entry'} only hides the old value, which remains in ${nameOf(old.place)}${reason}.`,
    code: 'oldValueHidden',
    focus: ['client', partOf(old.place, old.entry)],
  };
}

const VERDICTS: Readonly<Record<Verdict, (tables: string) => string>> = {
  range: (tables) => `The key is outside the range of ${tables}.`,
  filter: (tables) => `A Bloom filter rules out ${tables}.`,
  absent: (tables) => `A search of ${tables} finds nothing.`,
  value: (table) => `${capitalize(table)} has a value.`,
  tombstone: (table) => `${capitalize(table)} has a tombstone.`,
};

/** Returns a step for the memtable, for each level in which the get opens a table, and for the result. */
function get(passage: LsmPassage, key: string): StepDrafts {
  const [first, ...asked] = passage.all('lookup.ask');
  if (!first) return [];
  const tables = liveTables(passage.before);
  const levelOf = (number: number) => tables.find((table) => table.number === number)?.level;
  const lastOfLevel = new Map(asked.map((entry) => [levelOf(entry.event.number), entry]));
  const stops = [...lastOfLevel.values(), passage.find('store.get') ?? []].flat();
  const levels = stops.flatMap((at, nth): StepDraft[] => {
    const earlier = passage.stateAfter(stops[nth - 1] ?? first).verdicts;
    const { verdicts } = passage.stateAfter(at);
    const passed = tables.filter((table) => verdicts[partOf(table)] && !earlier[partOf(table)]);
    const sentences = Object.entries(VERDICTS).flatMap(([verdict, textOf]) => {
      const matching = passed.filter((table) => verdicts[partOf(table)] === verdict);
      return matching.length > 0 ? textOf(tablesText(matching.map(({ number }) => number))) : [];
    });
    const focus = passed.map((table) => partOf(table));
    const filtered = passage.find(
      'table.bloom',
      ({ index, event }) => index === at.index - 1 && event.verdict === 'no',
    );
    const code = at.event.type === 'store.get' ? 'outOfRange' : filtered;
    const step = { caption: sentences.join(' '), code, from: at, at, focus };
    return passed.length > 0 ? [{ name: `Level ${passed.at(-1)?.level}`, ...step }] : [];
  });
  const found = first.event.answer === 'put' ? 'a value' : 'a tombstone';
  const read = passage.find('client.read');
  const value = read?.event.value;
  const blocks = passage.all('table.bloom').filter(({ event }) => event.verdict === 'maybe');
  const cost = `It searched ${blocks.length} of ${plural(tables.length, 'table')}.`;
  return [
    {
      name: 'Memtable',
      caption: sentence`A get looks from newest to oldest, and stops at the first entry for its key. The memtable has ${first.event.ends ? found : 'none'} for ${keyWord(passage.after, key)}.`,
      from: first,
      at: first,
      code: 'newestFirst',
      focus: partOf(passage.before.memtable),
    },
    ...levels.slice(2 - STEPS_MAX),
    value !== undefined && {
      name: 'Result',
      phrase: 'The value returns to the client',
      caption:
        value === null
          ? sentence`The get reports that ${keyWord(passage.after, key)} does not exist. ${cost}`
          : sentence`The get returns ${word(value, 60)}. ${cost}`,
      legs: value === null ? [] : [read],
      code: 'store.get',
      focus: 'client',
    },
  ];
}

function scan(passage: LsmPassage, from: string): StepDrafts {
  const { after, end } = passage;
  const { returned } = after;
  const places = readPlaces(after);
  const last = returned[SCAN_KEYS_MAX - 1]?.key;
  const read = places.flatMap((place) =>
    place.entries
      .filter(({ key }) => compareKeys(from, key) <= 0 && compareKeys(key, last ?? key) <= 0)
      .map((entry) => partOf(place, entry)),
  );
  const skipped = read.length - returned.length;
  const hidden = skipped > 0 ? ` It skips ${entriesText(skipped)} of old or deleted data.` : '';
  return [
    {
      name: 'Merge',
      phrase: 'The scan merges entries in key order',
      caption: sentence`A scan merges the memtable and ${plural(places.length - 1, 'table')} in key order, starting at ${word(from)}.`,
      from: passage.find('client.scan'),
      at: end,
      legs: passage.all('client.scan'),
      code: 'scanStart',
      focus: read,
    },
    ...say(
      `The scan returns ${plural(returned.length, 'key')}, and stops at ${last ? 'its limit' : 'the end of the store'}.${hidden}`,
      last ? 'scanLimit' : 'scanEnd',
    ),
  ];
}

function many(passage: LsmPassage): StepDrafts {
  const [writes, ...compactions] = splitAtCompactions(passage);
  const frozen = writes.find('memtable.freeze');
  const cycles = compactions.flatMap((cycle, nth) => {
    const at = cycle.find('client.write')?.index ?? cycle.end;
    const summary = { ...compactionSummary(cycle), at, isDetail: nth > 0 };
    return [choiceDetail(cycle), summary, ...flushDetails(cycle)];
  });
  const legs = [...passage.all('memtable.insert'), ...tableLegs(passage)];
  const counts = [
    plural(passage.all('client.write').length, 'write'),
    plural(passage.all('store.flush.end').length, 'flush', 'flushes'),
    plural(compactions.length, 'compaction'),
  ];
  return [
    {
      name: 'Write',
      phrase: 'The client sends random writes',
      caption: `The client sends ${MANY_WRITES} random writes.`,
      at: frozen?.index ?? writes.end,
      legs,
      code: 'summary',
      focus: 'client',
    },
    ...flushDetails(writes),
    frozen && {
      name: 'Flush',
      phrase: 'Each full memtable becomes a table',
      caption:
        'Whenever the memtable is full, the store flushes it to a new table in level 0. A narrow stripe is one entry.',
      at: writes.end,
      legs,
      motionMs: 4000,
      code: { name: 'memtableFull', at: frozen },
      focus: 'client',
    },
    ...cycles,
    compactions.some((cycle) => cycle.find('client.write')) && {
      name: 'Repeat',
      phrase: 'Writes, flushes and compactions take turns',
      caption: 'The cycle repeats: writes fill the memtable, and compactions move tables down.',
      at: passage.end,
      legs,
      motionMs: 5000,
      code: passage.all('compaction.begin').at(-1),
      focus: 'client',
    },
    ...say(
      `${counts[0]} caused ${counts[1]} and ${counts[2]}, which “Back” revisits. So far, the store has written ${writeAmplification(passage.after)} bytes for each byte put.`,
      'summary',
      'disk',
    ),
  ];
}

function recovery(passage: LsmPassage): StepDrafts {
  const { tables, logs, manifest, memtable, lost, deletedKey } = passage.after;
  const loaded = passage.find('manifest.load');
  const replayed = passage.all('memtable.insert');
  const ignored = tables.filter(({ status }) => status === 'obsolete');
  const oldLog = logs.find(({ number }) => number < manifest.firstLog);
  const leftovers = [
    ignored.length > 0 ? tablesText(ignored.map(({ number }) => number)) : [],
    oldLog ? nameOf(oldLog) : [],
  ].flat();
  const listed = tablesText(loaded?.event.tables ?? []);
  const ignoring =
    leftovers.length > 0 ? ` It ignores the leftover ${leftovers.join(' and ')}.` : '';
  const opened = passage.find('store.open.end');
  return [
    {
      name: 'Power cut',
      caption: sentence`Without power, the memory is erased, and any bytes that were not synced are ${LOST}.`,
      at: passage.find('power.restored')?.index ?? passage.end,
      code: 'power.cut',
      focus: 'memory',
    },
    loaded && {
      name: 'Manifest',
      caption: `Recovery reads the manifest, which lists ${listed}.${ignoring}`,
      from: loaded,
      at: loaded,
      focus: ['manifest', ...[ignored, oldLog ?? []].flat().map((place) => partOf(place))],
    },
    replayed[0] && {
      name: 'Replay',
      phrase: 'Recovery replays the log into memory',
      caption: sentence`Recovery rebuilds the memtable by replaying the log, in which ${writesText(memtable.entries)} survived.`,
      from: replayed[0],
      at: replayed.at(-1),
      legs: replayed,
      code: 'replayed',
      focus: partOf(memtable),
    },
    opened && {
      name: 'Result',
      caption: losses(passage.after, ignoring),
      from: opened,
      at: passage.end,
      code: lost.length > 0 ? { name: 'writesLost', at: opened } : opened,
      focus: 'client',
    },
    opened &&
      lost.length === 0 &&
      remainsOf(passage.after) === 'manifest' && {
        name: 'Erasure',
        caption: sentence`The manifest still names ${word(deletedKey!)}. The first flush or compaction after a restart writes a new manifest, so press “Compact”.`,
        code: 'summary',
        focus: 'search',
      },
  ];
}

/** Only the last write can be unacknowledged, because the client waits for each response. */
function losses({ lost, memtable, tables }: LsmState, ignoring: string): Caption {
  const acknowledged = lost.filter(({ isAcknowledged }) => isAcknowledged);
  const { length } = memtable.entries;
  const survivors =
    length === 0 && tables.some(({ status }) => status === 'live')
      ? 'Every write is in a table, so recovery replays none.'
      : `Recovery has replayed ${plural(length, 'write')} from the log.`;
  if (lost.length === 0) return [`The power cut lost nothing. ${survivors}${ignoring}`];
  if (acknowledged.length === 0)
    return sentence`The power cut lost ${writesText(lost)}, which had not been acknowledged yet. Earlier writes survived.`;
  const pending = lost.length > acknowledged.length ? ', and a pending write' : '';
  return sentence`The power cut lost ${writesText(acknowledged)}, acknowledged without a sync${pending}. Earlier writes survived.`;
}
