// The steps of the memtable figure and of its exercise, and the descriptions of their own events.

import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { capitalize, listText, plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { CLIENT_EVENTS } from '../../../systems/store/client-events.ts';
import { visible, word } from '../../../systems/store/lsm/words.ts';
import { paced } from '../../../systems/store/paced.ts';
import { replayStep } from '../../../systems/store/replay.ts';
import type { Row } from '../../../systems/store/tables.ts';
import type { ClientEvent } from '../../../systems/store/world.ts';
import { isHidden, type MemtableState } from './projection.ts';
import type { Phase } from './scene.ts';
import { shelvesOf, skippedBy } from './shelves.ts';
import { logsText } from './words.ts';
import type { MemtableAction, MemtableFigureEvent, OwnEvent } from './world.ts';

type MemtablePassage = Passage<MemtableAction, MemtableState, MemtableFigureEvent>;

export const events: Descriptions<ClientEvent | OwnEvent> = {
  ...CLIENT_EVENTS,
  'client.delete-range': ({ start, end }) =>
    sentence`The client deletes all keys from ${code(start)} up to ${code(end)} with one range delete.`,
  'client.get': ({ key, sequence }) =>
    sentence`The client gets ${word(key)}. The lookup sees entries with sequence numbers up to ${sequence}.`,
  'client.snapshot': ({ sequence }) =>
    `The client takes a snapshot at sequence number ${sequence}. The current values stay readable until the snapshot is released.`,
  'client.release': () => 'The snapshot is released, so the store can drop old versions.',
  'client.work': ({ entries }) =>
    `The store flushes one slice: up to ${entries} entries of the frozen memtable.`,
  'client.contents': ({ table, rows }) =>
    `Table ${table} holds ${plural(rows.length, 'entry', 'entries')}.`,
};

/** A get has a step for each of its first misses. */
const MISSES_MAX = 4;
const WRITE_MS = 1500;

/** Returns the members of a step whose motion the drawing follows. */
const moving = (name: Phase, motionMs: number) => ({ name, motionMs, isContinuous: true });

export function narrate(passage: MemtablePassage): StepDrafts {
  const steps = paced(stepsOf(passage));
  if (steps.length > 0) return steps;
  const [last] = paced([passage.stepAt(passage.entries.at(-1), 'memory')]);
  if (!last) return [{ caption: 'Nothing changes.', code: 'nothing' }];
  if (passage.action.do !== 'work' || passage.find('store.flush.end')) return [last];
  // A slice continues after its last event, so no event selects the call.
  const code = passage.before.frozen ? { name: 'slice', at: undefined } : 'nothing';
  return [
    {
      ...last,
      caption: passage.describe(passage.entries[0]!),
      code,
      isFiller: !passage.find('store.flush.begin'),
    },
  ];
}

function stepsOf(passage: MemtablePassage): StepDrafts {
  switch (passage.action.do) {
    case 'put':
    case 'delete':
    case 'delete-range':
      return [stallStep(passage), freezeStep(passage), ...writeSteps(passage)];
    case 'get':
      return getSteps(passage);
    case 'flush':
    case 'work':
      return [
        earlierFlushStep(passage),
        freezeStep(passage),
        ...tableSteps(passage),
        deleteLogStep(passage),
      ];
    case 'restart':
      return restartSteps(passage);
    case 'cut':
      return [
        passage.find('power.cut') && {
          name: 'Power cut',
          caption: cutText(passage.before),
          focus: 'memory',
          code: 'power.cut',
        },
      ];
    default:
      return [];
  }
}

function cutText({ logs, firstLog, unsynced, flushingTo, tables }: MemtableState): Caption {
  if (unsynced)
    return sentence`The power fails before the write of ${word(unsynced.key)} is synced or acknowledged, so it may be lost. Restart to recover the earlier writes.`;
  const isUnsynced = flushingTo !== undefined && tables[0]?.number !== flushingTo;
  const isLogged = logs.some(({ number, records }) => number >= firstLog && records.length > 0);
  return [
    `The power fails, and erases the memory${isUnsynced ? ` and the unsynced table ${flushingTo}` : ''}. `,
    `${isLogged ? 'The log on disk still has those writes' : 'The disk is unaffected'}, so restart to recover.`,
  ];
}

function restartSteps(passage: MemtablePassage): StepDrafts {
  const { before, after } = passage;
  const opened = passage.stepAt('store.open.end', `memtable-${after.memtable.number}`);
  const inserts = passage.entries.filter(({ event }) => event.type.startsWith('memtable.'));
  const replay = replayStep(inserts);
  const replayed = replay && { ...replay, code: passage.all('wal.replay.end').at(-1) };
  if (!opened) return [replayed];
  const dropped = before.tables.find(({ number }) =>
    after.tables.every((one) => one.number !== number),
  );
  const obsolete = after.logs.findLast(({ number }) => number < after.firstLog);
  const lost = before.unsynced && before.unsynced.sequence > after.lastSequence && before.unsynced;
  const ignored = dropped
    ? `The manifest never listed table ${dropped.number}, so recovery has ignored it.`
    : obsolete &&
      `The manifest says to replay from log ${after.firstLog}, so recovery has ignored log ${obsolete.number}.`;
  const done = replay
    ? `Recovery has replayed ${plural(inserts.length, 'write')}.`
    : 'Recovery finds nothing to replay.';
  const cause = lost
    ? sentence`The unsynced write of ${word(lost.key)} is gone.`
    : (ignored ?? done);
  const result = replay
    ? 'No acknowledged write is lost'
    : 'Every acknowledged write is in a table';
  return [replayed, { ...opened, name: 'Open', caption: sentence`${cause} ${result}.` }];
}

/** Explains the table that a write leaves if it finds both memtables full. */
function stallStep(passage: MemtablePassage): StepDraft | undefined {
  const at = passage.find('store.flush.end');
  const written = passage.find('client.contents');
  return (
    at &&
    written && {
      name: 'Wait',
      caption: `Both memtables are full, so the write waits until the frozen one is flushed to table ${written.event.table}.`,
      at,
      code: 'tableWritten',
      focus: `table-${written.event.table}`,
    }
  );
}

/** Explains the table that a flush leaves first, if it finds a memtable that is already frozen. */
function earlierFlushStep(passage: MemtablePassage): StepDraft | undefined {
  const frozenAt = passage.find('memtable.freeze')?.index ?? -1;
  const written = passage.find('client.contents', ({ index }) => index < frozenAt);
  if (!written) return undefined;
  const { table, rows } = written.event;
  return {
    name: 'Finish',
    caption: `One memtable is already frozen, so the store first finishes its flush, which writes ${plural(rows.length, 'entry', 'entries')} to table ${table}.`,
    at: frozenAt,
    code: { name: 'tableWritten', at: written },
    focus: `table-${table}`,
  };
}

const entryText = ({ key, value }: Row): Caption =>
  value === null ? sentence`the tombstone for ${word(key)}` : [code(`${visible(key)} = ${value}`)];

const droppedText = (row: Row): Caption =>
  row.value === null
    ? sentence`${entryText(row)}, which no read needs`
    : sentence`the old ${entryText(row)}, which no reader can see`;

/**
 * Returns a detail for each entry of the frozen memtable. No event reports a single entry, so these
 * steps share one position, and the drawing copies the entries up to the highlighted one.
 */
function entrySteps(passage: MemtablePassage, table: number, dropped: readonly Row[]): StepDraft[] {
  const at = passage.find('store.flush.begin', ({ event }) => event.table === table);
  const rows = (at && passage.stateAfter(at).frozen?.rows) ?? [];
  if (rows.some(({ end }) => end)) return [];
  return rows.map((row, nth) => ({
    ...moving('Copy', 600),
    caption: dropped.some(({ sequence }) => sequence === row.sequence)
      ? sentence`The flush skips ${droppedText(row)}.`
      : nth === 0
        ? sentence`The frozen memtable is already sorted, so the flush reads it from the left. It writes ${entryText(row)} first.`
        : sentence`The flush appends ${entryText(row)}, the ${nth < rows.length - 1 ? 'next' : 'last'} entry in key order, to table ${table}.`,
    at,
    isDetail: true,
    focus: `entry-${row.sequence}`,
    code: 'entry',
  }));
}

function freezeStep(passage: MemtablePassage): StepDraft | undefined {
  const at = passage.find('memtable.freeze');
  return (
    at && {
      ...moving('Freeze', 2000),
      phrase: 'The memtable freezes; a new one starts',
      caption: 'The store freezes the memtable. New writes go to an empty memtable and a new log.',
      from: at,
      at,
      focus: `memtable-${at.event.memtable}`,
    }
  );
}

/** Narrates the last table of an action, from its first entry until the manifest lists it. */
function tableSteps(passage: MemtablePassage): StepDrafts {
  const written = passage.all('client.contents').at(-1);
  const frozenAt = passage.find('memtable.freeze')?.index ?? -1;
  if (!written || written.index < frozenAt) return [];
  const { table, rows } = written.event;
  const state = passage.stateAfter(written);
  const frozen = state.frozen?.rows ?? [];
  const dropped = frozen.filter((row) => rows.every(({ sequence }) => sequence !== row.sequence));
  const only = dropped.length === 1 ? dropped[0] : undefined;
  const isKeyKept = rows.some(({ key }) => key === only?.key);
  const loop = !only ? 'entriesCopied' : isKeyKept ? 'versionDropped' : 'tombstoneDropped';
  // The copy loop omits range deletes, and may have finished in an earlier action's slice.
  const showsLoop = frozenAt >= 0 && rows.length > 0 && !frozen.some(({ end }) => end);
  // An action has five steps at most, so after an earlier flush, the copy includes the sync.
  const synced = earlierFlushStep(passage) ? undefined : passage.all('file.durable').at(-1);
  const edit = passage.find('manifest.edit', ({ index }) => index > written.index);
  return [
    ...entrySteps(passage, table, dropped),
    {
      ...moving('Copy', 1200 + 450 * Math.min(frozen.length, 6)),
      phrase: 'Entries are copied in key order',
      caption:
        dropped.length > 0
          ? sentence`A flush writes ${rows.length} of the ${frozen.length} entries to a table in key order, and drops ${only ? droppedText(only) : `${dropped.length} that no reader can see`}.`
          : `A flush writes ${plural(rows.length, 'entry', 'entries')} to a table in key order.`,
      at: synced?.index ?? written,
      code: { name: showsLoop ? loop : 'tableWritten', at: written },
      focus: `table-${table}`,
    },
    synced && {
      ...moving('Sync', 2000),
      phrase: `A sync makes table ${table} durable`,
      caption: `A sync makes table ${table} durable. The store doesn’t use the table yet, so a recovery would still replay the log.`,
      at: written,
      code: passage.all('table.finish').at(-1),
      focus: `table-${table}`,
    },
    edit && {
      ...moving('Switch', 2600),
      phrase: `The manifest switches to table ${table}`,
      caption: `The manifest lists the tables, and names the oldest log to replay. One synced edit adds table ${table} and advances to log ${edit.event.logNumber}.`,
      at: edit,
      code: { name: 'store.flush.end', at: passage.all('store.flush.end').at(-1) },
      focus: 'manifest',
    },
  ];
}

/** Ends a flush, and points out a flushed tombstone whose key has a value in an older table. */
function deleteLogStep(passage: MemtablePassage): StepDraft | undefined {
  const at = passage.all('file.delete').at(-1);
  if (!at || at.index < (passage.find('memtable.freeze')?.index ?? 0)) return undefined;
  const { tables, deletedLogs } = passage.after;
  const number = passage.all('store.flush.end').at(-1)?.event.table;
  const [table, ...older] = tables[0]?.number === number ? tables : [];
  const tombstone = table?.rows.find(({ value, end }) => value === null && !end);
  const old = older
    .flatMap(({ rows }) => rows)
    .find(({ key, value }) => value && key === tombstone?.key);
  const logs = logsText(deletedLogs);
  return {
    ...moving('Delete log', 2000),
    phrase: 'The old log is deleted last',
    caption: old
      ? sentence`The store deletes ${logs}. The disk now holds both the tombstone for ${word(old.key)} and the value that it hides.`
      : table
        ? `The store frees the frozen memtable and deletes ${logs} last, so a recovery would have found the data at every moment.`
        : `No read needs any of the frozen entries, so the store writes no table, and deletes ${logs}.`,
    focus: old ? [`entry-${tombstone?.sequence}`, `entry-${old.sequence}`] : 'old-log',
    code: at,
  };
}

function writeSteps(passage: MemtablePassage): StepDrafts {
  const at = passage.find('memtable.insert') ?? passage.find('memtable.range-delete');
  const { after } = passage;
  const row = after.memtable.rows.find(({ sequence }) => sequence === at?.event.sequence);
  if (!row) return [];
  const { key, value, end, sequence } = row;
  const legs = [passage.find('wal.append'), passage.all('wal.sync').at(-1), at];
  const write = { legs, motionMs: WRITE_MS, focus: ['log', `entry-${sequence}`] };
  const older = after.memtable.rows.filter((one) => one.key === key && !one.end)[1];
  const kept = older?.value === null ? ' The tombstone stays, hidden by the newer entry.' : '';
  if (value !== null)
    return [
      {
        ...write,
        name: 'Put',
        phrase: 'The put is logged, and then inserted',
        caption: sentence`${entryText(row)} is synced to the log, and then goes into the memtable.${kept}`,
        code: at,
      },
    ];
  const marker = end ? 'range delete' : 'tombstone';
  const hidden = after.tables.flatMap(({ number, rows }) =>
    rows
      .filter((old) => old.value !== null && isHidden(after, old) && !isHidden(passage.before, old))
      .map((old) => ({ ...old, table: number })),
  );
  return [
    {
      ...write,
      name: 'Delete',
      phrase: `A delete writes a ${marker}`,
      caption: sentence`A delete is a write: the store adds a ${marker} for ${code(end ? `${key} up to ${end}` : visible(key))} to the log and the memtable.`,
      at,
    },
    hidden[0] && {
      name: 'Result',
      caption: sentence`The old value of ${word(hidden[0].key)} stays in table ${hidden[0].table}, because tables are immutable. The ${marker} hides it.`,
      code: 'tableUnchanged',
      focus: hidden.map((old) => `entry-${old.sequence}`),
    },
  ];
}

function getSteps(passage: MemtablePassage): StepDrafts {
  const read = passage.find('client.read');
  const asks = passage.all('lookup.ask');
  const misses = asks.filter(({ event }) => !event.ends).slice(0, MISSES_MAX);
  const partAt = (ask: (typeof asks)[number] | undefined) =>
    ask ? `${ask.event.run}-${ask.event.number}` : 'memory';
  const { asked = [], key } = passage.after.lookup ?? {};
  const found = shelvesOf(passage.after)
    .find(({ id }) => id === asked.find(({ ends }) => ends)?.place)
    ?.rows.find((row) => row.key === key);
  return [
    ...misses.map((ask) =>
      passage.stepAt(
        ask,
        partAt(ask),
        ask.event.run === 'table' ? `Table ${ask.event.number}` : capitalize(ask.event.run),
      ),
    ),
    read && {
      name: 'Result',
      caption: resultText(passage, read.event.key),
      at: read,
      code: asks.find(({ event }) => event.ends) ?? 'store.get',
      focus: found ? `entry-${found.sequence}` : partAt(asks.at(-1)),
    },
  ];
}

function resultText({ action, after }: MemtablePassage, key: string): Caption {
  const { lookup } = after;
  const skipped = skippedBy(after);
  const skips = skipped.length > 0 ? `skips ${listText(skipped)}, and ` : '';
  const last = lookup?.asked.at(-1);
  if (!last?.ends) return sentence`The get finds no entry, so ${word(key)} does not exist.`;
  if (lookup?.value && 'old' in action)
    return sentence`At the snapshot, ${word(key)} is ${lookup.value}. That version is still in ${last.place}, whatever was written later.`;
  if (lookup?.value)
    return sentence`The get ${skips}stops at the newest entry for its key, ${code(`${visible(key)} = ${lookup.value}`)} in ${last.place}.`;
  const marker = last.answer === 'delete' ? 'tombstone' : 'range delete';
  return sentence`The get stops at the ${marker} and ignores anything older, so ${word(key)} does not exist.`;
}
