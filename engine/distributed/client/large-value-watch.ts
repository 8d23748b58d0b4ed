// Watches a key whose value is too large to send with every renewal of a watch (watch.ts).
//
//     watch the key as a range ──> read it ──> unchanged: wait for the range watch ─┐
//       ^───────────────────────────────────────────────────────────────────────────┘
//
// The client compares the values itself, so the value crosses the network once per write.

import { equalBytes } from '../../base/bytes.ts';
import { readBatch } from '../../lsm/batch.ts';
import { type KeySpan, successor } from '../../lsm/key-span.ts';
import type { ReadPoint } from '../messages.ts';
import type { Done } from './context.ts';
import type { PageRange, PageResult } from './range-read.ts';
import { RangeWatch } from './range-watch.ts';
import type { WatchContext } from './watch.ts';

/** Renewing a watch with a value of this size would take a quarter of a 1 Mbit/s link. */
export const LARGE_VALUE_BYTES = 64 << 10;

interface LargeValueContext extends WatchContext {
  read(range: PageRange, readPoint: ReadPoint, done: Done<PageResult>): void;
}

export class LargeValueWatch {
  readonly #client: LargeValueContext;
  readonly #span: KeySpan;
  readonly #seen: Uint8Array;
  readonly #done: () => void;
  #watch: RangeWatch | undefined;
  #isOver = false;

  constructor(client: LargeValueContext, key: Uint8Array, seen: Uint8Array, done: () => void) {
    this.#client = client;
    this.#span = { start: key, end: successor(key) };
    this.#seen = seen;
    this.#done = done;
  }

  start(readPoint: ReadPoint): void {
    let awaited = 2;
    const proceed = (): void => {
      if (--awaited === 0) this.#restart();
    };
    // The watch comes first, because the read may outlast the version window.
    this.#watch = new RangeWatch(this.#client, this.#span, readPoint, proceed);
    this.#watch.start();
    this.#client.read({ ...this.#span, reverse: false, limit: 1 }, readPoint, (result) => {
      if (this.#isOver) return;
      if (result.outcome !== 'ok') this.#restart();
      else if (this.#isUnchanged(result.entries)) proceed();
      else {
        this.cancel();
        this.#done();
      }
    });
  }

  cancel(): void {
    this.#isOver = true;
    this.#watch?.cancel();
  }

  #restart(): void {
    this.#watch?.cancel();
    if (this.#isOver) return;
    this.#client.begin((readPoint) => {
      if (readPoint === undefined || this.#isOver) this.#restart();
      else this.start(readPoint);
    });
  }

  #isUnchanged(entries: Uint8Array): boolean {
    let isUnchanged = false;
    readBatch(entries, (_kind, _key, value) => {
      isUnchanged = equalBytes(value, this.#seen);
    });
    return isUnchanged;
  }
}
