// Decides which of a figure's systems are its databases, and copies their entries and files.
//
// 1. A figure's databases are its clusters or its stores, whichever it created first, because a
//    later store belongs to a server. Without either, they are its hash tables or its disk.
// 2. A figure often replaces its database, as in a restart. Only those that the latest action
//    created count. A store that was closed counts only if no other is left.

import { FerrisError } from '../../base/errors.ts';
import type { Files } from '../../env/files.ts';
import type { FaultyFiles } from '../../env/simulated/files-faulty.ts';
import type { Store } from '../../lsm/store.ts';
import type { World } from '../../sim/world.ts';
import type { HashTable } from '../../teaching/hash/hash-table.ts';
import type { SystemKind } from '../../trace/systems.ts';
import { type FileCopy, filesOfDisk } from '../print-files.ts';
import { clusterDatabase } from './cluster-database.ts';
import { copyFiles, entriesOf, entriesOnDisk, type FigureDatabase, unreadable } from './copies.ts';
import type { FigureSystem } from './page-figure.ts';

/** A store from the start of its recovery. */
interface Opening {
  readonly action: number;
  readonly files: Files;
  store?: Store;
}

/** @param server restricts the databases of clusters to one server */
export function databasesOf(systems: readonly FigureSystem[], server?: unknown): FigureDatabase[] {
  const ofKind = (kind: SystemKind) => latest(systems.filter((one) => one.kind === kind));
  const openings = openingsOf(systems);
  const clusters = ofKind('cluster');
  if (systems.find(({ kind }) => kind === 'cluster' || kind === 'store')?.kind === 'cluster') {
    const storeOn = (disk: Files) => openings.findLast(({ files }) => files === disk)?.store;
    return clusters.map(({ system, isLive = false, shownTicks }) =>
      clusterDatabase({ world: system as World, isLive, shownTicks, storeOn }, server),
    );
  }
  const disks = systems.filter(({ kind }) => kind === 'disk').map(({ system }) => system as Files);
  const stores = currentStores(openings);
  // A store may see its disk through a decorator, which is unusable after a power cut.
  const disk = stores.length === 1 ? disks.at(-1) : undefined;
  if (stores.length > 0) return stores.map((store) => storeDatabase(store, disk));
  const tables = ofKind('hash table').map(({ system }) => hashDatabase(system as HashTable));
  return tables.length > 0 ? tables : disks.slice(-1).map(diskDatabase);
}

function latest<T extends { readonly action: number }>(all: readonly T[]): T[] {
  return all.filter(({ action }) => action === all.at(-1)?.action);
}

function openingsOf(systems: readonly FigureSystem[]): Opening[] {
  const openings: Opening[] = [];
  for (const { kind, system, action } of systems) {
    if (kind === 'store files') openings.push({ action, files: system as Files });
    if (kind === 'store') (openings.at(-1) as Opening).store = system as Store;
  }
  return openings;
}

function currentStores(openings: readonly Opening[]): Opening[] {
  // A recovery that is not the newest one has failed.
  const kept = openings.filter(({ store }, i) => store !== undefined || i === openings.length - 1);
  const unclosed = latest(kept.filter(({ store }) => store === undefined || !isClosed(store)));
  const running = unclosed.filter(({ files }) => hasPower(files));
  if (running.length > 0) return running;
  return (unclosed.length > 0 ? unclosed : kept).slice(-1);
}

/** @param newest the disk that the figure created last */
function storeDatabase({ files, store }: Opening, newest: Files | undefined): FigureDatabase {
  const isOff = !hasPower(files);
  const disk = [files, newest ?? files].find(isSimulated);
  const copies = (): FileCopy[] => (disk ? filesOfDisk(disk) : copyFiles(files));
  return {
    title: isOff ? 'a store whose power is off' : 'a store',
    files: copies,
    read() {
      if (isOff) throw unreadable('the power is off, so the store is not running');
      if (store === undefined) throw unreadable('the store has not finished its recovery');
      const entries = isClosed(store) ? entriesOnDisk(copies()) : entriesOf(store);
      return { entries, origin: 'The store' };
    },
  };
}

function hashDatabase(table: HashTable): FigureDatabase {
  return {
    title: 'a hash table',
    files: () => [],
    read() {
      const entries = Array.from(table.entries(), ({ key, value }) => [key, value] as const);
      if (entries.length === table.count) return { entries, origin: 'The hash table' };
      throw unreadable('the hash table is moving keys to new buckets', 'f.state()');
    },
  };
}

function diskDatabase(disk: Files): FigureDatabase {
  return {
    title: 'files, but no store',
    files: (): FileCopy[] => (isSimulated(disk) ? filesOfDisk(disk) : copyFiles(disk)),
    read() {
      const message = 'this figure has files, but no store; try f.files() or f.state()';
      throw new FerrisError('FERRIS_UNSUPPORTED', message);
    },
  };
}

function isSimulated(disk: Files): disk is FaultyFiles {
  return 'powerCut' in disk;
}

function hasPower(files: Files): boolean {
  return codeOf(() => files.list()) !== 'FERRIS_POWER_CUT';
}

function isClosed(store: Store): boolean {
  return codeOf(() => store.assertWritable()) === 'FERRIS_CLOSED';
}

/** The error comes from the page's copy of the engine, so `instanceof` cannot identify it. */
function codeOf(call: () => unknown): string | undefined {
  try {
    call();
    return undefined;
  } catch (error) {
    return (error as FerrisError).code;
  }
}
