// The operations that the reader performs as Ann and Bob, and the keys that each one covers.

import {
  boundsOf,
  compareBytes,
  isBefore,
  type KeySpan,
  successor,
  utf8,
} from '../../kit/engine.ts';
import { short, shortKey } from '../../systems/store/lsm/words.ts';

export const CLIENTS = ['Ann', 'Bob'] as const;
export type Client = (typeof CLIENTS)[number];

export const TEXT_LENGTH_MAX = 64;

type By<T> = Readonly<T & { client: Client }>;

/** The `key` of a scan is a prefix, or a range such as `a..m`, which excludes its end. */
export type Read = By<{ do: 'get'; key: string }> | By<{ do: 'scan'; key: string }>;
export type Write =
  | By<{ do: 'put'; key: string; value: string }>
  | By<{ do: 'add'; key: string; value: string }>
  | By<{ do: 'delete'; key: string }>;
export type Commit = By<{ do: 'commit'; crashesLeader?: boolean }>;
export type Operation = Read | Write | Commit | By<{ do: 'rollback' }>;

/** Returns the constructors of a client's operations. */
export function operationsOf(client: Client) {
  return {
    get: (key: string): Read => ({ do: 'get', client, key }),
    scan: (key: string): Read => ({ do: 'scan', client, key }),
    put: (key: string, value: string): Write => ({ do: 'put', client, key, value }),
    add: (key: string, value: string): Write => ({ do: 'add', client, key, value }),
    delete: (key: string): Write => ({ do: 'delete', client, key }),
    commit: { do: 'commit', client },
    commitWithCrash: { do: 'commit', client, crashesLeader: true },
    rollback: { do: 'rollback', client },
  } as const;
}

export function isRead(operation: Operation): operation is Read {
  return operation.do === 'get' || operation.do === 'scan';
}

export function spanOf({ do: verb, key }: Read | Write): KeySpan {
  if (verb !== 'scan') return { start: utf8(key), end: successor(utf8(key)) };
  const [, start, end] = /^(.*?)\.\.(.*)$/s.exec(key) ?? [];
  if (start === undefined) return boundsOf({ prefix: utf8(key) });
  return { start: utf8(start), end: end ? utf8(end) : undefined };
}

export function contains({ start, end }: KeySpan, key: string): boolean {
  return compareBytes(start, utf8(key)) <= 0 && isBefore(utf8(key), end);
}

export function compareKeys(a: string, b: string): number {
  return compareBytes(utf8(a), utf8(b));
}

/** Names an operation's key or range, so that it differs from the other `keys`. */
export function targetText({ do: verb, key }: Read | Write, keys: readonly string[] = []): string {
  if (verb !== 'scan' || key.includes('..')) return shortKey(key, keys);
  return key === '' ? 'all keys' : `${shortKey(key, keys)}…`;
}

export function operationText(operation: Operation, keys?: readonly string[]): string {
  switch (operation.do) {
    case 'put':
      return `put ${targetText(operation, keys)} = ${short(operation.value)}`;
    case 'add':
      return `add ${operation.value} to ${targetText(operation, keys)}`;
    case 'commit':
      return operation.crashesLeader ? 'commit, and crash the leader' : 'commit';
    case 'rollback':
      return 'roll back';
    default:
      return `${operation.do} ${targetText(operation, keys)}`;
  }
}
