// The code behind the events of the LSM store. A name without a dot is a decision that has no event.

import { type Breakpoints, labeled, plain } from '../../kit/play/breakpoint.ts';

const LOG_WRITER = 'engine/lsm/wal/writer.ts';
const MEMTABLE = 'engine/lsm/memtable/memtable.ts';
const FLUSHER = 'engine/lsm/flusher.ts';
const COMPACTOR = 'engine/lsm/compaction/compactor.ts';
const LEVELED = 'engine/lsm/compaction/leveled.ts';
const READER = 'engine/lsm/reader.ts';
const FINISH_TABLE = { path: 'engine/lsm/table/writer.ts', symbol: 'TableWriter.finish' };
const SEARCH = { path: READER, symbol: 'Lookup.#searchEntries' };
const RUN = plain('run', "Object.values(nameOf(run)).join(' ')");

/** Shows a list of tables by their file numbers. */
const numbers = (label: string, tables = label) =>
  labeled(label, `${tables}.map(({ number }) => number)`);

const REPLAY = {
  path: 'engine/lsm/recover-store.ts',
  symbol: 'recoverEntries',
  line: '= replay(',
  values: [
    labeled('writes replayed', 'replayed.records'),
    numbers('tables with older writes', 'manifest.version.tables'),
  ],
};

