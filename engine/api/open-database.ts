// The implementation of `open` and `openLazy`, which open a database on a storage backend.
//
// OPFS provides synchronous handles only in workers, so a page runs such a store in a worker.
//
// If the requested backend is unavailable (OPFS in a private window, for example), `open` falls
// back to the next one:
//
//     OPFS  ->  IndexedDB  ->  memory, which is read-only without { fallback: 'memory' }
//
// Availability changes between visits, so the choice follows the data:
//
//     data in OPFS    data in the fallback    result
//     no              no                      the first backend that is available
//     yes             no                      OPFS, or an error if it is unavailable
//     no              yes                     IndexedDB, even if OPFS is available
//     yes             yes                     OPFS, with a warning that says how to merge the two
//
// docs/decisions/0044 gives the reasons.

import { FerrisError } from '../base/errors.ts';
import { checkNoOptions, copyOptions } from '../base/options.ts';
import type { FilesSource } from '../env/files.ts';
import { describeIdb, setIdbRole } from '../env/idb/role.ts';
import { layersOf } from '../env/layers.ts';
import { existsInOpfs } from '../env/opfs/files-opfs.ts';
import { canReachTabs } from '../env/sharing-group.ts';
import { isWebLockHeld, takeWebLock } from '../env/web-lock.ts';
import type { StoreOptions } from '../lsm/options.ts';
import { warnOnce } from './arguments.ts';
import type { Backend } from './backend.ts';
import { checkForFallback, checkForWorker, checkSource } from './custom-files.ts';
import { cloneable, Database } from './database.ts';
import {
  chooseEncodings,
  type Encoding,
  type KeyEncoding,
  type ValueEncoding,
} from './encoding.ts';
import type * as InThread from './in-thread.ts';
import {
  type BackendOptions,
  checkWorkerOptions,
  isUnavailable,
  OPEN_OPTIONS,
  type OpenBackend,
  type OpenedBackend,
  type OpenOptions,
  type OwnerOptions,
  runsInWorker,
} from './open-options.ts';
import { readOnly } from './read-only.ts';
import type * as Shared from './shared/open-shared.ts';
import { RemoteBackend } from './worker/remote-backend.ts';
import { WorkerClient } from './worker/worker-client.ts';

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
>(
  modules: OpenModules,
  options: OpenOptions<D, K, V, string>,
  surplus?: unknown,
): Promise<Database<K, V>> {
  checkSource('open', options?.files);
  if (typeof surplus === 'object') checkNoOptions('open', surplus);
  const given = copyOptions('open', options, OPEN_OPTIONS) as OpenOptions<D, K, V, string>;
  const { encoding, keyEncoding, valueEncoding, shared, ...rest } = given;
  const encodings = chooseEncodings({ encoding, keyEncoding, valueEncoding });
  const { backend, notice } = await openBackendWith(modules, rest, shared);
  return new Database<K, V>(backend, encodings, notice, given.clock, given.merge);
}

/** Opens the backend that `open` wraps in a `Database`. @throws as `open` does */
export async function openBackendWith(
  modules: OpenModules,
  options: BackendOptions,
  shared?: boolean,
): Promise<OpenedBackend> {
  const { files, fallback = true } = options;
  if (typeof fallback !== 'boolean' && fallback !== 'memory')
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', "fallback must be true, false or 'memory'");
  if (runsInWorker(files.kind)) checkForWorker('open', files);
  const openStore: OpenBackend = (options, owner) => openFirstAvailable(modules, options, owner);
  if (!shared) return refuseLostWrites(await openStore(options), options);
  return refuseLostWrites(await (await modules.shared()).openShared(options, openStore), options);
}

/** Makes the opener read-only if it has fallen back to memory without having chosen that. */
function refuseLostWrites(opened: OpenedBackend, options: BackendOptions): OpenedBackend {
  const { backend, notice } = opened;
  const { kind, name } = options.files;
  const hasNoStorage = (kind === 'opfs' || kind === 'idb') && backend.facts.kind === 'memory';
  if (!hasNoStorage || options.fallback === 'memory') return opened;
  const message = `"${name}" is read-only, because it has no persistent storage; to accept writes that will be lost, pass { fallback: 'memory' } to open. ${notice}`;
  warnOnce(message);
  return { backend: readOnly(backend, message), notice: `${notice} It is therefore read-only.` };
}

/** Opens the store itself, for one opener or for the owner of a shared database. */
export async function openFirstAvailable(
  modules: OpenModules,
  options: BackendOptions,
  owner?: OwnerOptions,
): Promise<OpenedBackend> {
  const { files, fallback = true, ...store } = options;
  const openKind = async (kind: string): Promise<Backend> => {
    if (kind === files.kind) return openOn(modules, files, store, owner);
    const { idbFiles, memoryFiles, wrapFiles } = await modules.inThread();
    if (kind === 'idb') checkForFallback(files);
    const other = (kind === 'idb' ? idbFiles : memoryFiles)(files.name);
    return openOn(modules, layersOf(files).wrappers.reduce(wrapFiles, other), store, owner);
  };
  if (owner?.kind === undefined) return openWithFallback(files, fallback !== false, openKind);
  return { backend: await openKind(owner.kind), notice: undefined };
}

async function openOn(
  modules: OpenModules,
  source: FilesSource<string>,
  store: Omit<StoreOptions, 'files'>,
  owner: OwnerOptions | undefined,
): Promise<Backend> {
  const options = { ...store, keepsReceipts: owner !== undefined && source.kind !== 'memory' };
  if (!runsInWorker(source.kind)) {
    const { openLocal } = await modules.inThread();
    return openLocal(source, options);
  }
  if (typeof navigator.storage?.getDirectory !== 'function') throw noOpfs();
  checkWorkerOptions(options);
  const { trace, ...remote } = options;
  const worker = owner?.takeWorker() ?? new WorkerClient(trace);
  return RemoteBackend.open(worker, {
    name: source.name,
    options: cloneable(remote),
    traced: !!trace,
  });
}

