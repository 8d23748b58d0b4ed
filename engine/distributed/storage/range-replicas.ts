// The ranges that a storage server has copies of, and for which versions it can answer.
//
//     range a..g    joined at 1     whole        from 120, the version it woke up with
//     range g..p    joined at 340   copied to k  not yet
//     range p..     joined at 1     whole        from 120 until 351, when it left
//
// They follow the map, because every change of it that matters here comes through the log. They
// are in the store, each in the batch that changes it, so that a crash leaves both or neither.

import { compareBytes, concatBytes, copyOf, equalBytes } from '../../base/bytes.ts';
import type { Batch } from '../../lsm/batch.ts';
import { isBefore, type KeySpan } from '../../lsm/key-span.ts';
import type { Store } from '../../lsm/store.ts';
import { ByteReader, ByteWriter } from '../../wire/byte-cursor.ts';
import type { RoleChange } from '../coordinator/range-map.ts';
import { readBytes, readEnd, writeBytes, writeEnd } from '../coordinator/snapshot.ts';
import type { Version } from '../records.ts';
import { COPY_PREFIX, userSpan } from './keys.ts';

export interface StoredCopy extends KeySpan {
  /** The version at which it joined: which of its copies this is. */
  readonly joined: Version;
  /** Keys before this one are here; undefined: all of them. */
  readonly copiedTo: Uint8Array | undefined;
  /** The oldest version that it can answer for. */
  readonly from: Version;
  /** The version at which it left; Infinity: it is on the map. */
  readonly until: Version;
  /** The map says so: it may be the only copy. */
  readonly serves: boolean;
}

const ON_THE_MAP = Number.POSITIVE_INFINITY;

export class Copies {
  /** In order of their starts; no two of them share a key. */
  #copies: readonly StoredCopy[] = [];
  /** Parts that take what is written now: on the map, and here already. */
  taking: readonly KeySpan[] = [];
  /** The next one that is still to be copied. */
  incomplete: StoredCopy | undefined;
  /** Whole, and not yet known as such to the map: the first of them. */
  unclaimed: StoredCopy | undefined;
  readonly #checksMap: boolean;

  /** @param checksMap false: copies that have left the map go on answering (`StorageOptions`) */
  constructor(checksMap = true) {
    this.#checksMap = checksMap;
  }

  get all(): readonly StoredCopy[] {
    return this.#copies;
  }

  /** Reads them from the store; all that is whole can answer from `version` on. */
  recover(store: Store, version: Version): void {
    const scan = store.scan({ prefix: COPY_PREFIX });
    const found: StoredCopy[] = [];
    while (scan.next()) found.push(decodeCopy(scan.value));
    scan.close();
    this.#set(found.map((copy) => (isWhole(copy) ? { ...copy, from: version } : copy)));
  }

