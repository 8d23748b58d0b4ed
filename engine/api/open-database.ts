// The implementation of `open` and `openLazy`, which open a database on a storage backend.
//
// OPFS provides synchronous handles only in workers, so a page runs such a store in a worker. If a
// storage backend is unavailable (OPFS in a private window, for example), `open` falls back to the
// next one and explains why in `notice`:
//
//     OPFS  ->  IndexedDB  ->  memory
//
// If a database with that name already exists in OPFS but is unreachable, `open` fails instead.

import { FerrisError, isFerrisError } from '../base/errors.ts';
import type { FilesKind, FilesSource } from '../env/files.ts';
import { existsInOpfs } from '../env/opfs/files-opfs.ts';
import type { StoreOptions } from '../lsm/options.ts';
import type { Backend } from './backend.ts';
import { Database } from './database.ts';
import type { Encoding, KeyEncoding, ValueEncoding } from './encoding.ts';
import { chooseEncodings } from './encoding-pair.ts';
import type * as InThread from './in-thread.ts';
import { optionsOf } from './known-options.ts';
import {
  type BackendOptions,
  OPEN_OPTIONS,
  type OpenBackend,
  type OpenedBackend,
  type OpenOptions,
} from './open-options.ts';
import type * as Shared from './shared/open-shared.ts';
import { warnOnce } from './warnings.ts';
import { RemoteBackend } from './worker/remote-backend.ts';
import { functionOptionError, runsInWorker } from './worker-only-storage.ts';

/** The code that only some options need. `open` has it already, and `openLazy` downloads it. */
export interface OpenModules {
  inThread(): Promise<typeof InThread>;
  shared(): Promise<typeof Shared>;
}

/** See `open`. */
export async function openDatabase<
  D extends Encoding,
  K extends KeyEncoding,
  V extends ValueEncoding,
>(modules: OpenModules, options: OpenOptions<D, K, V>): Promise<Database<K, V>> {
  const given = optionsOf('open', options, OPEN_OPTIONS) as OpenOptions<D, K, V>;
  const { encoding, keyEncoding, valueEncoding, shared, ...rest } = given;
  const encodings = chooseEncodings({ encoding, keyEncoding, valueEncoding });
  const openBackend: OpenBackend = (options, kind) => openFirstAvailable(modules, options, kind);
  const { backend, notice } = shared
    ? await (await modules.shared()).openShared(rest, openBackend)
    : await openBackend(rest);
  // A store in a worker always uses the system clock.
  const clock = backend.facts.runsIn === 'a worker' ? undefined : given.clock;
  if (clock !== given.clock)
    warnOnce(
      'the clock option has no effect on a store in a worker; use memoryFiles() or idbFiles()',
    );
  return new Database<K, V>(backend, encodings, notice, clock, given.merge);
}

/** Opens the backend that `open` wraps in a `Database`. @throws as `open` does */
export async function openFirstAvailable(
  modules: OpenModules,
  options: BackendOptions,
  kind?: FilesKind,
): Promise<OpenedBackend> {
  const { files, fallback = true, ...store } = options;
  checkSource(files);
  const failures: string[] = [];
  for await (const source of withFallbacks(modules, files)) {
    if (kind !== undefined && source.kind !== kind) continue;
    try {
      const backend = await openOn(modules, source, store);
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

async function openOn(
  modules: OpenModules,
  source: FilesSource,
  options: Omit<StoreOptions, 'files'>,
): Promise<Backend> {
  if (!runsInWorker(source.kind)) {
    const { openLocal } = await modules.inThread();
    return openLocal(source, options);
  }
  if (typeof navigator.storage?.getDirectory !== 'function') throw noOpfs();
  const { clock: _clock, trace, merge, compactionFilter, ...remote } = options;
  if (merge !== undefined) throw functionOptionError('merge');
  if (compactionFilter !== undefined) throw functionOptionError('compactionFilter');
  return RemoteBackend.open(source.name, remote, trace);
}

/** Yields `files` and then its fallbacks, whose code is loaded only if the caller asks for one. */
async function* withFallbacks(
  modules: OpenModules,
  files: FilesSource,
): AsyncGenerator<FilesSource, void, void> {
  yield files;
  if (files.kind !== 'opfs' && files.kind !== 'idb') return;
  const { idbFiles, memoryFiles } = await modules.inThread();
  if (files.kind === 'opfs') yield idbFiles(files.name);
  yield memoryFiles(files.name);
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
