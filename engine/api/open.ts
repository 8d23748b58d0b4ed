// `open`, which opens a database on a storage backend.
//
// OPFS provides synchronous handles only in workers, so a page runs such a store in a worker. If a
// storage backend is unavailable (OPFS in a private window, for example), `open` falls back to the
// next one and explains why in `notice`:
//
//     OPFS  ->  IndexedDB  ->  memory
//
// If a database with that name already exists in OPFS but is unreachable, `open` fails instead.

import { FerrisError, isFerrisError } from '../base/errors.ts';
import type { FilesSource } from '../env/files.ts';
import { existsInOpfs } from '../env/opfs/files-opfs.ts';
import type { StoreOptions } from '../lsm/options.ts';
import type { Backend } from './backend.ts';
import { Database, TUNING_OPTIONS } from './database.ts';
import type { Encoding, KeyEncoding, ValueEncoding } from './encoding.ts';
import { chooseEncodings, type DatabaseEncodings } from './encoding-pair.ts';
import { type KnownOptions, optionsOf } from './known-options.ts';
import { warnOnce } from './warnings.ts';
import { RemoteBackend } from './worker/remote-backend.ts';
import { functionOptionError, runsInWorker } from './worker-only-storage.ts';

export interface OpenOptions<
  D extends Encoding = 'bytes',
  K extends KeyEncoding = D,
  V extends ValueEncoding = D,
> extends Omit<StoreOptions, 'files'>,
    DatabaseEncodings<D, K, V> {
  /**
   * The storage backend: `memoryFiles()`, `opfsFiles(name)`, `idbFiles(name)` or
   * `nodeFiles(directory)`.
   */
  readonly files: FilesSource;
  /** Whether to fall back to another storage backend if `files` is unsupported. Default true. */
  readonly fallback?: boolean | undefined;
  /**
   * Lets any number of tabs, and repeated opens in one tab, use the database at the same time. One
   * of them runs the store and serves the others. Default false.
   */
  readonly shared?: boolean | undefined;
}

/** The options of `open` that configure the backend. */
export type BackendOptions = Omit<OpenOptions, keyof DatabaseEncodings | 'shared'>;

const OPEN_OPTIONS: KnownOptions<OpenOptions> = {
  files: true,
  encoding: true,
  keyEncoding: true,
  valueEncoding: true,
  fallback: true,
  shared: true,
  clock: true,
  trace: true,
  seed: true,
  recovery: true,
  blockCacheBytes: true,
  openTablesMax: true,
  driven: true,
  merge: true,
  compactionFilter: true,
  ...TUNING_OPTIONS,
};

/**
 * Opens a database, creating it if it does not exist.
 * @throws FERRIS_LOCKED if another tab, worker or process has it open; FERRIS_CORRUPTION if
 *   recovery finds damage; FERRIS_UNSUPPORTED if the storage backend is unavailable and there is
 *   no fallback; FERRIS_INVALID_ARGUMENT if an option is out of range
 * @example
 * const db = await open({ files: nodeFiles('data'), encoding: 'utf8' });
 * await db.put('order 1', 'two coffees'); // resolves when the write is durable
 */
export async function open<
  D extends Encoding = 'bytes',
  K extends KeyEncoding = D,
  V extends ValueEncoding = D,
>(options: OpenOptions<D, K, V>): Promise<Database<NoInfer<K>, NoInfer<V>>> {
  const given = optionsOf('open', options, OPEN_OPTIONS) as OpenOptions<D, K, V>;
  const { encoding, keyEncoding, valueEncoding, shared, ...rest } = given;
  const encodings = chooseEncodings({ encoding, keyEncoding, valueEncoding });
  const { backend, notice } = await (shared ? openSharedBackend(rest) : openBackend(rest));
  // A store in a worker always uses the system clock.
  const clock = backend.facts.runsIn === 'a worker' ? undefined : given.clock;
  if (clock !== given.clock)
    warnOnce(
      'the clock option has no effect on a store in a worker; use memoryFiles() or idbFiles()',
    );
  return new Database<K, V>(backend, encodings, notice, clock, given.merge);
}

