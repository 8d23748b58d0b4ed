// The options of `open`, and the result of opening a backend with them.

import type { FilesKind, FilesSource } from '../env/files.ts';
import type { StoreOptions } from '../lsm/options.ts';
import type { Backend } from './backend.ts';
import { TUNING_OPTIONS } from './database.ts';
import type { Encoding, KeyEncoding, ValueEncoding } from './encoding.ts';
import type { DatabaseEncodings } from './encoding-pair.ts';
import type { KnownOptions } from './known-options.ts';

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
};

/** An opened backend, with the reason for the fallback if there was one. */
export interface OpenedBackend {
  readonly backend: Backend;
  readonly notice: string | undefined;
}

/** @param kind the only storage backend to try, among `options.files` and its fallbacks */
export type OpenBackend = (options: BackendOptions, kind?: FilesKind) => Promise<OpenedBackend>;
