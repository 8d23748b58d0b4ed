// `open`, with all of the code that it may need. It has no dynamic imports, because service workers
// and some bundlers' worker builds reject them (docs/decisions/0041).

import type { Database } from './database.ts';
import type { Encoding, KeyEncoding, ValueEncoding } from './encoding.ts';
import * as inThread from './in-thread.ts';
import { type OpenModules, openBackendWith, openDatabase } from './open-database.ts';
import type { BackendOptions, OpenedBackend, OpenOptions } from './open-options.ts';
import * as shared from './shared/open-shared.ts';

export type { OpenOptions };

const MODULES: OpenModules = { inThread: async () => inThread, shared: async () => shared };

/**
 * Opens a database, creating it if it does not exist.
 * @throws FERRIS_LOCKED if another tab, worker or process has it open; FERRIS_CORRUPTION if
 *   recovery finds damage; FERRIS_UNSUPPORTED if the storage backend is unavailable and there is
 *   no fallback; FERRIS_INVALID_ARGUMENT if an option is out of range
 * @example
 * const db = await open({ files: nodeFiles('data'), encoding: 'utf8' });
 * await db.put('order 1', 'two coffees'); // resolves when the write is durable
 */
export function open<
  D extends Encoding = 'bytes',
  K extends KeyEncoding = D,
  V extends ValueEncoding = D,
>(options: OpenOptions<D, K, V, string>): Promise<Database<NoInfer<K>, NoInfer<V>>>;
export function open(
  options: OpenOptions<Encoding, KeyEncoding, ValueEncoding, string>,
  surplus?: unknown,
): Promise<unknown> {
  return openDatabase(MODULES, options, surplus);
}

/** Opens the backend that `open` wraps in a `Database`. @throws as `open` does */
export function openBackend(options: BackendOptions): Promise<OpenedBackend> {
  return openBackendWith(MODULES, options);
}
