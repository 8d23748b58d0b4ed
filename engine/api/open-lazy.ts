// `openLazy`, the variant of `open` that lets a bundler split the package into several downloads.

import { FerrisError } from '../base/errors.ts';
import type { Database } from './database.ts';
import type { Encoding, KeyEncoding, ValueEncoding } from './encoding.ts';
import { type OpenModules, openDatabase } from './open-database.ts';
import type { OpenOptions } from './open-options.ts';

/**
 * Like `open`, but downloads the code for a store in the calling thread, and for sharing, only when
 * the options need it. A page that uses `opfsFiles` therefore loads less. It uses `import()`, so use
 * `open` in workers and service workers.
 * @throws FERRIS_IO if the code cannot be downloaded, and the errors of `open`
 * @example
 * const db = await openLazy({ files: opfsFiles('todo'), shared: true });
 */
export function openLazy<
  D extends Encoding = 'bytes',
  K extends KeyEncoding = D,
  V extends ValueEncoding = D,
>(options: OpenOptions<D, K, V, string>): Promise<Database<NoInfer<K>, NoInfer<V>>>;
export function openLazy(
  options: OpenOptions<Encoding, KeyEncoding, ValueEncoding, string>,
  surplus?: unknown,
): Promise<unknown> {
  const modules: OpenModules = {
    inThread: () => import('./in-thread.ts').catch(notLoaded),
    shared: () => import('./shared/open-shared.ts').catch(notLoaded),
  };
  return openDatabase(modules, options, surplus);
}

/** A failed download is not FERRIS_UNSUPPORTED, which would cause a fallback to an empty database. */
function notLoaded(cause: unknown): never {
  const message = `part of the ferrisdb package could not be loaded (${cause}); check the connection and reload the page`;
  throw new FerrisError('FERRIS_IO', message, {}, cause);
}
