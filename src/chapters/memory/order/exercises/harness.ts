// Test cases for the reverse scan exercise. The reader's code gets a cursor over the engine's
// memtable. Cursor steps are counted, so a solution that walks the whole range to find its end
// fails.

import { KIND_PUT, Memtable, SEQUENCE_MAX, text, utf8 } from '../../../../kit/engine.ts';
import type { Answer, Case, Harness } from '../../../../tools/runner/harness.ts';
import { listOf, shown } from '../../../../tools/runner/shown.ts';

type Pair = readonly [key: string, value: string];

/**
 * A string-based wrapper of the memtable's cursor. It counts steps and throws if it is used while
 * invalid.
 */
class TextCursor {
  readonly #cursor;
  steps = 0;

  constructor(memtable: Memtable) {
    this.#cursor = memtable.cursor();
  }

  get valid(): boolean {
    return this.#cursor.valid;
  }
  get key(): string {
    this.#demand('key');
    return text(this.#cursor.key);
  }
  get value(): string {
    this.#demand('value');
    return text(this.#cursor.value);
  }
  seek(key: unknown): void {
    this.steps++;
    this.#cursor.seek(utf8(wanted(key)), SEQUENCE_MAX);
  }
  seekBefore(key: unknown): void {
    this.steps++;
    this.#cursor.seekBefore(utf8(wanted(key)), SEQUENCE_MAX);
  }
  next(): void {
    this.#demand('next');
    this.steps++;
    this.#cursor.next();
  }
  prev(): void {
    this.#demand('prev');
    this.steps++;
    this.#cursor.prev();
  }

  #demand(what: string): void {
    if (!this.#cursor.valid)
      throw new Error(`cannot use ${what} on an invalid cursor; check cursor.valid first`);
  }
}

function wanted(key: unknown): string {
  if (typeof key === 'string') return key;
  throw new TypeError(`the key to seek must be a string, but got ${shown(key)}`);
}

/** The range and limit of one scan. */
interface Scan {
  readonly start: string;
  readonly end: string;
  readonly limit?: number;
}

function scans(title: string, keys: readonly string[], ...all: readonly Scan[]): Case {
  const run = (scanReverse: Answer) => {
    const memtable = new Memtable({ number: 1 });
    const pairs = keys.map((key, i): Pair => [key, `${i}`]);
    for (const [i, [key, value]] of pairs.entries())
      memtable.insert(i + 1, KIND_PUT, utf8(key), utf8(value));
    return all.map((scan) => fault(scan, pairs, memtable, scanReverse)).find(Boolean);
  };
  return { title, run };
}

function fault(
  { start, end, limit = 1000 }: Scan,
  pairs: readonly Pair[],
  memtable: Memtable,
  scanReverse: Answer,
): string | undefined {
  const right = pairs
    .filter(([key]) => key >= start && key < end)
    .toSorted(([a], [b]) => (a < b ? 1 : -1))
    .slice(0, limit);
  const cursor = new TextCursor(memtable);
  const result = scanReverse(cursor, start, end, limit);
  const given = listOf(result) ?? result;
  const call = `scanReverse(cursor, ${shown(start)}, ${shown(end)}, ${limit})`;
  if (shown(given) !== shown(right)) return `${call} returns ${shown(given)}, not ${shown(right)}.`;
  const stepsMax = right.length + 3;
  if (cursor.steps <= stepsMax) return undefined;
  return `${call} is correct, but took ${cursor.steps} cursor steps for ${right.length} entries. The limit is ${stepsMax}. Every seek, next and prev is a step, so visit only the entries that you return, once each.`;
}

const NAMES = ['hal', 'cy', 'ann', 'gus', 'dee', 'bob', 'flo', 'eve'];
/** 5,000 orders with sequential keys, in scrambled insertion order. */
const ORDERS = Array.from(
  { length: 5000 },
  (_, i) => `order/${String((i * 3571) % 5000).padStart(4, '0')}`,
);
/** Every pair of bounds on, between and beyond the names, with limits from zero upward. */
const BOUNDS = ['', ...NAMES, ...NAMES.map((name) => `${name}!`)];
const EVERY_SCAN = BOUNDS.flatMap((start) =>
  BOUNDS.flatMap((end) => [0, 1, 3, NAMES.length].map((limit) => ({ start, end, limit }))),
);

export const harness: Harness = {
  functionName: 'scanReverse',
  cases: [
    scans('from d up to h, in descending order', NAMES, { start: 'd', end: 'h' }),
    scans('the start is included, the end is not', NAMES, { start: 'dee', end: 'gus' }),
    scans('a range that ends after the last key', NAMES, { start: 'flo', end: 'zoe' }),
    scans('a range that starts before the first key', NAMES, { start: '', end: 'c' }),
    scans(
      'empty ranges',
      NAMES,
      { start: 'x', end: 'z' },
      { start: '', end: 'a' },
      { start: 'da', end: 'db' },
      { start: 'h', end: 'd' },
    ),
    scans('the last two', NAMES, { start: 'a', end: 'i', limit: 2 }),
    scans('the newest ten of five thousand orders, in a dozen steps', ORDERS, {
      start: 'order/',
      end: 'order0',
      limit: 10,
    }),
    scans('every combination of start, end and limit', NAMES, ...EVERY_SCAN),
    scans('an empty memtable', [], { start: '', end: 'z' }),
  ],
};