export default {
  'wal.append': {
    path: LOG_WRITER,
    symbol: 'LogWriter.#write',
    line: 'this.#file.append(',
    when: 'this.fileNumber === $event.log',
    values: [
      labeled('this.#file', 'this.fileName'),
      labeled('offset', 'this.#size'),
      'this.#filledBytes',
    ],
  },
  'wal.sync': {
    path: LOG_WRITER,
    symbol: 'LogWriter.sync',
    line: 'syncFile(',
    values: [labeled('this.#file', 'this.fileName'), 'this.#size'],
  },
  'memtable.insert': {
    path: MEMTABLE,
    symbol: 'Memtable.insertFrom',
    line: 'this.list.insertFrom(',
    note: 'The write is already in the log. It becomes a new entry, even if its key has an older one.',
    values: [
      labeled('kind', 'KIND_NAMES[kind]'),
      labeled('key', 'bytes.subarray(keyAt, keyEnd)'),
      labeled('value', 'bytes.subarray(valueAt, valueEnd)'),
    ],
  },
  'memtable.range-delete': {
    path: MEMTABLE,
    symbol: 'Memtable.insertRangeDelete',
    line: 'this.#rangeDeletes.push(',
    values: ['start', 'end'],
  },
  'store.write.acknowledge': {
    path: 'engine/lsm/store.ts',
    symbol: 'Store.#append',
    line: "if (sync !== 'full' ||",
    when: "sync !== 'full' || this.durableSequence >= sequence",
    note: 'Sync mode full acknowledges a write only once it is durable. The other modes don’t wait.',
    values: ['sync', 'this.durableSequence >= sequence'],
  },
  memtableFull: {
    path: FLUSHER,
    symbol: 'Flusher.makeRoom',
    line: '>= memtableBytes',
    values: ['runs.memtable.approximateBytes', 'memtableBytes'],
  },
  'memtable.freeze': {
    path: FLUSHER,
    symbol: 'Flusher.#freeze',
    line: 'runs.freeze(next)',
    note: 'freeze() freezes the current memtable, and makes next the active one.',
    values: ['runs.memtable.number', 'next.number', 'logNumber'],
  },
  'store.flush.begin': {
    path: FLUSHER,
    symbol: 'Flusher.#start',
    line: 'const table =',
    values: ['memtable.number', 'table'],
  },
  entriesCopied: {
    path: 'engine/lsm/compaction/rewrite.ts',
    symbol: 'Rewrite.step',
    line: 'this.#add(retention)',
    note: 'Each round of the loop writes the next surviving entry. This is the last one.',
    values: [
      'retention.key',
      labeled('entries read', 'retention.taken'),
      labeled('written, with this one', 'this.#entriesOut + 1'),
    ],
  },
  versionDropped: {
    path: 'engine/lsm/compaction/retention.ts',
    symbol: 'RetentionPolicy.#takeStripe',
    line: 'if (!settled) settled',
    when: 'settled',
    note: '#take() keeps an entry for the new table. It is skipped here, because the key has a newer entry.',
    values: ['input.key', 'input.value', 'settled'],
  },
  tombstoneDropped: {
    path: 'engine/lsm/compaction/retention.ts',
    symbol: 'RetentionPolicy.#takeDelete',
    line: 'if (isNeeded)',
    when: '!isNeeded',
    values: ['this.key', 'isNeeded'],
  },
  tableWritten: {
    ...FINISH_TABLE,
    line: 'this.#output.flush()',
    values: [labeled('table', 'this.number'), labeled('entries', 'this.count')],
  },
  'table.finish': {
    ...FINISH_TABLE,
    line: 'this.#file.sync()',
    values: [labeled('table', 'this.number'), 'this.#output.size'],
  },
  'store.flush.end': {
    path: FLUSHER,
    symbol: 'Flusher.#install',
    line: 'this.commit(',
    note: 'commit() writes one manifest edit, which adds the table and retires the older logs.',
    values: ['memtable.number', numbers('added'), labeled('oldest log to keep', 'logNumber')],
  },
  memtableDropped: {
    path: FLUSHER,
    symbol: 'Flusher.commit',
    line: 'runs.install(',
    when: 'endsFlush',
    note: 'install() swaps the frozen memtable for its table, and collect() marks the old log for deletion.',
    values: ['runs.frozen.number', numbers('manifest.version.tables'), 'endsFlush'],
  },
  'file.delete': {
    path: 'engine/lsm/obsolete-files.ts',
    symbol: 'ObsoleteFiles.#delete',
    line: 'files.delete(name)',
    values: ['name', labeled('obsolete files', 'this.#names')],
  },
  'compaction.begin': [
    {
      path: 'engine/lsm/compaction/manual.ts',
      symbol: 'choiceOf',
      line: 'inputs: chosen',
      for: { reason: 'asked for' },
      values: [numbers('chosen'), labeled('outputLevel', 'Math.max(1, deepest)')],
    },
    {
      path: LEVELED,
      symbol: 'fromLevel0',
      for: { outputLevel: 1 },
      values: [numbers('level0'), numbers('levels[1]'), 'reason'],
    },
    {
      path: LEVELED,
      symbol: 'fromLevel',
      values: [numbers('inputs'), 'level + 1', 'reason'],
    },
  ],
  'compaction.move': {
    path: COMPACTOR,
    symbol: 'Compactor.#move',
    line: 'const moved',
    values: [numbers('inputs'), 'outputLevel'],
  },
  'compaction.end': {
    path: COMPACTOR,
    symbol: 'Compactor.#commit',
    line: 'manifest.apply(',
    values: [numbers('removed'), numbers('added')],
  },
  'lookup.ask': [
    {
      ...SEARCH,
      line: 'let isFound',
      for: { answer: 'nothing' },
      values: [RUN, 'key', 'isFound'],
    },
    {
      ...SEARCH,
      line: 'const covering',
      for: { answer: 'range delete' },
      note: 'covering is the sequence number of a range delete that covers the key, or 0 if none does.',
      values: [RUN, 'key', 'covering'],
    },
    {
      ...SEARCH,
      line: 'this.#valueOf(found)',
      for: { answer: 'put' },
      note: 'Returning true ends the search, so no older memtable or table is read.',
      values: [RUN, 'key', 'found.value'],
    },
    {
      ...SEARCH,
      line: 'this.#valueOf(found)',
      note: 'Returning true ends the search. A tombstone has no value.',
      values: [RUN, 'key', labeled('found.kind', 'KIND_NAMES[found.kind]')],
    },
  ],
  'table.bloom': {
    path: 'engine/lsm/table/table.ts',
    symbol: 'Table.#mayContain',
    line: 'const maybe',
    values: [labeled('table', 'this.number'), 'key', 'maybe'],
  },
  'store.get': {
    path: READER,
    symbol: 'Reader.get',
    line: 'const value',
    values: ['key', 'value'],
  },
  'manifest.load': {
    path: 'engine/lsm/manifest/manifest.ts',
    symbol: 'load',
    line: 'const tables',
    values: ['tables', labeled('first log to replay', 'version.logNumber')],
  },
  'wal.replay.record': {
    path: 'engine/lsm/wal/replay.ts',
    symbol: 'replayRecords',
    line: 'const cause',
    note: 'tryApply() applies one valid record.',
    values: [labeled('log', 'reader.fileNumber'), 'found.offset', 'found.valid'],
  },
  'wal.replay.bad': {
    path: 'engine/lsm/wal/recover.ts',
    symbol: 'Recovery.#handleBadRecord',
    line: 'const corrupt',
    values: ['offset', 'promisedBytes', 'corrupt'],
  },
  'store.open.end': {
    ...REPLAY,
    note: 'The store holds the writes in its tables, plus those that replay() finds in the log.',
  },
  writesLost: {
    ...REPLAY,
    note: 'The store holds the tables’ writes plus those replayed. A lost write has no valid record, so replay() ends before it.',
  },
  interrupted: 'No code is shown, because a power cut interrupts the store’s work at this point.',
  tableUnchanged: 'No code runs. A write never reads or changes a table.',
} satisfies Breakpoints;
