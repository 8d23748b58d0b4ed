// Captions for the recovery figures, covering every event from a store's first write to its
// recovery.

import { type EventOf, type Recorded, text } from '../../../kit/engine.ts';
import type { Caption, CaptionPart } from '../../../kit/play/caption.ts';
import { DURABLE, VOLATILE } from '../../../kit/play/concepts.ts';
import { sentence } from '../../../kit/play/sentence.ts';
import { plural } from '../../../kit/ui/format.ts';
import type { StoreFigureEvent } from '../../../kit/worlds/store/world.ts';
import type { CrashState } from './projection.ts';
import type { CrashEvent, DiskChoice } from './world.ts';

type Says = {
  readonly [T in CrashEvent['type']]?: (
    event: Extract<CrashEvent, { type: T }>,
    state: CrashState,
  ) => Caption;
};

const SENTENCES: Says = {
  'client.disk': ofDisk,
  'client.write': ({ write, operations, sync }) => [
    `The client submits write ${write + 1}: `,
    { code: operationsText(operations) },
    ', with sync ',
    { code: sync },
    '.',
  ],
  'client.refused': ({ message }) => ['The store returns an error: ', { code: message }],
  'client.map': ({ entries }) => [
    `The client scans the whole store and finds ${plural(entries.length, 'key')}.`,
  ],
  'client.read': ({ key, value }) => [
    'The client reads ',
    { code: key },
    value === null ? ', which doesn’t exist.' : ` and gets ${value}.`,
  ],

  'store.open.begin': () => ['The store starts recovery by listing its files.'],
  'store.open.end': ({ tables, records, lastSequence }) => [
    `The store is open: ${plural(tables, 'table')}, ${plural(records, 'record')} replayed, `,
    `last sequence number ${lastSequence}. Recovery wrote nothing.`,
  ],
  'store.write.begin': ({ firstSequence, count }) => [
    `The store assigns ${count === 1 ? 'sequence number' : 'sequence numbers starting at'} ${firstSequence}.`,
  ],
  'store.write.acknowledge': ({ durable }) =>
    durable
      ? sentence`The store acknowledges the write as ${DURABLE}, so it must survive a crash.`
      : sentence`The store acknowledges the write, although it is still ${VOLATILE}.`,
  'store.get': ({ key, found }) => [
    'The store looks up ',
    { code: text(key) },
    `. Result: ${found}.`,
  ],
  'store.flush.begin': ({ table }) => [
    `The store writes the frozen memtable to table ${table}, which is unused until the manifest lists it.`,
  ],
  'store.flush.end': ({ table }) => [
    `The flush is complete, and reads now find the flushed entries in table ${table}.`,
  ],
  'store.obsolete': ({ file }) =>
    sentence`The store no longer needs ${{ code: file }}, because the manifest edit that makes it obsolete is ${DURABLE}.`,
  'store.close': () => ['The store is closed.'],

  'memtable.insert': (event, state) =>
    state.step === undefined
      ? ['The write is in the log, so the store adds it to the memtable: ', entryCode(event), '.']
      : ['Recovery adds the entry to the memtable: ', entryCode(event), '.'],
  'memtable.freeze': ({ entries }) => [
    `The store freezes the memtable with ${plural(entries, 'entry', 'entries')} and starts a new memtable and log.`,
  ],

  'wal.create': ({ log, previousLog, previousEndBytes }) =>
    previousLog === 0
      ? [`The store starts log ${log}, its first log.`]
      : [
          `The store starts log ${log}, whose header records that log ${previousLog} ended at byte ${previousEndBytes}.`,
        ],
  'wal.append': ({ log, size, durableBytes }) => [
    `The ${size}-byte record notes that the first ${durableBytes} bytes of log ${log} were `,
    DURABLE,
    ' when it was written.',
  ],
  'wal.sync': ({ log, size }) => sentence`Log ${log} is ${DURABLE} up to byte ${size}.`,
  'wal.replay.begin': ({ log, size }) => [
    `Log ${log} hasn’t been flushed to a table, so recovery reads all ${size} bytes of it.`,
  ],
  'wal.replay.record': ({ log, offset }, state) => [
    `The record at offset ${offset} is valid, so recovery replays `,
    { code: writeAt(state, log, offset) },
    '.',
  ],
  'wal.replay.bad': ({ offset, reason }) => [
    `The record at offset ${offset} is invalid (`,
    { code: reason },
    ').',
  ],
  'wal.replay.end': verdictOnLog,

  'table.create': ({ table }) => [`The store starts writing table ${table}.`],
  'table.block.write': ({ entries }) => [
    `The store writes a block of ${plural(entries, 'entry', 'entries')}, sorted by key.`,
  ],
  'table.finish': ({ table, size }) => [
    `Table ${table} is complete and synced: ${size} bytes. It isn’t in the manifest yet.`,
  ],
  'table.open': ({ table, entries }) => [
    `The store opens table ${table}, which has ${plural(entries, 'entry', 'entries')}. Its blocks are read on demand.`,
  ],
  'table.bloom': ({ table, verdict }) => [
    `The bloom filter of table ${table} returns “${verdict}”.`,
  ],
  'table.block.read': ({ table, offset }) => [
    `The store reads the block at offset ${offset} of table ${table}.`,
  ],
  'cache.admit': ({ table }) => [`The block cache stores that block of table ${table}.`],
  'cache.hit': ({ table }) => [`The block of table ${table} is already in the block cache.`],
  'cache.move': ({ table }) => [`The block cache keeps a block of table ${table} for longer.`],
  'cache.evict': ({ table }) => [`The block cache evicts a block of table ${table}.`],
  'cache.forget': ({ table }) => [`The block cache discards a block of table ${table}.`],
  'lookup.ask': ({ run, number, answer }) => [`The ${run} ${number} is checked: ${answer}.`],

  'superblock.read': ({ slot, valid, generation, manifest }) =>
    valid
      ? [`Superblock ${slot} is valid: generation ${generation}, manifest ${manifest}.`]
      : [
          `Superblock ${slot} is `,
          { concept: 'corrupt', text: 'invalid' },
          ', so recovery uses the other one.',
        ],
  'superblock.write': ({ slot, generation, manifest }) => [
    `Superblock ${slot} now points to manifest ${manifest}, as generation ${generation}.`,
  ],
  'manifest.create': ({ manifest }) => [
    `The store starts manifest ${manifest} with a full list of its tables.`,
  ],
  'manifest.edit': ({ manifest, added, logNumber }) =>
    added.length === 0
      ? [`Manifest ${manifest} is in use and lists no tables yet.`]
      : [
          'The manifest edit is ',
          DURABLE,
          `, which commits the flush: table ${added.join(', ')} is part of the database, and logs before ${logNumber} are obsolete.`,
        ],
  'manifest.load': ({ manifest, edits, tables, logNumber }) => [
    `Recovery reads manifest ${manifest}: ${plural(edits, 'edit')}, ${plural(tables.length, 'table')}. `,
    logNumber === 0 ? 'All logs must be replayed.' : `Replay starts at log ${logNumber}.`,
  ],

  'file.create': ({ file }) =>
    sentence`${{ code: file }} is created. Its name is ${VOLATILE} until the directory is synced.`,
  'file.append': ({ file, offset, bytes }) => [
    `The store appends ${bytes.length} bytes to `,
    { code: file },
    offset === 0 ? '. They are ' : ` at offset ${offset}. They are `,
    VOLATILE,
    '.',
  ],
  'file.read': ({ file, offset, size }) => [
    `The store reads ${size} bytes of `,
    { code: file },
    ` at offset ${offset}.`,
  ],
  'file.sync': ({ file, size }, state) =>
    state.step === undefined
      ? ['The store syncs ', { code: file }, ` up to byte ${size} and waits for the disk.`]
      : sentence`The recovered data may be only in the page cache, and new writes will depend on it, so the store syncs ${{ code: file }}.`,
  'file.durable': ({ file, durableBytes }) => [
    { code: file },
    ' is ',
    DURABLE,
    ` up to byte ${durableBytes}.`,
  ],
  'file.delete': ({ file }) =>
    sentence`${{ code: file }} is deleted. Until the directory is synced, a power cut may bring it back.`,
  'directory.sync': () => ['The store syncs the directory, which holds the file names.'],
  'directory.durable': () => sentence`All file names are now ${DURABLE}.`,
  'disk.error': ({ call, code }) => [`The ${call} call fails with ${code}.`],
  'disk.rot': ({ file, offset }) => ['A bit flips in ', { code: file }, ` at byte ${offset}.`],
  'power.cut': (_event, state) =>
    state.cutShort > 0 && state.outcomes.length > 1
      ? ['The power fails again during recovery, and everything in memory is lost.']
      : sentence`The power fails. Memory is lost, and ${VOLATILE} file data may or may not survive.`,
  'power.file': ofPowerCut,
  'power.restored': () => ['Power is restored. The store must recover from its files.'],
};

