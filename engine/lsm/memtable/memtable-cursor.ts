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
  #slot = NONE;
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
    this.#moveTo(this.#list.first());
  }

  seekToLast(): void {
    this.#moveTo(this.#list.last());
  }

  seek(key: Uint8Array, sequence: number): void {
    this.#moveTo(this.#list.seek(key, sequence));
  }

  seekBefore(key: Uint8Array, sequence: number): void {
    this.#moveTo(this.#list.seekBefore(key, sequence));
  }

  next(): void {
    this.#find();
    this.#moveTo(this.#list.after(this.#slot));
  }

  prev(): void {
    this.#find();
    this.#moveTo(this.#list.before(this.#slot));
  }

  passOlder(sequence: number, goal: Uint8Array, reverse: boolean): void {
    this.#find();
    const list = this.#list;
    const end = reverse ? list.seekBefore(goal, SEQUENCE_MAX) : list.seek(goal, SEQUENCE_MAX);
    let slot = this.#slot;
    while (slot !== end && this.#entries.sequence(list.entryAt(slot)) < sequence)
      slot = reverse ? list.before(slot) : list.after(slot);
    this.#moveTo(slot);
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

  #moveTo(slot: number): void {
    this.#key = undefined;
    this.#slot = slot;
    this.#entry = slot === NONE ? NONE : this.#list.entryAt(slot);
    this.#count = this.#list.count;
  }

  /** Finds the entry's slot again if an insert may have moved it. */
  #find(): void {
    if (this.#count !== this.#list.count) this.#moveTo(this.#list.seek(this.key, this.sequence));
  }
}
