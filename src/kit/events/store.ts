// Descriptions of the events of the LSM store: its log, memtables, tables, cache and manifest.

import type { EngineEvent } from '../engine.ts';
import { DURABLE, VOLATILE } from '../text/concepts.ts';
import { listText, plural } from '../text/format.ts';
import { code, keyCode, sentence } from '../text/sentence.ts';
import type { Descriptions, DescriptionsOf, WorldEventOf } from './description.ts';

/** A longer list of tables is replaced by its length. */
const LISTED_MAX = 4;

/** Names a set of tables: "table 9", "tables 4, 6 and 8", "12 tables". */
export function tablesText(numbers: readonly number[]): string {
  if (numbers.length === 0 || numbers.length > LISTED_MAX)
    return `${numbers.length || 'no'} tables`;
  return `${numbers.length === 1 ? 'table' : 'tables'} ${listText(numbers.toSorted((a, b) => a - b))}`;
}

const entriesText = (count: number): string => plural(count, 'entry', 'entries');

const BAD_RECORDS: Readonly<Record<WorldEventOf<'wal.replay.bad'>['reason'], string>> = {
  'header cut short': 'the file ends inside the record’s header',
  'header checksum': 'the checksum of the record’s header does not match',
  'payload cut short': 'the file ends inside the record’s payload',
  'payload checksum': 'the checksum of the record’s payload does not match',
  'payload refused': 'the record’s payload cannot be decoded',
  'file header': 'the file’s header is invalid',
  'file missing': 'the file is missing',
};

const LOG_VERDICTS: Readonly<Record<WorldEventOf<'wal.replay.end'>['verdict'], string>> = {
  whole: 'The log is intact.',
  'torn tail': 'Nothing shows that the rest was durable, so it is ignored.',
  corrupt: 'The log is corrupt, because bytes that were durable are invalid.',
  'ended by decree': 'The next log states that this one ends here.',
  dropped: 'The log is dropped, because an earlier log is incomplete.',
};

const LOOKUP_ANSWERS: Readonly<Record<WorldEventOf<'lookup.ask'>['answer'], string>> = {
  put: 'a value for',
  expiring: 'an expiring value for',
  merge: 'a merge operand for',
  delete: 'a tombstone for',
  'range delete': 'a range delete that covers',
  nothing: 'no entry for',
};

const GET_RESULTS: Readonly<Record<WorldEventOf<'store.get'>['found'], string>> = {
  memtable: 'found its value in the memtable',
  frozen: 'found its value in a frozen memtable',
  table: 'found its value in a table',
  deleted: 'found that the key is deleted',
  nowhere: 'found no entry, so the key does not exist',
};

/** The events of writes, reads, transactions and recovery. */
export const STORE_EVENTS: DescriptionsOf<'wal' | 'memtable' | 'store' | 'lookup'> &
  Descriptions<Extract<EngineEvent, { type: `transaction.${string}` }>> = {
  'wal.create': ({ log }) => `The store creates log ${log}, a write-ahead log for the next writes.`,
  'wal.append': ({ log, size }) =>
    sentence`The store appends a record of ${size} bytes to log ${log}. It is ${VOLATILE} until the log is synced.`,
  'wal.sync': ({ log, size }) => `The store has requested a sync of log ${log} up to byte ${size}.`,
  'wal.replay.begin': ({ log, size }) =>
    `Recovery starts to replay the ${size} bytes of log ${log}.`,
  'wal.replay.record': ({ offset, size }) =>
    `The record of ${size} bytes at offset ${offset} has valid checksums, so recovery applies it.`,
  'wal.replay.bad': ({ log, offset, reason }) =>
    `Recovery stops at offset ${offset} of log ${log}, because ${BAD_RECORDS[reason]}.`,
  'wal.replay.end': ({ log, records, verdict }) =>
    `Recovery has replayed ${plural(records, 'record')} of log ${log}. ${LOG_VERDICTS[verdict]}`,

  'memtable.insert': ({ key, kind, sequence }) =>
    kind === 'delete'
      ? sentence`Instead of removing anything, the store adds a tombstone for ${keyCode(key)} with sequence number ${sequence}.`
      : sentence`${keyCode(key)} enters the memtable with sequence number ${sequence}.`,
  'memtable.range-delete': ({ start, end, sequence }) =>
    sentence`One entry, with sequence number ${sequence}, deletes all keys from ${keyCode(start)} up to ${keyCode(end)}.`,
  'memtable.freeze': ({ memtable, entries, bytes }) =>
    `Memtable ${memtable} is frozen with ${entriesText(entries)} (${bytes} bytes). A new, empty memtable accepts further writes.`,

  'store.open.begin': () => 'The store starts to open, with nothing in memory.',
  'store.open.end': ({ tables, records }) =>
    `The store is open, with ${plural(tables, 'table')} and ${plural(records, 'record')} replayed from its logs.`,
  'store.write.begin': ({ count, firstSequence }) =>
    `The store starts a write of ${plural(count, 'operation')}, from sequence number ${firstSequence}.`,
  'store.write.acknowledge': ({ durable }) =>
    sentence`The store acknowledges the write, which is ${durable ? DURABLE : VOLATILE} at this moment.`,
  'lookup.ask': ({ run, number, answer, ends }) =>
    `${run === 'table' ? 'Table' : 'Memtable'} ${number} has ${LOOKUP_ANSWERS[answer]} this key, so the lookup ${ends ? 'ends' : 'continues'}.`,
  'store.get': ({ key, found }) => sentence`The get of ${keyCode(key)} has ${GET_RESULTS[found]}.`,
  'store.flush.begin': ({ memtable, table }) =>
    `The store starts flushing memtable ${memtable} to table ${table}.`,
  'store.flush.end': ({ memtable }) =>
    `The flush is complete, so memtable ${memtable} and its log are obsolete.`,
  'store.stall': ({ verdict, runs }) =>
    `${plural(runs, 'sorted run')} have accumulated, so the writer must compact ${verdict === 'stop' ? 'until there are fewer' : 'a slice first'}.`,
  'store.obsolete': ({ file }) => sentence`${code(file)} is no longer needed, so it is deleted.`,
  'store.close': () => 'The store closes.',

  'transaction.check': ({ start, end, changed }) => {
    const read = end === 'alone' ? keyCode(start) : sentence`the range from ${keyCode(start)}`;
    return changed === undefined
      ? sentence`The transaction read ${read}, which has not changed since its snapshot.`
      : sentence`The transaction read ${read}, but ${keyCode(changed)} has been written since its snapshot.`;
  },
  'transaction.commit': ({ version }) =>
    sentence`No conflict is detected, so the transaction is ${{ concept: 'committed' }} at version ${version}.`,
  'transaction.conflict': ({ key }) =>
    sentence`The transaction is ${{ concept: 'aborted' }} because of a conflict on ${keyCode(key)}.`,
};

