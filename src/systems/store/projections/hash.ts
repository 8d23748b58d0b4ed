// Projects hash table events into the contents of each bucket and the progress of the current
// operation.
//
//     hash.pick ──> hash.probe, hash.probe ... ──> hash.put | hash.get | hash.delete
//        └─ grow? hash.grow ──> hash.move for each entry ──> hash.pick again

import { type EngineEvent, type EventOf, text } from '../../../kit/engine.ts';

export type HashEvent = Extract<EngineEvent, { readonly type: `hash.${string}` }>;

export interface HashEntryState {
  readonly key: string;
  readonly value: string;
}

/** The key of the current operation. */
export interface HashLookup {
  readonly key: string;
  readonly hash: number;
  readonly bucket: number;
}

export interface HashState {
  /** The chain of each bucket. */
  readonly buckets: readonly (readonly HashEntryState[])[];
  readonly lookup: HashLookup | undefined;
  /** The bucket of the current event, and the position in its chain if there is one. */
  readonly at: { readonly bucket: number; readonly position?: number } | undefined;
}

export function emptyHash(buckets: number): HashState {
  return {
    buckets: Array.from({ length: buckets }, () => []),
    lookup: undefined,
    at: undefined,
  };
}

export function isHashEvent(event: { readonly type: string }): event is HashEvent {
  return event.type.startsWith('hash.');
}

/** Returns the number of entries. */
export function hashCount({ buckets }: HashState): number {
  return buckets.reduce((sum, chain) => sum + chain.length, 0);
}

/** Returns the key of the entry that the current event refers to. */
export function currentKey({ buckets, at }: HashState): string | undefined {
  return at && buckets[at.bucket]?.[at.position ?? -1]?.key;
}

/** Returns the number of low hash bits that select the bucket. */
export function bitsOf(buckets: number): number {
  return 31 - Math.clz32(buckets);
}

/** Formats a number's lowest bits in binary. */
export function bitText(value: number, bits: number): string {
  return value
    .toString(2)
    .padStart(32, '0')
    .slice(32 - bits);
}

export function projectHash(state: HashState, event: HashEvent): HashState {
  switch (event.type) {
    case 'hash.pick': {
      const { key, hash, bucket } = event;
      return { ...state, lookup: { key: text(key), hash, bucket }, at: { bucket } };
    }
    case 'hash.probe':
      return { ...state, at: { bucket: event.bucket, position: event.position } };
    case 'hash.put':
      return put(state, event);
    case 'hash.get':
      return state;
    case 'hash.delete':
      return event.found ? remove(state, event.bucket, text(event.key)) : state;
    case 'hash.grow':
      return grow(state, event);
    case 'hash.move':
      return move(state, event);
    case 'hash.visit':
      return { ...state, lookup: undefined, at: { bucket: event.bucket } };
  }
}

function put(state: HashState, { bucket, key, value }: EventOf<'hash.put'>): HashState {
  const entry = { key: text(key), value: text(value) };
  const chain = state.buckets[bucket] ?? [];
  const known = chain.findIndex((other) => other.key === entry.key);
  const position = known < 0 ? chain.length : known;
  const changed = withChain(state, bucket, chain.toSpliced(position, 1, entry));
  return { ...changed, at: { bucket, position } };
}

function remove(state: HashState, bucket: number, key: string): HashState {
  const chain = state.buckets[bucket]?.filter((entry) => entry.key !== key) ?? [];
  return { ...withChain(state, bucket, chain), at: { bucket } };
}

function grow(state: HashState, { from, to }: EventOf<'hash.grow'>): HashState {
  const added = Array.from({ length: to - from }, () => []);
  return { ...state, buckets: [...state.buckets, ...added], lookup: undefined, at: undefined };
}

function move(state: HashState, { key, from, to }: EventOf<'hash.move'>): HashState {
  const name = text(key);
  const entry = state.buckets[from]?.find((other) => other.key === name);
  if (entry === undefined) return state;
  if (from === to)
    return { ...state, at: { bucket: to, position: state.buckets[to]!.indexOf(entry) } };
  const without = remove(state, from, name);
  const chain = without.buckets[to] ?? [];
  const moved = withChain(without, to, [...chain, entry]);
  return { ...moved, at: { bucket: to, position: chain.length } };
}

function withChain(state: HashState, bucket: number, chain: readonly HashEntryState[]): HashState {
  return { ...state, buckets: state.buckets.with(bucket, chain) };
}
