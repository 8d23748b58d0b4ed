// The options of `open`, the thread in which they make the store run, and the result of opening it.

import { FerrisError, isFerrisError } from '../base/errors.ts';
import { ignoring, type KnownOptions } from '../base/options.ts';
import type { FilesKind, FilesSource } from '../env/files.ts';
import type { StoreOptions } from '../lsm/options.ts';
import type { Backend } from './backend.ts';
import { TUNING_OPTIONS } from './database.ts';
import type { DatabaseEncodings, Encoding, KeyEncoding, ValueEncoding } from './encoding.ts';
import type { WorkerClient } from './worker/worker-client.ts';

export interface OpenOptions<
  D extends Encoding = 'bytes',
  K extends KeyEncoding = D,
  V extends ValueEncoding = D,
  Kind extends string = FilesKind,
> extends Omit<StoreOptions, 'files' | 'heights' | 'newIdentity' | 'warn'>,
    DatabaseEncodings<D, K, V> {
  /**
   * The storage backend: `memoryFiles()`, `opfsFiles(name)`, `idbFiles(name)`,
   * `nodeFiles(directory)` or one of your own.
   */
  readonly files: FilesSource<Kind>;
  /**
   * What to do if `files` is unsupported. With true, the default, `open` falls back from OPFS to
   * IndexedDB, where the database then stays. If neither is available, as on a server, the database
   * is empty and read-only. With 'memory', it then accepts writes, which are lost when it closes.
   * With false, `open` fails instead of falling back.
   */
  readonly fallback?: boolean | 'memory' | undefined;
  /**
   * Lets any number of tabs, and repeated opens in one tab, use the database at the same time. One
   * of them runs the store and serves the others. Default false.
   */
  readonly shared?: boolean | undefined;
}

/** The options of `open` that configure the backend. */
export type BackendOptions = Omit<
  OpenOptions<'bytes', 'bytes', 'bytes', string>,
  keyof DatabaseEncodings | 'shared'
>;

export const OPEN_OPTIONS: KnownOptions<OpenOptions> = {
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
  ...ignoring('timeoutMs'), // an option of `connect`
};

/** The options whose functions determine the store's data, and so must not be skipped. */
const FUNCTION_OPTIONS = ['merge', 'compactionFilter', 'clock'] as const;
type FunctionOption = (typeof FUNCTION_OPTIONS)[number];

/** An opened backend, with the text for `Database.notice`. */
export interface OpenedBackend {
  readonly backend: Backend;
  readonly notice: string | undefined;
}

/** The options with which the owner of a database that is shared between tabs opens its store. */
export interface OwnerOptions {
  /** The storage backend of the previous owner, which is the only one to try. */
  readonly kind: FilesKind | undefined;
  /** Returns the worker in which to run a store on OPFS. */
  takeWorker(): WorkerClient;
}

export type OpenBackend = (options: BackendOptions, owner?: OwnerOptions) => Promise<OpenedBackend>;

/** Reports whether a store on this storage backend needs a worker, as OPFS does on a page. */
export function runsInWorker(kind: string): boolean {
  return kind === 'opfs' && typeof document !== 'undefined';
}

/** @throws FERRIS_INVALID_ARGUMENT for an option that cannot be sent to a worker */
export function checkWorkerOptions(options: Pick<BackendOptions, FunctionOption>): void {
  const option = FUNCTION_OPTIONS.find((name) => options[name] !== undefined);
  if (option === undefined) return;
  const message = `cannot send the \`${option}\` function to the worker that runs an OPFS store; call open in your own worker, or use idbFiles`;
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** An unsupported format version, whose error names a file, is not a reason to fall back. */
export function isUnavailable(error: unknown): error is FerrisError {
  return isFerrisError(error, 'FERRIS_UNSUPPORTED') && error.place.file === undefined;
}
