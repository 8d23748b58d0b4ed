// The form of the table of calls that accept bytes, and the ways in which a row is run.

import { expect } from 'vitest';
import { type Database, isFerrisError, utf8 } from '../../../../engine/index.ts';

export type Db = Database<'utf8'>;

/** Returns bytes that are overwritten as soon as the row returns. */
export interface Lend {
  (content: string | Uint8Array): Uint8Array;
  /** Yields equally long contents in one buffer. */
  each(...contents: string[]): Generator<Uint8Array>;
}

/**
 * Makes a call. If it returns a function, that function runs after the bytes are overwritten. An
 * iterator or a stream is also read only then.
 */
export type Row<T> = (target: T, b: Lend, db: Db) => unknown;

/** A public object or module. */
export interface Subject<T = never> {
  /** Creates the object, passes it to `use`, and returns whatever shows the effect of the call. */
  readonly provide: (db: Db, use: (target: T) => Promise<unknown>) => Promise<unknown>;
  /** The first word of each name is the method's. */
  readonly rows: Readonly<Record<string, Row<T>>>;
  /** The other methods, which take no bytes or return another subject. */
  readonly others?: string;
}

/**
 * The memory of a caller. 'kept' is never overwritten, and 'garbage' is overwritten too early.
 * A 'Buffer' lies inside a larger allocation, and an 'array' has one that could be transferred.
 */
export type Memory = 'kept' | 'Buffer' | 'array' | 'garbage';

const GARBAGE = 0x7e;

/** Runs a row and returns its result or error. Fails if the call modifies the caller's bytes. */
export async function runRow<T>(row: Row<T>, target: T, db: Db, memory: Memory): Promise<unknown> {
  const lent = new Map<Uint8Array, string>();
  const lend = (content: string | Uint8Array, reused?: Uint8Array): Uint8Array => {
    const source = typeof content === 'string' ? utf8(content) : content;
    const bytes = reused ?? allocate(source.length, memory);
    if (memory === 'garbage') bytes.fill(GARBAGE);
    else bytes.set(source);
    lent.set(bytes, bytes.toHex());
    return bytes;
  };
  function* each(...contents: string[]): Generator<Uint8Array> {
    let bytes: Uint8Array | undefined;
    for (const content of contents) {
      bytes = lend(content, memory === 'kept' ? undefined : bytes);
      yield bytes;
    }
  }
  const result = row(target, Object.assign(lend, { each }), db);
  for (const [bytes, content] of lent) {
    expect(bytes.toHex(), 'the bytes of the caller').toBe(content);
    if (memory !== 'kept') bytes.fill(GARBAGE);
  }
  return settle(result);
}

function allocate(length: number, memory: Memory): Uint8Array {
  return memory === 'Buffer' ? Buffer.alloc(length + 2).subarray(1, -1) : new Uint8Array(length);
}

/** Reduces promises, functions, iterators and bytes to data that can be compared. */
export async function settle(given: unknown): Promise<unknown> {
  const value: unknown = await given;
  if (typeof value === 'function') return settle(value());
  if (value instanceof Uint8Array) return value.toHex();
  if (typeof value !== 'object' || value === null) return value;
  if (Symbol.iterator in value || Symbol.asyncIterator in value) {
    const items: unknown[] = [];
    for await (const item of value as Iterable<unknown>) items.push(await settle(item));
    return items;
  }
  return settle(Object.entries(value));
}

/** Returns the message with which a call is expected to fail. */
export function failureOf(call: Promise<unknown>): Promise<unknown> {
  return call.catch((error) => (isFerrisError(error) ? error.message : Promise.reject(error)));
}

/** Resolves with the first result of a subscription, and ends it. */
export function firstResult(
  subscribe: (listener: (result: unknown) => void) => () => void,
): Promise<unknown> {
  return new Promise((resolve) => {
    const unsubscribe = subscribe((result) => {
      unsubscribe();
      resolve(result);
    });
  });
}

export function* map<T, U>(items: Iterable<T>, convert: (item: T) => U): Generator<U> {
  for (const item of items) yield convert(item);
}

/** The keys that exist before each row. Each is its own value. */
export const KEYS = ['a', 'ab', 'b', 'c', 'd'];

type Bounds = Partial<Record<'gte' | 'gt' | 'lte' | 'lt' | 'prefix', Uint8Array>>;

/** Returns a row for each kind of bound. */
export function rangeRows<T>(
  method: string,
  call: (target: T, range: Bounds, db: Db) => unknown,
  hasPrefix = true,
): Record<string, Row<T>> {
  const rows: Record<string, Row<T>> = {
    [`${method} gte lt`]: (target, b, db) => call(target, { gte: b('ab'), lt: b('c') }, db),
    [`${method} gt lte`]: (target, b, db) => call(target, { gt: b('a'), lte: b('c') }, db),
  };
  if (hasPrefix) rows[`${method} prefix`] = (target, b, db) => call(target, { prefix: b('a') }, db);
  return rows;
}
