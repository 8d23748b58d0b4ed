// A merge of cursors: many sorted runs seen as one.
//
//     memtable   a9        d7
//     table 5         c4   d2
//     table 3    a1   c1        f1
//                a9 a1 c4 c1 d7 d2 f1      key ascending, newest version first
//
// The runs are few (memtables, tables of level 0, deeper levels), so they stand in a line, in the order
// of their entries. After a step the first one falls back to its place. As long as it stays the first,
// which is most of the time when one level holds nearly everything, a step costs one comparison.
// Sequence numbers are unique, so only a repair meets equal entries: the earlier run's comes first.
// Turning round in the middle repositions every other run, which costs a seek each.

import { compareBytes } from '../base/bytes.ts';
import type { Cursor } from './cursor.ts';
import type { PointKind } from './entry.ts';

/** One cursor over all entries of `runs`. */
export class MergeCursor implements Cursor {
  readonly #runs: readonly Cursor[];
  /** The runs that have an entry, in this direction; the current one is the last of the array. */
  #line: Cursor[] = [];
  #current: Cursor | undefined;
  #forward = true;

  constructor(runs: readonly Cursor[]) {
    this.#runs = runs;
  }

  get valid(): boolean {
    return this.#current !== undefined;
  }

  seekToFirst(): void {
    for (const run of this.#runs) run.seekToFirst();
    this.settle(true);
  }

  seekToLast(): void {
    for (const run of this.#runs) run.seekToLast();
    this.settle(false);
  }

  seek(key: Uint8Array, sequence: number): void {
    for (const run of this.#runs) run.seek(key, sequence);
    this.settle(true);
  }

  seekBefore(key: Uint8Array, sequence: number): void {
    for (const run of this.#runs) run.seekBefore(key, sequence);
    this.settle(false);
  }

  next(): void {
    const current = this.#here();
    const turned = !this.#forward;
    if (turned) this.#turn((run) => run.seek(current.key, current.sequence));
    current.next();
    if (turned) this.settle(true);
    else this.#place(current);
  }

  prev(): void {
    const current = this.#here();
    const turned = this.#forward;
    if (turned) this.#turn((run) => run.seekBefore(current.key, current.sequence));
    current.prev();
    if (turned) this.settle(false);
    else this.#place(current);
  }

  get key(): Uint8Array {
    return this.#here().key;
  }

  get sequence(): number {
    return this.#here().sequence;
  }

  get kind(): PointKind {
    return this.#here().kind;
  }

  get value(): Uint8Array {
    return this.#here().value;
  }

  #here(): Cursor {
    return this.#current as Cursor;
  }

  #turn(reposition: (run: Cursor) => void): void {
    for (const run of this.#runs) if (run !== this.#current) reposition(run);
  }

  /** Puts the runs in line for this direction. Call it when runs were moved. */
  settle(forward: boolean): void {
    this.#forward = forward;
    this.#line = [];
    for (const run of this.#runs) {
      this.#line.push(run);
      this.#place(run);
    }
  }

  /** `run`, at the head of the line, falls back to its place, or leaves if it has ended. */
  #place(run: Cursor): void {
    const line = this.#line;
    if (run.valid) {
      const { key } = run;
      for (let at = line.length - 1; at > 0; at--) {
        const other = line[at - 1] as Cursor;
        const order = compareBytes(key, other.key) || this.#compareVersions(run, other);
        if (this.#forward ? order < 0 : order > 0) break;
        line[at] = other;
        line[at - 1] = run;
      }
    } else line.pop();
    this.#current = line.at(-1);
  }

  #compareVersions(a: Cursor, b: Cursor): number {
    return b.sequence - a.sequence || this.#runs.indexOf(a) - this.#runs.indexOf(b);
  }
}