/** The events of tables, and of the cache, manifest and compactions that manage them. */
export const TABLE_EVENTS: DescriptionsOf<
  'table' | 'cache' | 'superblock' | 'manifest' | 'compaction'
> = {
  'table.create': ({ table }) =>
    `Table ${table} is created, but it isn’t part of the database yet.`,
  'table.block.write': ({ table, entries, firstKey, lastKey }) =>
    sentence`A block of table ${table} is written with ${entriesText(entries)}, from ${keyCode(firstKey)} to ${keyCode(lastKey)}.`,
  'table.finish': ({ table, entries, size }) =>
    sentence`Table ${table} is complete (${entriesText(entries)}, ${size} bytes). Until the manifest lists it, it is ${{ concept: 'volatile', text: 'pending' }}.`,
  'table.open': ({ table }) => `Table ${table} is open, with its index and filter in memory.`,
  'table.bloom': ({ table, key, verdict }) =>
    verdict === 'no'
      ? sentence`The Bloom filter of table ${table} rules out ${keyCode(key)}, so no block is read.`
      : sentence`The Bloom filter of table ${table} cannot rule out ${keyCode(key)}, so the table is searched.`,
  'table.block.read': ({ table, offset, size }) =>
    `A block of ${size} bytes is read from table ${table}, at offset ${offset}.`,
  'table.sleep': ({ table }) =>
    `Table ${table} releases its index and filter until a read needs them again.`,

  'cache.hit': ({ table, block }) =>
    `Block ${block} of table ${table} is in the cache, so it is not read from disk.`,
  'cache.admit': ({ table, block, queue }) =>
    `Block ${block} of table ${table} enters the cache’s ${queue} queue.`,
  'cache.move': ({ table, block }) =>
    `Block ${block} of table ${table} has been used again, so it moves to the end of the main queue.`,
  'cache.evict': ({ table, block }) =>
    `Block ${block} of table ${table} is evicted from the cache to make room.`,
  'cache.forget': ({ table, block }) =>
    `The cache forgets that it recently evicted block ${block} of table ${table}.`,

  'superblock.read': ({ slot, valid, generation, manifest }) =>
    valid
      ? `Superblock ${slot} is valid. It has generation ${generation}, and names manifest ${manifest}.`
      : `Superblock ${slot} is missing or invalid, so it is ignored.`,
  'superblock.write': ({ slot, generation, manifest }) =>
    `Superblock ${slot} is written with generation ${generation}, and names manifest ${manifest}.`,
  'manifest.create': ({ manifest }) =>
    `The store creates manifest ${manifest}, which will list its tables.`,
  'manifest.edit'({ added, removed }) {
    if (added.length + removed.length === 0) return 'A manifest edit is written, with no tables.';
    if (added.some((table) => removed.includes(table)))
      return `A manifest edit assigns ${tablesText(added)} to another level.`;
    const removal = removed.length > 0 ? ` and removes ${tablesText(removed)}` : '';
    return `One atomic manifest edit adds ${tablesText(added)}${removal}.`;
  },
  'manifest.load': ({ tables }) =>
    `The manifest lists ${tablesText(tables)}. Any other table files are garbage.`,

  'compaction.begin'({ inputs, outputLevel, reason, score }) {
    const cause =
      reason === 'asked for' ? 'It is manual.' : `Reason: ${reason} (score ${score / 100}).`;
    return `A compaction takes ${tablesText(inputs)} into level ${outputLevel}. ${cause}`;
  },
  'compaction.move': ({ table, outputLevel }) =>
    `Table ${table} overlaps nothing in level ${outputLevel}, so it moves there without being rewritten.`,
  'compaction.end': ({ entriesIn, entriesOut, bytesOut }) =>
    `The compaction read ${entriesText(entriesIn)} and kept ${entriesOut}, writing ${bytesOut} bytes.`,
  'compaction.abandon': () => 'The compaction is abandoned. Its inputs remain in use.',
};
