// Hashes a projected state, so that tests and pages can compare states.
//
// Each object's hash is computed from the hashes of its members. Consecutive states share their
// unchanged objects, so with a cache, hashing a run costs time proportional to its changes.

import { crc32, utf8 } from '../engine.ts';

/** A cache of object hashes. It does not detect later mutation of a cached object. */
export type HashMemory = WeakMap<object, string>;

/** Returns eight hex digits for a state made of plain data, maps, sets and byte arrays. */
export function stateHash(state: unknown, memory: HashMemory = new WeakMap()): string {
  if (typeof state !== 'object' || state === null) return digits(String(JSON.stringify(state)));
  const known = memory.get(state);
  if (known !== undefined) return known;
  const hash = digits(textOf(state, memory));
  memory.set(state, hash);
  return hash;
}

function textOf(value: object, memory: HashMemory): string {
  const part = (inner: unknown) =>
    typeof inner === 'object' && inner !== null
      ? `#${stateHash(inner, memory)}`
      : JSON.stringify(inner);
  const list = (items: Iterable<unknown>) => Array.from(items, (item) => part(item) ?? '').join();
  if (value instanceof Uint8Array) return `0x${value.toHex()}`;
  if (value instanceof Map) return `map ${list([...value].flat())}`;
  if (value instanceof Set) return `set ${list(value)}`;
  if (Array.isArray(value)) return `[${list(value)}]`;
  const fields = Object.entries(value).filter(([, inner]) => inner !== undefined);
  return `{${fields.map(([name, inner]) => `${name}:${part(inner)}`).join()}}`;
}

function digits(text: string): string {
  return crc32(utf8(text)).toString(16).padStart(8, '0');
}
