// A two-level cursor over a table: a block number, and a position within that block. It holds one
// block in memory, and loads the next when it moves past the end.

import type { KeyCursor } from '../cursor.ts';
import type { PointKind } from '../entry.ts';
import type { Block } from './block.ts';
import { BlockCursor } from './block-cursor.ts';
import type { TableIndex } from './table-index.ts';

/** The part of a table that a cursor uses. */
export interface Blocks {
  readonly index: TableIndex;
  /** @param keep whether the block cache should count this access and keep the block */
  block(index: number, keep: boolean): Block;
}

export interface CursorOptions {
  /** Pass false for one-time reads, such as compactions, to leave the block cache unchanged. */
  readonly cache?: boolean | undefined;
}

/** A position in a table. A failed read leaves it invalid. */
export class TableCursor implements KeyCursor {
  readonly #table: Blocks;
  readonly #inner = new BlockCursor();
  #index = -1;
  readonly #keep: boolean;

  constructor(table: Blocks, { cache = true }: CursorOptions = {}) {
    this.#table = table;
    this.#keep = cache;
  }

  get valid(): boolean {
    return this.#inner.valid;
  }

  get key(): Uint8Array {
    return this.#inner.key;
  }

  get sequence(): number {
    return this.#inner.sequence;
  }

  get kind(): PointKind {
    return this.#inner.kind;
  }

  /** A view of an immutable block, which the caller can keep. */
  get value(): Uint8Array {
    return this.#inner.value;
  }

  /** The number of the current data block. */
  get blockIndex(): number {
    return this.#index;
  }

  seekToFirst(): void {
    if (this.#enter(0)) this.#inner.next();
  }

  seekToLast(): void {
    if (this.#enter(this.#table.index.count - 1)) this.#inner.seekToLast();
  }

  seek(key: Uint8Array, sequence: number): void {
    if (!this.#enter(this.#table.index.find(key, sequence))) return;
    this.#inner.seek(key, sequence);
    this.#settleForward();
  }

  seekBefore(key: Uint8Array, sequence: number): void {
    if (!this.#enter(this.#table.index.find(key, sequence))) return;
    this.#inner.seekBefore(key, sequence);
    this.#settleBackward();
  }

  next(): void {
    if (!this.#inner.next()) this.#settleForward();
  }

  /** The versions of a key can continue in the next block. */
  nextKey(): void {
    while (!this.#inner.nextKey() && this.#enter(this.#index + 1));
  }

  prev(): void {
    this.#inner.prev();
    this.#settleBackward();
  }

  /** If the cursor is past the end of a block, moves to the start of the next. */
  #settleForward(): void {
    const inner = this.#inner;
    if (!inner.valid && this.#enter(this.#index + 1)) inner.next();
  }

  /** If the cursor is before the start of a block, moves to the end of the previous one. */
  #settleBackward(): void {
    const inner = this.#inner;
    if (!inner.valid && this.#enter(this.#index - 1)) inner.seekToLast();
  }

  /** Moves before the first entry of a block. Returns false if the block does not exist. */
  #enter(index: number): boolean {
    this.#inner.leave();
    if (index < 0 || index >= this.#table.index.count) return false;
    if (this.#index !== index) {
      this.#inner.enter(this.#table.block(index, this.#keep));
      this.#index = index;
    }
    return true;
  }
}