/** An opened backend, with the reason for the fallback if there was one. */
export interface OpenedBackend {
  readonly backend: Backend;
  readonly notice: string | undefined;
}

/** The import is dynamic so that a program that does not share its database never loads the code. */
async function openSharedBackend(options: BackendOptions): Promise<OpenedBackend> {
  const { openShared } = await import('./shared/open-shared.ts').catch(notLoaded);
  return openShared(options, openBackend);
}

/** Opens the backend that `open` wraps in a `Database`. @throws as `open` does */
export async function openBackend(options: BackendOptions): Promise<OpenedBackend> {
  const { files, fallback = true, ...store } = options;
  checkSource(files);
  const failures: string[] = [];
  for await (const source of withFallbacks(files)) {
    try {
      const backend = await openOn(source, store);
      const notice = noticeOf(failures, source);
      if (notice !== undefined && source.kind === 'memory')
        warnOnce(`${notice} To fail instead, pass { fallback: false } to open.`);
      return { backend, notice };
    } catch (error) {
      if (!isUnsupportedStorage(error) || !fallback || source.kind === 'memory') throw error;
      // Falling back to an empty database would make the existing data appear lost.
      if (source.kind === 'opfs' && (await existsInOpfs(source.name))) throw error;
      const { code, message } = error as FerrisError;
      failures.push(message.slice(code.length + 2));
    }
  }
  throw new FerrisError(
    'FERRIS_UNSUPPORTED',
    `no storage backend is available: ${failures.join('; ')}`,
  );
}

async function openOn(source: FilesSource, options: Omit<StoreOptions, 'files'>): Promise<Backend> {
  if (!runsInWorker(source.kind)) {
    const { openLocal } = await import('./in-thread.ts').catch(notLoaded);
    return openLocal(source, options);
  }
  if (typeof navigator.storage?.getDirectory !== 'function') throw noOpfs();
  const { clock: _clock, trace, merge, compactionFilter, ...remote } = options;
  if (merge !== undefined) throw functionOptionError('merge');
  if (compactionFilter !== undefined) throw functionOptionError('compactionFilter');
  return RemoteBackend.open(source.name, remote, trace);
}

/** Yields `files` and then its fallbacks, whose code is loaded only if the caller asks for one. */
async function* withFallbacks(files: FilesSource): AsyncGenerator<FilesSource, void, void> {
  yield files;
  if (files.kind !== 'opfs' && files.kind !== 'idb') return;
  const { idbFiles, memoryFiles } = await import('./in-thread.ts').catch(notLoaded);
  if (files.kind === 'opfs') yield idbFiles(files.name);
  yield memoryFiles(files.name);
}

/** A failed download is not FERRIS_UNSUPPORTED, which would cause a fallback to an empty database. */
function notLoaded(cause: unknown): never {
  const message = `part of the ferrisdb package could not be loaded (${cause}); check the connection and reload the page`;
  throw new FerrisError('FERRIS_IO', message, {}, cause);
}

/** An unsupported format version, whose error names a file, must not cause a fallback. */
function isUnsupportedStorage(error: unknown): boolean {
  return isFerrisError(error, 'FERRIS_UNSUPPORTED') && error.place.file === undefined;
}

function noticeOf(failures: readonly string[], source: FilesSource): string | undefined {
  if (failures.length === 0) return undefined;
  const location =
    source.kind === 'memory'
      ? 'in memory and is lost when the page or process ends'
      : 'in IndexedDB';
  return `The database is stored ${location}. (${failures.join('; ')})`;
}

function checkSource(files: FilesSource | undefined): void {
  if (typeof files?.mount === 'function') return;
  const message = 'open requires a storage backend, such as open({ files: memoryFiles() })';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Reports missing OPFS support without first starting a worker. */
function noOpfs(): FerrisError {
  const why = globalThis.isSecureContext
    ? 'this may be a private window'
    : 'it requires HTTPS or localhost';
  const message = `OPFS is not available; ${why}`;
  return new FerrisError('FERRIS_UNSUPPORTED', message);
}
