// The `Database` that `ferrisdb.open` returns in the console. It has every method of a database, and
// differs from one in the ways in which `ferrisdb` does:
//
// 1. `crash` recovers and reports, and any call reopens a closed database.
// 2. A call waits for an earlier `crash` or `close`, so that pasted lines run in order. Other calls
//    overlap, as the book's examples of conflicts require.
// 3. A write resolves with its guarantee, and a scan that the reader does not use prints its entries.
// 4. It has the calls that only the console adds, such as `sql` and `dump`.

import { Database, type WriteOptions } from '../api/database.ts';
import { FerrisError } from '../base/errors.ts';
import { isThenable } from '../base/options.ts';
import type { DatabaseOwner } from './console.ts';
import { printScan, type ScanArgument } from './print-entries.ts';

type TextDatabase = Database<'utf8'>;
type Method = (...given: unknown[]) => unknown;

/** The queue of `ferrisdb` (call-queue.ts). */
export interface Calls {
  call(name: string, given: readonly unknown[]): Promise<unknown>;
  noteCall(database: TextDatabase, name: string | symbol): void;
  /** Defined while a call that closes the database is queued or running. Never rejects. */
  readonly closing: Promise<unknown> | undefined;
}

const WRITES = /^(put|delete|deleteRange|merge|batch|add|and|or|xor|min|max)$/;
const ADDED: readonly (string | symbol)[] = ['sql', 'files', 'dump', 'help'];

export function handleOf(first: TextDatabase, owner: DatabaseOwner, calls: Calls): TextDatabase {
  const current = (): TextDatabase => (!owner.isReplaced() && owner.latest()) || first;

  const run = (database: TextDatabase, name: string | symbol, given: unknown[]): unknown => {
    const result = (Reflect.get(database, name) as Method).apply(database, given);
    calls.noteCall(database, name);
    if (name === 'scan')
      return unlessUsed(result as object, () =>
        printScan(database, given[0] as ScanArgument, owner.isText),
      );
    if (typeof name === 'symbol' || !WRITES.test(name)) return result;
    return (result as Promise<void>).then(() => owner.acknowledgment(given.at(-1) as WriteOptions));
  };

  const call = (name: string | symbol, given: unknown[]): unknown => {
    if (ADDED.includes(name)) {
      if (name === 'help' || !owner.isReplaced()) return calls.call(String(name), given);
      const message = `a later open has closed this database; type ferrisdb.${String(name)} instead`;
      throw new FerrisError('FERRIS_CLOSED', message);
    }
    if (owner.isReplaced() && name !== 'close')
      console.warn(
        'The console has one database, so a later open closed this one. For several, use the open of engine = await ferrisdb.load().',
      );
    if (owner.isReplaced()) return run(first, name, given);
    if (name === 'crash' || name === 'close') return calls.call(name, given);
    if (name === 'checkpoint' && isThenable(given[0]))
      return given[0].then((files) => call(name, [files]));
    if (!calls.closing && !Database.isClosed(current())) return run(current(), name, given);
    return Promise.resolve(calls.closing)
      .then(() => (owner.isReplaced() ? first : owner.reopen()))
      .then((database) => run(database, name, given));
  };

  return new Proxy(first, {
    ownKeys: () => [...Reflect.ownKeys(first), ...ADDED],
    get(_, name) {
      const member: unknown = ADDED.includes(name) ? call : Reflect.get(current(), name);
      if (typeof member !== 'function' || name === 'constructor') return member;
      return (...given: unknown[]) => call(name, given);
    },
  });
}

/** Calls `otherwise` if no method of the object has been called when the reader's statement ends. */
function unlessUsed(object: object, otherwise: () => Promise<unknown>): object {
  const timer = setTimeout(() => otherwise().catch(console.error));
  return new Proxy(object, {
    get(_, name) {
      const member: unknown = Reflect.get(object, name);
      if (typeof member !== 'function' || name === 'constructor') return member;
      return (...given: unknown[]) => {
        clearTimeout(timer);
        return member.apply(object, given);
      };
    },
  });
}
