// Captions for the events of the memtable figure.

import { type EventOf, type Recorded, text } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Asked, MemtableState } from './projection.ts';
import type { MemtableFigureEvent } from './world.ts';

const DURABLE = { concept: 'durable' } as const;
const VOLATILE = { concept: 'volatile' } as const;

export const OPENING: Caption = ['The store is empty, and a client is about to write.'];

/** A short label for each result of checking a memtable or table. */
export const ANSWER_WORDS: Readonly<Record<Asked['answer'], string>> = {
  put: 'found',
  expiring: 'found',
  merge: 'an operand',
  delete: 'a tombstone',
  'range delete': 'range deleted',
  nothing: 'no entry',
};

type Says = {
  readonly [T in MemtableFigureEvent['type']]?: (
    event: Extract<MemtableFigureEvent, { type: T }>,
    state: MemtableState,
  ) => Caption;
};

const SENTENCES: Says = {
  'client.write': ({ operations: [operation] }) =>
    operation?.[1] === null
      ? ['The client deletes ', { code: operation[0] }, '. The store treats a delete as a write.']
      : ['The client writes ', { code: operation?.[0] ?? '' }, ` = ${operation?.[1]}.`],
  'client.delete-range': ({ start, end }) => [
    'The client deletes all keys from ',
    { code: start },
    ' up to ',
    { code: end },
    ' with one range delete.',
  ],
  'client.get': ({ key, sequence }) => [
    'The client gets ',
    { code: key },
    `. The lookup sees entries with sequence numbers up to ${sequence}.`,
  ],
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
  'client.contents': ofContents,
  'client.refused': ({ message }) => ['The store rejects the request. ', { code: message }],

  'wal.create': ({ log, previousLog }) =>
    previousLog === 0
      ? [`The store creates log ${log}, its first write-ahead log.`]
      : [`The store creates log ${log} for the writes to the next memtable.`],
  'wal.append': ({ log, size }) => [
    `The write goes to the log first. The ${size} bytes appended to log ${log} are still `,
    VOLATILE,
    '.',
  ],
  'wal.sync': ({ log, size }) => [`Log ${log} is `, DURABLE, ` up to byte ${size}.`],
  'wal.replay.end': ({ log, records }) => [
    `Replaying log ${log} restores ${records} ${records === 1 ? 'record' : 'records'} to memory.`,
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

  'store.flush.begin': ({ memtable, table }) => [
    `The store starts flushing memtable ${memtable} to table ${table}.`,
  ],
  'table.create': ({ table }) => [
    `The store creates the file for table ${table}, which isn’t part of the database yet.`,
  ],
  'table.block.write': ({ table, entries, firstKey, lastKey }) => [
    `The flush writes a block of table ${table} with ${entries} entries, from `,
    { code: text(firstKey) },
    ' to ',
    { code: text(lastKey) },
    '.',
  ],
  'table.finish': ({ table, entries, size }, { frozen }) => [
    `Table ${table} is complete, with ${entries} of the memtable’s ${frozen?.rows.length ?? 0} entries in ${size} bytes. The manifest does not list it yet.`,
  ],
  'file.durable': ({ file, durableBytes }) => [
    `All ${durableBytes} bytes of `,
    { code: file },
    ' are ',
    DURABLE,
    '.',
  ],
  'manifest.edit': ({ added, logNumber }) => [
    `One synced manifest edit adds table ${added.join(', ')} to the database and makes the logs before ${logNumber} obsolete.`,
  ],
  'store.flush.end': ({ memtable, table }) => [
    `Memtable ${memtable} is dropped from memory. Reads now find its entries in table ${table}.`,
  ],
  'file.delete': ({ file }) => [
    'The entries are safe in a sorted table on disk, so the store deletes their log, ',
    { code: file },
    '.',
  ],

  'power.cut': () => ['The power fails, and both memtables are lost.'],
  'power.file': ({ file, outcome }) =>
    outcome === 'vanished'
      ? [
          'The directory entry for ',
          { code: file },
          ' had not been synced, so the file is ',
          { concept: 'lost' },
          '.',
        ]
      : ['The disk still has ', { code: file }, '.'],
  'power.restored': () => ['Power is restored.'],
  'store.open.begin': (_event, { logs, tables }) =>
    logs.length + tables.length === 0
      ? ['The store opens on an empty disk.']
      : ['The store reopens with nothing in memory.'],
  'manifest.load': ({ tables }) =>
    tables.length === 0
      ? ['The manifest lists no tables.']
      : [
          `The manifest lists ${tables.length === 1 ? 'table' : 'tables'} ${tables.join(', ')}. Any other table files are garbage.`,
        ],
  'store.open.end': ({ tables, records, logs }) => [
    logs === 0 && tables === 0 ? 'Nothing to recover. ' : '',
    `The store is open, with ${tables} ${tables === 1 ? 'table' : 'tables'} and ${records} ${records === 1 ? 'write' : 'writes'} replayed from the logs.`,
  ],
  'store.write.acknowledge': ofAcknowledge,
};

export function caption({ event }: Recorded<MemtableFigureEvent>, state: MemtableState): Caption {
  const says = SENTENCES[event.type] as
    | ((event: MemtableFigureEvent, state: MemtableState) => Caption)
    | undefined;
  return says?.(event, state) ?? [event.type];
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
  return [
    `The get stops at the ${marker} and ignores anything older, so `,
    { code: key },
    ' does not exist.',
  ];
}

function ofAcknowledge(_event: unknown, { memtable }: MemtableState): Caption {
  const [newest] = memtable.rows.toSorted((a, b) => b.sequence - a.sequence);
  if (newest?.value !== null || newest.end !== undefined)
    return [
      'The store acknowledges the write, which is in the memtable and ',
      DURABLE,
      ' in the log.',
    ];
  return [
    'The delete is complete, but it removed nothing. It added a tombstone that hides any older value of ',
    { code: newest.key },
    '.',
  ];
}

function ofInsert({ key, kind, sequence }: EventOf<'memtable.insert'>): Caption {
  if (kind === 'delete')
    return [
      'Instead of removing anything, the store adds a tombstone for ',
      { code: text(key) },
      ` with sequence number ${sequence}.`,
    ];
  return [{ code: text(key) }, ` enters the memtable as #${sequence} and is now visible to reads.`];
}

function ofContents(
  { table, rows }: Extract<MemtableFigureEvent, { type: 'client.contents' }>,
  { frozen, snapshot }: MemtableState,
): Caption {
  const left = (frozen?.rows.length ?? 0) - rows.length;
  const tombstones = rows.filter(({ value }) => value === null).length;
  const stones =
    tombstones === 0
      ? ''
      : `, including ${tombstones} ${tombstones === 1 ? 'tombstone' : 'tombstones'}`;
  const kept =
    left === 0
      ? '.'
      : `. The flush dropped ${left} ${left === 1 ? 'entry' : 'entries'} that no reader can see${snapshot === undefined ? '' : ', even at the snapshot'}.`;
  return [
    `Table ${table} holds ${rows.length} ${rows.length === 1 ? 'entry' : 'entries'}${stones}${kept}`,
  ];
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
