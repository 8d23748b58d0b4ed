// Reads a storage server's LSM tree: the memtable from memory, and the write-ahead log and the
// tables from the disk. The files therefore remain visible while the server is down.

import {
  applyEdit,
  EMPTY_VERSION,
  type FaultyFiles,
  KIND_PUT,
  type Memtable,
  readEdits,
  type StorageView,
  text,
} from '../../../kit/engine.ts';
import type { TransactionName } from '../../../systems/database/state.ts';
import type { PlaceOfKey } from '../../../systems/store/draw/level-tree.ts';
import type { LevelTable } from '../../../systems/store/projections/levels.ts';
import { valuePlace } from './file-part.ts';
import type { FilePlace, Instant } from './instant.ts';
import { attempt, type FileRecord, recordsIn } from './records.ts';
import { isWrittenBy, putsIn, USER_PREFIX, type Write, writeOf } from './writes.ts';

export interface WalRecord extends FileRecord {
  readonly writes: readonly Write[];
}

export interface MemtableView {
  /** In key order, with each key's newest version first. Includes a memtable being flushed. */
  readonly writes: readonly Write[];
  readonly bytes: number;
  /** The size at which the memtable is flushed. */
  readonly bytesMax: number;
  readonly isFlushing: boolean;
}

export interface StoredTable extends LevelTable {
  readonly file: string;
}

export interface StoreView {
  /** The newest log, if there is one. */
  readonly walFile: string | undefined;
  /** The records with user writes in all logs that still exist, oldest first. */
  readonly wal: readonly WalRecord[];
  /** Undefined while the store is not open. */
  readonly memtable: MemtableView | undefined;
  readonly tables: readonly StoredTable[];
}

/** The places in one store that contain a transaction's writes. */
export interface Whereabouts {
  readonly wal: (FilePlace & { readonly isDurable: boolean }) | undefined;
  readonly isInMemtable: boolean;
  readonly table: (FilePlace & { readonly number: number }) | undefined;
}

const FIRST_KEY = 'the start';
const LAST_KEY = 'the end';

export function storeOf({ world }: Instant, node: number): StoreView {
  const { disk, program } = world.simulator.node(node);
  const prefix = generationPrefix(disk.namesNow);
  const names = disk.namesNow.filter((name) => name.startsWith(prefix));
  const logs = names.filter((name) => name.endsWith('.wal'));
  const wal = logs
    .flatMap((name) => recordsIn(disk, name))
    .map((record) => ({ ...record, writes: attempt(() => putsIn(record.payload, true)) ?? [] }))
    .filter(({ writes }) => writes.length > 0);
  return {
    walFile: logs.at(-1),
    wal,
    memtable: memtableOf(program as StorageView | undefined),
    tables: tablesOf(disk, names, prefix),
  };
}

export function whereaboutsOf(
  instant: Instant,
  node: number,
  { wal, memtable, tables }: StoreView,
  transaction: TransactionName,
): Whereabouts {
  const record = wal.find(({ writes }) => isWrittenBy(writes, transaction));
  const inWal = record && valuePlace(instant, node, record, transaction);
  const [table] = tables.flatMap(({ file, number }) => {
    const place = valuePlace(instant, node, { file, offset: 0 }, transaction);
    return place ? { ...place, number } : [];
  });
  return {
    wal: inWal && { ...inWal, isDurable: record.isDurable },
    isInMemtable: isWrittenBy(memtable?.writes ?? [], transaction),
    table,
  };
}

/** A store that was rebuilt after corruption prefixes its file names with its generation. */
function generationPrefix(names: readonly string[]): string {
  const newest = Math.max(0, ...names.map((name) => Number(/^rebuild-(\d+)/.exec(name)?.[1] ?? 0)));
  return newest === 0 ? '' : `rebuild-${newest}.`;
}

function memtableOf(server: StorageView | undefined): MemtableView | undefined {
  const store = server?.store;
  const runs = attempt(() => store?.parts().runs);
  if (store === undefined || runs === undefined) return undefined;
  const frozen = runs.frozen;
  const writes = [...writesIn(runs.memtable), ...(frozen ? writesIn(frozen) : [])];
  return {
    writes: writes.sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key)),
    bytes: runs.memtable.approximateBytes,
    bytesMax: store.options.memtableBytes,
    isFlushing: frozen !== undefined,
  };
}

function writesIn(memtable: Memtable): Write[] {
  const writes: Write[] = [];
  const cursor = memtable.cursor();
  for (cursor.seekToFirst(); cursor.valid; cursor.next())
    if (cursor.kind === KIND_PUT && cursor.key[0] === USER_PREFIX)
      writes.push(writeOf(userKey(cursor.key), text(cursor.value)));
  return writes;
}

/** A table's bounds can lie outside the user keys, in the server's metadata or past the last key. */
function userKey(stored: Uint8Array): string {
  const [prefix = 0] = stored;
  if (prefix > USER_PREFIX) return LAST_KEY;
  return (prefix === USER_PREFIX && text(stored.subarray(1))) || FIRST_KEY;
}

/** Returns a function that spaces the tables' bounds evenly, from 0 to 1. */
export function keyScaleOf(tables: readonly LevelTable[]): PlaceOfKey {
  const bounds = new Set(
    tables.flatMap(({ smallestKey, largestKey }) => [smallestKey, largestKey]),
  );
  const inner = [...bounds].filter((key) => key !== FIRST_KEY && key !== LAST_KEY).sort();
  const keys = [FIRST_KEY, ...inner, LAST_KEY].filter((key) => bounds.has(key));
  return (key) => keys.indexOf(key) / Math.max(keys.length - 1, 1);
}

/** Returns the tables that the newest manifest lists, in the order in which a read visits them. */
function tablesOf(disk: FaultyFiles, names: readonly string[], prefix: string): StoredTable[] {
  const edits = names
    .filter((name) => name.endsWith('.man'))
    .map((name) => attempt(() => readEdits(name.slice(prefix.length), disk.bytesOf(name))) ?? [])
    .findLast(({ length }) => length > 0);
  const version = attempt(() => edits?.map(({ edit }) => edit).reduce(applyEdit, EMPTY_VERSION));
  return (version?.tables ?? [])
    .map(({ number, level, sizeBytes, entries, smallestKey, largestKey }) => ({
      file: `${prefix}${String(number).padStart(6, '0')}.sst`,
      number,
      level,
      size: sizeBytes,
      entries,
      smallestKey: userKey(smallestKey),
      largestKey: userKey(largestKey),
    }))
    .filter(({ file }) => names.includes(file));
}
