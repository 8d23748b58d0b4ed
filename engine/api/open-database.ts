// The implementation of `open` and `openLazy`, which open a database on a storage backend.
//
// OPFS provides synchronous handles only in workers, so a page runs such a store in a worker.
// fallback.ts decides what happens if a storage backend is unavailable.

import { FerrisError } from '../base/errors.ts';
import type { FilesKind, FilesSource } from '../env/files.ts';
import type { StoreOptions } from '../lsm/options.ts';
import type { Backend } from './backend.ts';
import { cloneable, Database } from './database.ts';
import type { Encoding, KeyEncoding, ValueEncoding } from './encoding.ts';
import { chooseEncodings } from './encoding-pair.ts';
import { openWithFallback } from './fallback.ts';
import type * as InThread from './in-thread.ts';
import { optionsOf } from './known-options.ts';
import {
  type BackendOptions,
  OPEN_OPTIONS,
  type OpenBackend,
  type OpenedBackend,
  type OpenOptions,
  type OwnerOptions,
} from './open-options.ts';
import type * as Shared from './shared/open-shared.ts';
import { warnOnce } from './warnings.ts';
import { RemoteBackend } from './worker/remote-backend.ts';
import { WorkerClient } from './worker/worker-client.ts';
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
  const openBackend: OpenBackend = (options, owner) => openFirstAvailable(modules, options, owner);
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
  owner?: OwnerOptions,
): Promise<OpenedBackend> {
  const { files, fallback = true, ...store } = options;
  checkSource(files);
  const openKind = async (kind: FilesKind): Promise<Backend> => {
    if (kind === files.kind) return openOn(modules, files, store, owner);
    const { idbFiles, memoryFiles } = await modules.inThread();
    return openOn(modules, (kind === 'idb' ? idbFiles : memoryFiles)(files.name), store, owner);
  };
  if (owner?.kind === undefined) return openWithFallback(files, fallback, openKind);
  return { backend: await openKind(owner.kind), notice: undefined };
}

async function openOn(
  modules: OpenModules,
  source: FilesSource,
  store: Omit<StoreOptions, 'files'>,
  owner: OwnerOptions | undefined,
): Promise<Backend> {
  const options = { ...store, keepsReceipts: owner !== undefined && source.kind !== 'memory' };
  if (!runsInWorker(source.kind)) {
    const { openLocal } = await modules.inThread();
    return openLocal(source, options);
  }
  if (typeof navigator.storage?.getDirectory !== 'function') throw noOpfs();
  const { clock: _clock, trace, merge, compactionFilter, ...remote } = options;
  if (merge !== undefined) throw functionOptionError('merge');
  if (compactionFilter !== undefined) throw functionOptionError('compactionFilter');
  const worker = owner?.takeWorker() ?? new WorkerClient(trace);
  return RemoteBackend.open(worker, {
    name: source.name,
    options: cloneable(remote),
    traced: !!trace,
  });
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
