// A cursor over a memtable. It records its entry, which never moves, and the entry's slot in the
// list, which an insert can move. After an insert, the next step first searches for the slot again.

import type { Cursor } from '../cursor.ts';
import { type PointKind, SEQUENCE_MAX } from '../entry.ts';
import { type EntryReader, NONE, type SortedList } from './sorted-list.ts';

/** A memtable cursor that keeps its position across inserts. */
export class MemtableCursor implements Cursor {
  readonly #list: SortedList;
  readonly #entries: EntryReader;
  #entry = NONE;
  #place = NONE;
  /** A cached view of the key, because a merge reads it for every comparison. */
  #key: Uint8Array | undefined;
  /** The list's entry count when `#slot` was last valid. */
  #count = 0;

  constructor(list: SortedList) {
    this.#list = list;
    this.#entries = list.entries;
  }

  get valid(): boolean {
    return this.#entry !== NONE;
  }

  seekToFirst(): void {
    this.#stand(this.#list.first());
  }

  seekToLast(): void {
    this.#stand(this.#list.last());
  }

  seek(key: Uint8Array, sequence: number): void {
    this.#stand(this.#list.seek(key, sequence));
  }

  seekBefore(key: Uint8Array, sequence: number): void {
    this.#stand(this.#list.seekBefore(key, sequence));
  }

  next(): void {
    this.#find();
    this.#stand(this.#list.after(this.#place));
  }

  prev(): void {
    this.#find();
    this.#stand(this.#list.before(this.#place));
  }

  passOlder(sequence: number, goal: Uint8Array, reverse: boolean): void {
    this.#find();
    const list = this.#list;
    const end = reverse ? list.seekBefore(goal, SEQUENCE_MAX) : list.seek(goal, SEQUENCE_MAX);
    let place = this.#place;
    while (place !== end && this.#entries.sequence(list.entryAt(place)) < sequence)
      place = reverse ? list.before(place) : list.after(place);
    this.#stand(place);
  }

  get key(): Uint8Array {
    this.#key ??= this.#entries.key(this.#entry);
    return this.#key;
  }

  get sequence(): number {
    return this.#entries.sequence(this.#entry);
  }

  get kind(): PointKind {
    return this.#entries.kind(this.#entry);
  }

  get value(): Uint8Array {
    return this.#entries.value(this.#entry);
  }

  #stand(place: number): void {
    this.#key = undefined;
    this.#place = place;
    this.#entry = place === NONE ? NONE : this.#list.entryAt(place);
    this.#count = this.#list.count;
  }

  /** Finds the entry's slot again if an insert may have moved it. */
  #find(): void {
    if (this.#count !== this.#list.count) this.#stand(this.#list.seek(this.key, this.sequence));
  }
}
