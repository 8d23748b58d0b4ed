// Captions for the events of the memtable figure.

import { type EngineEvent, type EventOf, type Recorded, text } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { DURABLE, VOLATILE } from '../../../kit/play/concepts.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import { plural } from '../../../kit/ui/format.ts';
import { captionOfStore } from '../../../kit/worlds/store/caption.ts';
import type { Asked, MemtableState } from './projection.ts';
import type { MemtableFigureEvent } from './world.ts';

/** A short label for each result of checking a memtable or table. */
export const ANSWER_WORDS: Readonly<Record<Asked['answer'], string>> = {
  put: 'found',
  expiring: 'found',
  merge: 'an operand',
  delete: 'a tombstone',
  'range delete': 'range deleted',
  nothing: 'no entry',
};

type Captions = {
  readonly [T in MemtableFigureEvent['type']]?: (
    event: Extract<MemtableFigureEvent, { type: T }>,
    state: MemtableState,
  ) => Caption;
};

const SENTENCES: Captions = {
  'client.write': ({ operations: [[key, value] = ['', null]] }) =>
    value === null
      ? ['The client deletes ', { code: key }, '. The store treats a delete as a write.']
      : ['The client writes ', { code: key }, ` = ${value}.`],
  'client.delete-range': ({ start, end }) =>
    sentence`The client deletes all keys from ${code(start)} up to ${code(end)} with one range delete.`,
  'client.get': ({ key, sequence }) =>
    sentence`The client gets ${code(key)}. The lookup sees entries with sequence numbers up to ${sequence}.`,
  'client.read': ofRead,
  'client.snapshot': ({ sequence }) => [
    `The client takes a snapshot at #${sequence}. The current values stay readable until the snapshot is released.`,
  ],
  'client.release': ({ sequence }) => [
    `The snapshot at #${sequence} is released, so the store can drop old versions.`,
  ],
  'client.work': ({ entries }) => [
    `The store flushes one slice: up to ${entries} entries of the frozen memtable.`,
  ],
  'client.contents': ({ table, rows }) => [
    `Table ${table} holds ${plural(rows.length, 'entry', 'entries')}.`,
  ],
  'client.refused': ({ code }) => ['The store rejects the request: ', { code }, '.'],

  'wal.create': ({ log, previousLog }) =>
    previousLog === 0
      ? [`The store creates log ${log}, its first write-ahead log.`]
      : [`The store creates log ${log} for the writes to the next memtable.`],
  'wal.append': ({ log, size }) =>
    sentence`The write goes to the log first. The ${size} bytes appended to log ${log} are still ${VOLATILE}.`,
  'wal.sync': ({ log, size }) => [`Log ${log} is `, DURABLE, ` up to byte ${size}.`],
  'wal.replay.end': ({ log, records }) => [
    `Replaying log ${log} restores ${plural(records, 'record')} to memory.`,
  ],

  'memtable.insert': ofInsert,
  'memtable.range-delete': ({ start, end, sequence }) => [
    'A single entry deletes the range ',
    { code: `${text(start)} to ${text(end)}` },
    ` at sequence number ${sequence}, without looking up any keys.`,
  ],
  'memtable.freeze': ({ memtable, entries, bytes }) => [
    `Memtable ${memtable} is frozen with ${entries} entries (${bytes} bytes). A new, empty memtable accepts further writes.`,
  ],

  'lookup.ask': ofAsk,

  'table.block.write': ({ table, entries, firstKey, lastKey }) =>
    sentence`The flush writes a block of table ${table} with ${entries} entries, from ${code(text(firstKey))} to ${code(text(lastKey))}.`,
  'file.durable': ({ file, durableBytes }) =>
    sentence`All ${durableBytes} bytes of ${code(file)} are ${DURABLE}.`,
  'file.delete': ({ file }) =>
    sentence`The entries are safe in a sorted table on disk, so the store deletes their log, ${code(file)}.`,

  'store.open.end': ({ tables, records }) => [
    `The store is open, with ${plural(tables, 'table')} and ${plural(records, 'write')} replayed from the logs.`,
  ],
  'store.write.acknowledge': () =>
    sentence`The store acknowledges the write, which is in the memtable and ${DURABLE} in the log.`,
};

export function caption({ event }: Recorded<MemtableFigureEvent>, state: MemtableState): Caption {
  const captionOf = SENTENCES[event.type] as
    | ((event: MemtableFigureEvent, state: MemtableState) => Caption)
    | undefined;
  return captionOf?.(event, state) ?? captionOfStore(event as EngineEvent);
}

function ofRead(
  { key, value }: Extract<MemtableFigureEvent, { type: 'client.read' }>,
  { lookup }: MemtableState,
): Caption {
  const last = lookup?.asked.at(-1);
  if (value !== null)
    return [{ code: key }, ` is ${value}. The get stopped at its newest entry, in ${last?.place}.`];
  if (!last?.ends) return ['The get finds no entry, so ', { code: key }, ' does not exist.'];
  const marker = last.answer === 'delete' ? 'tombstone' : 'range delete';
  return sentence`The get stops at the ${marker} and ignores anything older, so ${code(key)} does not exist.`;
}

function ofInsert({ key, kind, sequence }: EventOf<'memtable.insert'>): Caption {
  if (kind === 'delete')
    return sentence`Instead of removing anything, the store adds a tombstone for ${code(text(key))} with sequence number ${sequence}.`;
  return [{ code: text(key) }, ` enters the memtable as #${sequence} and is now visible to reads.`];
}

const NAMES = { memtable: 'Memtable', table: 'Table' } as const;

function ofAsk(
  { run, number, answer, ends }: EventOf<'lookup.ask'>,
  state: MemtableState,
): Caption {
  const isFrozen = run === 'memtable' && number === state.frozen?.number;
  const place = `${isFrozen ? 'Frozen memtable' : NAMES[run]} ${number}`;
  if (answer === 'nothing') return [`${place} has no entry for this key, so the lookup continues.`];
  if (answer === 'delete') return [`${place} has a tombstone for this key, so the lookup ends.`];
  if (answer === 'range delete')
    return [`${place} has a range delete that covers this key, so the lookup ends.`];
  return [`${place} has the key${ends ? ', so the lookup ends.' : '.'}`];
}