  /** The copy that can answer for all of `span` as of `version`; or why there is none. */
  answering(span: KeySpan, version: Version): StoredCopy | 'too old' | 'moved' {
    let isHeld = false;
    for (const copy of this.#copies) {
      if (!isWhole(copy) || !this.#wasListed(copy, version) || !contains(copy, span)) continue;
      if (copy.from <= version) return copy;
      isHeld = true;
    }
    return isHeld ? 'too old' : 'moved';
  }

  /** All that can be answered for as of `version`, in as few parts as it has. */
  allAt(version: Version): readonly KeySpan[] {
    const parts: KeySpan[] = [];
    for (const copy of this.#copies) {
      if (!isWhole(copy) || !this.#wasListed(copy, version) || copy.from > version) continue;
      const { start, end } = copy;
      const before = parts.at(-1);
      if (before?.end === undefined || !equalBytes(before.end, start)) parts.push({ start, end });
      else parts[parts.length - 1] = { start: before.start, end };
    }
    return parts;
  }

  #wasListed({ until }: StoredCopy, version: Version): boolean {
    return version < until || !this.#checksMap;
  }

  /**
   * The map has changed: what it means goes into `batch`, with the data that must go. `forgotten`: this
   * server has said that its copy is whole, and it isn't. Its disk was put back from an older one.
   */
  change(
    { role, start, end }: RoleChange,
    version: Version,
    batch: Batch,
  ): 'forgotten' | undefined {
    const here = this.#copies.find(
      (copy) => copy.until === ON_THE_MAP && contains(copy, { start, end }),
    );
    switch (role) {
      case 'founds':
        this.#put(
          { ...newCopy({ start, end }, version), copiedTo: undefined, serves: true },
          batch,
        );
        break;
      case 'joins':
        this.#forget({ start, end }, batch);
        this.#put(newCopy({ start, end }, version), batch);
        break;
      case 'leaves':
        if (here !== undefined) this.#leave(here, version, batch);
        break;
      case 'splits':
        if (here === undefined) break;
        this.#put({ ...here, end: start }, batch);
        this.#put({ ...here, start: copyOf(start) }, batch);
        break;
      case 'merges':
        this.#merge(start, batch);
        break;
      case 'serves':
        if (here === undefined || !isWhole(here)) return 'forgotten';
        this.#put({ ...here, serves: true }, batch);
        break;
    }
    return undefined;
  }

  /** Another piece of it is here. */
  advance(copy: StoredCopy, copiedTo: Uint8Array | undefined, from: Version, batch: Batch): void {
    this.#put({ ...copy, copiedTo, from }, batch);
  }

  /** Nobody reads as of a version before `oldest`: copies that have left before go with their data. */
  dropBefore(oldest: Version, batch: Batch): void {
    for (const copy of this.#copies) {
      if (copy.until > oldest) continue;
      this.#remove(copy, batch);
      deleteUserRange(copy, batch);
    }
  }

  /** All of it goes: the log has moved on without this server. */
  clear(batch: Batch): void {
    for (const copy of this.#copies) {
      this.#remove(copy, batch);
      deleteUserRange(copy, batch);
    }
  }

  /** What was here before is of another time. */
  #forget(span: KeySpan, batch: Batch): void {
    for (const copy of this.#copies) {
      if (cut(copy, span) === undefined) continue;
      this.#remove(copy, batch);
      if (compareBytes(copy.start, span.start) < 0) this.#put({ ...copy, end: span.start }, batch);
      if (span.end !== undefined && isBefore(span.end, copy.end))
        this.#put({ ...copy, start: span.end }, batch);
    }
    deleteUserRange(span, batch);
  }

  #leave(copy: StoredCopy, version: Version, batch: Batch): void {
    if (isWhole(copy)) this.#put({ ...copy, until: version }, batch);
    else {
      this.#remove(copy, batch);
      deleteUserRange(copy, batch);
    }
  }

  #merge(start: Uint8Array, batch: Batch): void {
    const right = this.#copies.find(
      (copy) => copy.until === ON_THE_MAP && equalBytes(copy.start, start),
    );
    const left = this.#copies.find(
      (copy) => copy.until === ON_THE_MAP && copy.end !== undefined && equalBytes(copy.end, start),
    );
    if (left === undefined || right === undefined) return;
    this.#remove(right, batch);
    this.#put({ ...left, end: right.end, from: Math.max(left.from, right.from) }, batch);
  }

  #put(copy: StoredCopy, batch: Batch): void {
    const others = this.#copies.filter((other) => !isSame(other, copy));
    this.#set([...others, copy].sort((a, b) => compareBytes(a.start, b.start)));
    batch.put(keyOf(copy), encodeCopy(copy));
  }

  #remove(copy: StoredCopy, batch: Batch): void {
    this.#set(this.#copies.filter((other) => other !== copy));
    batch.delete(keyOf(copy));
  }

  /** They change seldom, and what follows from them is asked for in every step. */
  #set(copies: readonly StoredCopy[]): void {
    this.#copies = copies;
    const listed = copies.filter(({ until }) => until === ON_THE_MAP);
    this.taking = listed.map(({ start, end, copiedTo }) => ({ start, end: copiedTo ?? end }));
    this.incomplete = listed.find((copy) => !isWhole(copy));
    this.unclaimed = listed.find((copy) => isWhole(copy) && !copy.serves);
  }
}

function isWhole({ copiedTo }: StoredCopy): boolean {
  return copiedTo === undefined;
}

/** The keys that both have; undefined when there are none. */
export function cut(a: KeySpan, b: KeySpan): KeySpan | undefined {
  const start = compareBytes(a.start, b.start) < 0 ? b.start : a.start;
  const end =
    a.end === undefined || (b.end !== undefined && isBefore(b.end, a.end)) ? b.end : a.end;
  return isBefore(start, end) ? { start, end } : undefined;
}

/** True when `outer` has all of its keys. */
export function contains(outer: KeySpan, { start, end }: KeySpan): boolean {
  if (compareBytes(outer.start, start) > 0) return false;
  return outer.end === undefined || (end !== undefined && compareBytes(end, outer.end) <= 0);
}

function newCopy(span: KeySpan, joined: Version): StoredCopy {
  const { start } = span;
  return { ...span, joined, copiedTo: start, from: joined, until: ON_THE_MAP, serves: false };
}

function isSame(a: StoredCopy, b: StoredCopy): boolean {
  return a.joined === b.joined && equalBytes(a.start, b.start);
}

function deleteUserRange(span: KeySpan, batch: Batch): void {
  const { start, end } = userSpan(span);
  batch.deleteRange(start, end);
}

const scratch = new ByteWriter(256);

function keyOf({ joined, start }: StoredCopy): Uint8Array {
  scratch.clear();
  scratch.u64(joined);
  return concatBytes(COPY_PREFIX, scratch.written, start);
}

function encodeCopy(copy: StoredCopy): Uint8Array {
  const { start, end, joined, copiedTo, from, until, serves } = copy;
  scratch.clear();
  scratch.u8(serves ? 1 : 0);
  writeBytes(scratch, start);
  writeEnd(scratch, end);
  writeEnd(scratch, copiedTo);
  for (const version of [joined, from, until === ON_THE_MAP ? 0 : until]) scratch.u64(version);
  return scratch.take();
}

function decodeCopy(bytes: Uint8Array): StoredCopy {
  const reader = new ByteReader(copyOf(bytes));
  const serves = reader.u8() === 1;
  const start = readBytes(reader);
  const end = readEnd(reader);
  const copiedTo = readEnd(reader);
  const joined = reader.u64();
  const from = reader.u64();
  const until = reader.u64();
  return { start, end, joined, copiedTo, from, until: until === 0 ? ON_THE_MAP : until, serves };
}