export const OPENING: Caption = ['A new store is about to open on an empty disk.'];

export function caption({ event }: Recorded<CrashEvent>, state: CrashState): Caption {
  const says = SENTENCES[event.type] as (event: CrashEvent, state: CrashState) => Caption;
  return says(event, state);
}

/** Formats a write's operations: `ann = 50, delete cy`. */
export function operationsText(
  operations: Extract<StoreFigureEvent, { type: 'client.write' }>['operations'],
): string {
  return operations
    .map(([key, value]) => (value === null ? `delete ${key}` : `${key} = ${value}`))
    .join(', ');
}

function ofDisk({ keeps, lies }: DiskChoice): Caption {
  if (lies) return sentence`This disk lies: it reports data as ${DURABLE} without writing it.`;
  const kept = {
    nothing: 'is lost',
    torn: 'is torn in half',
    chance: 'is kept, lost or torn at random',
    everything: 'survives',
  }[keeps];
  return sentence`When the power fails, ${VOLATILE} data on this disk ${kept}.`;
}

function entryCode({ key, kind, value }: EventOf<'memtable.insert'>): CaptionPart {
  const name = text(key);
  return { code: kind === 'put' ? `${name} = ${text(value)}` : `delete ${name}` };
}

function verdictOnLog({ records, endBytes, verdict }: EventOf<'wal.replay.end'>): Caption {
  const found = plural(records, 'record');
  switch (verdict) {
    case 'whole':
      return [`The log is intact: ${found}, ${endBytes} bytes.`];
    case 'torn tail':
      return [
        `The log ends at byte ${endBytes}, after ${found}. No later record shows that the rest was durable, so recovery ignores it as a torn tail.`,
      ];
    case 'ended by decree':
      return endBytes === 0
        ? ['Recovery ignores this log, because the next log links to an earlier one.']
        : [`The log ends at byte ${endBytes}, after ${found}, as the next log’s header specifies.`];
    case 'corrupt':
      return sentence`Bytes that were already ${DURABLE} are ${{ concept: 'corrupt', text: 'damaged' }}, which a power cut can’t cause.`;
    case 'dropped':
      return ['Recovery drops this log, because it comes after the end of the recovered history.'];
  }
}

function ofPowerCut({ file, outcome, sectors }: EventOf<'power.file'>): Caption {
  const name = { code: file };
  if (outcome === 'vanished')
    return [name, ' is ', { concept: 'lost' }, ', because its name was not synced.'];
  if (outcome === 'returned') return [name, ' reappears, because its deletion was not synced.'];
  const count = (fate: string) => sectors.filter((sector) => sector.fate === fate).length;
  return [
    'In ',
    name,
    `, ${plural(sectors.length, 'sector')} held `,
    VOLATILE,
    ` data: ${count('kept')} kept, ${count('lost')} `,
    { concept: 'lost' },
    `, ${count('torn')} `,
    { concept: 'corrupt', text: 'torn' },
    '.',
  ];
}

function writeAt({ store }: CrashState, log: number, offset: number): string {
  const record = store.logs
    .find(({ number }) => number === log)
    ?.records.find((each) => each.offset === offset);
  const write = store.writes.find(({ id }) => id === record?.write);
  return write === undefined ? 'a record' : operationsText(write.operations);
}