/** Reports missing OPFS support without first starting a worker. */
function noOpfs(): FerrisError {
  const why = globalThis.isSecureContext
    ? 'this may be a private window'
    : 'it requires HTTPS or localhost';
  const message = `OPFS is not available; ${why}`;
  return new FerrisError('FERRIS_UNSUPPORTED', message);
}

/** Opens the database on one storage backend. @throws FERRIS_UNSUPPORTED if it is unavailable */
type OpenOn = (kind: string) => Promise<Backend>;

/** Opens `files` or one of its fallbacks. @throws as `open` does */
async function openWithFallback(
  files: FilesSource<string>,
  mayFallBack: boolean,
  openOn: OpenOn,
): Promise<OpenedBackend> {
  const { kind, name } = files;
  if (kind === 'idb') return openIdb(name, mayFallBack, openOn);
  if (kind !== 'opfs') return { backend: await openOn(kind), notice: undefined };
  // Two concurrent openers could otherwise choose different backends.
  const release = (await canReachTabs()) ? await takeWebLock('choice', name) : undefined;
  try {
    return await openOpfs(name, mayFallBack, openOn);
  } finally {
    await release?.();
  }
}

/** Reports whether the database of `opfsFiles(name)` is in its fallback and not in OPFS. */
export async function isInFallback(name: string): Promise<boolean> {
  return (await isFallbackInUse(name)) && !(await isOpfsInUse(name));
}

/** A database that is open counts even if it is empty, because it can receive data at any time. */
async function isOpfsInUse(name: string): Promise<boolean> {
  return (await existsInOpfs(name)) || isWebLockHeld('opfs', name);
}

async function isFallbackInUse(name: string): Promise<boolean> {
  const idb = await describeIdb(name);
  if (idb === undefined || idb.role === 'own') return false;
  return idb.hasFiles || isWebLockHeld('idb', name);
}

async function openOpfs(
  name: string,
  mayFallBack: boolean,
  openOn: OpenOn,
): Promise<OpenedBackend> {
  const hasFallback = await isFallbackInUse(name).catch(async (error: unknown) => {
    // If OPFS has data, the choice does not depend on an IndexedDB that is not responding.
    if (await isOpfsInUse(name)) return false;
    throw error;
  });
  if (hasFallback && mayFallBack && !(await isOpfsInUse(name))) {
    const notice =
      'The database is stored in IndexedDB. (OPFS was not available when it was created)';
    return { backend: await openFallback(name, openOn), notice };
  }
  try {
    const backend = await openOn('opfs');
    return { backend, notice: hasFallback ? reportUnusedFallback(name) : undefined };
  } catch (error) {
    // An empty fallback would make the existing data appear lost.
    if (!isUnavailable(error) || !mayFallBack || (await isOpfsInUse(name))) throw error;
    return orInMemory(() => openFallback(name, openOn), [reasonOf(error)], openOn);
  }
}

async function openFallback(name: string, openOn: OpenOn): Promise<Backend> {
  const backend = await openOn('idb');
  return closeOnFailure(backend, setIdbRole(name, 'fallback'));
}

/** Returns `backend` after the last step of opening it. */
async function closeOnFailure(backend: Backend, step: Promise<void>): Promise<Backend> {
  try {
    await step;
    return backend;
  } catch (error) {
    await backend.close().catch(() => {}); // report the original error
    throw error;
  }
}

function openIdb(name: string, mayFallBack: boolean, openOn: OpenOn): Promise<OpenedBackend> {
  const claim = async (): Promise<void> => {
    // If there is data in both places, the application may be here to merge them.
    const idb = await describeIdb(name);
    if (idb?.role === 'unknown' && !(idb.hasFiles && (await existsInOpfs(name))))
      await setIdbRole(name, 'own');
  };
  const openOwn = async (): Promise<Backend> => closeOnFailure(await openOn('idb'), claim());
  if (mayFallBack) return orInMemory(openOwn, [], openOn);
  return openOwn().then((backend) => ({ backend, notice: undefined }));
}

/** @param reasons why the earlier backends were not used */
async function orInMemory(
  open: () => Promise<Backend>,
  reasons: readonly string[],
  openOn: OpenOn,
): Promise<OpenedBackend> {
  try {
    return fellBack(await open(), reasons);
  } catch (error) {
    if (!isUnavailable(error)) throw error;
    return fellBack(await openOn('memory'), [...reasons, reasonOf(error)]);
  }
}

function fellBack(backend: Backend, reasons: readonly string[]): OpenedBackend {
  if (reasons.length === 0) return { backend, notice: undefined };
  const isInMemory = backend.facts.kind === 'memory';
  const location = isInMemory ? 'memory and is lost when it is closed' : 'IndexedDB';
  const notice = `The database is stored in ${location}. (${reasons.join('; ')})`;
  if (!isInMemory) warnOnce(`${notice} To fail instead, pass { fallback: false } to open.`);
  return { backend, notice };
}

function reportUnusedFallback(name: string): string {
  const source = `idbFiles(${JSON.stringify(name)})`;
  const notice = `The database is stored in OPFS, but IndexedDB has other data under the same name. To recover that data, open ${source}, copy its entries, and then call ${source}.destroy().`;
  warnOnce(notice);
  return notice;
}

function reasonOf({ code, message }: FerrisError): string {
  return message.slice(code.length + 2);
}
