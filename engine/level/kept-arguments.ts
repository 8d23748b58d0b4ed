// Copies the bytes that abstract-level keeps after a call has returned, so that the caller may reuse
// its buffers. It keeps the arguments of every call that is made while a database is opening, and
// the operations of a sublevel's chained batch.

import { AbstractChainedBatch } from 'abstract-level';
import { isBytes } from '../base/bytes.ts';
import { FerrisChainedBatch } from './writes.ts';

const DEFERRED_METHODS = 'put del batch clear get getMany has hasMany iterator keys values seek';

/** The deepest bytes are in the arguments, in a batch, in an operation, in a composite key. */
const DEPTH_MAX = 4;

/** Wraps the methods of a database or an iterator that are deferred while `db` is opening. */
export function copyDeferredArguments(handle: object, db: { readonly status: string }): void {
  wrap(handle, DEFERRED_METHODS.split(' '), () => db.status === 'opening');
}

/** Wraps the methods of a new iterator or chained batch, if it keeps their arguments. */
export function copyResourceArguments(resource: object, db: { readonly status: string }): void {
  if (resource instanceof FerrisChainedBatch) return;
  if (resource instanceof AbstractChainedBatch) wrap(resource, ['put', 'del'], () => true);
  else if (db.status === 'opening') copyDeferredArguments(resource, db);
}

function wrap(handle: object, names: readonly string[], areKept: () => boolean): void {
  const prototype = Object.getPrototypeOf(handle);
  for (const name of names.filter((name) => name in prototype)) {
    const value = (...given: unknown[]): unknown =>
      prototype[name].apply(handle, areKept() ? withCopies(given, DEPTH_MAX) : given);
    Object.defineProperty(handle, name, { value, configurable: true, writable: true });
  }
}

/** Copies bytes, and the arrays and plain objects that contain some. A Buffer stays a Buffer. */
function withCopies(given: unknown, depth: number): unknown {
  if (isBytes(given)) return Uint8Array.prototype.slice.call(given);
  if (depth === 0 || !(Array.isArray(given) || given?.constructor === Object)) return given;
  let copy: object | undefined;
  for (const [name, item] of Object.entries(given)) {
    const copied = withCopies(item, depth - 1);
    if (Object.is(copied, item)) continue;
    copy ??= Array.isArray(given) ? [...given] : { ...given };
    Reflect.set(copy, name, copied);
  }
  return copy ?? given;
}
