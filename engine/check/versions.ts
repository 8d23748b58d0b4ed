// The versions of each key in a transaction history, with their writers and readers.
//
//     x    absent     ann's 1    bob's 2
//             ^          ^
//          bob read   cyd read
//
// Every key is initially absent. The order of its versions is known if the database reports commit
// versions, or if a transaction has read the whole list. Otherwise the order must be guessed. So
// must the version that a read saw if it found a deleted key absent. A history is serializable if
// any of these interpretations is, and `readings` enumerates them, most likely first.

import { FerrisError } from '../base/errors.ts';
import type { Value } from './history.ts';
import type { Step, TransactionRecord } from './transaction-history.ts';

/** One version of a key. */
export interface KeyVersion {
  readonly key: string;
  /** A list is represented by its last element. */
  readonly value: Value;
  /** Undefined for the initial, absent version. */
  readonly writer: TransactionRecord | undefined;
}

/** A read, and the version that it saw. */
export interface SeenVersion {
  readonly reader: TransactionRecord;
  readonly version: KeyVersion;
  /** True if the version was read by a range scan. */
  readonly isRange: boolean;
}

/** One interpretation of a history. */
export interface Reading {
  /** The versions of each key in order. */
  readonly orders: readonly (readonly KeyVersion[])[];
  readonly reads: readonly SeenVersion[];
}

/** A read that matches no committed version. It is an anomaly even without a cycle. */
export interface ImpossibleRead {
  readonly reader: TransactionRecord;
  readonly key: string;
  readonly value: Value;
  /** The transaction that wrote the value but aborted or overwrote it itself, if any. */
  readonly writer: TransactionRecord | undefined;
}

/** A read together with the versions that it may have seen. */
interface OpenRead {
  readonly reader: TransactionRecord;
  readonly isRange: boolean;
  readonly candidates: readonly KeyVersion[];
}

/** If a key has more versions than this, only their most likely order is tried. */
const PERMUTED_MAX = 6;

export class Versions {
  /** Committed transactions, including those of unknown outcome whose writes were read. */
  readonly counting: ReadonlySet<TransactionRecord>;
  readonly impossible: readonly ImpossibleRead[];
  /** False if `readings` omits some interpretations. */
  readonly isExhaustive: boolean;
  readonly #orders: readonly (readonly KeyVersion[])[];
  readonly #guessed: readonly boolean[];
  readonly #reads: readonly OpenRead[];

  /** @throws FERRIS_INVALID_ARGUMENT if the same value was written to a key twice */
  constructor(records: readonly TransactionRecord[]) {
    const written = new Map<string, Write[]>();
    for (const record of records) for (const write of writesOf(record)) add(written, write);
    for (const { steps } of records)
      for (const step of steps)
        if ('key' in step && !written.has(step.key)) written.set(step.key, []);
    this.counting = countingOf(records, written);
    const lists = longestLists(records);
    const keys = new Map<string, KeyVersion[]>();
    const guessed: boolean[] = [];
    for (const [key, writes] of written) {
      const committed = writes.filter(({ writer, isLast }) => isLast && this.counting.has(writer));
      const { order, isKnown } = orderOf(committed, lists.get(key));
      keys.set(key, [{ key, value: null, writer: undefined }, ...order]);
      guessed.push(!isKnown);
    }
    this.#orders = [...keys.values()];
    this.#guessed = guessed;
    const reads: OpenRead[] = [];
    const impossible: ImpossibleRead[] = [];
    for (const reader of this.counting)
      for (const { key, value, isRange } of readsOf(reader, written.keys())) {
        const versions = keys.get(key) as KeyVersion[];
        const candidates = candidatesOf(versions, value, reader);
        if (candidates.length > 0) reads.push({ reader, isRange, candidates });
        else {
          const writer = written.get(key)?.find((write) => write.value === value)?.writer;
          impossible.push({ reader, key, value, writer });
        }
      }
    this.#reads = reads;
    this.impossible = impossible;
    const isOrdered = this.#orders.every(
      (order, i) => !guessed[i] || order.length <= PERMUTED_MAX + 1,
    );
    // A delete leaves no value to read, so it can be impossible to tell whether it committed.
    const hasLeftOut = records.some(
      (record) => record.outcome === 'unknown' && !this.counting.has(record) && deletes(record),
    );
    this.isExhaustive = isOrdered && !hasLeftOut;
  }

  /** Yields the interpretations of the history, most likely first. */
  *readings(): Generator<Reading, void, void> {
    const choices = this.#orders.map((order, i) =>
      this.#guessed[i] ? permutations(order) : [order],
    );
    const sizes = [...choices.map(({ length }) => length), ...this.#reads.map(sizeOf)];
    const chosen = sizes.map(() => 0);
    for (;;) {
      const orders = choices.map((options, i) => options[chosen[i] as number] as KeyVersion[]);
      const reads = this.#reads.map(({ reader, isRange, candidates }, i) => {
        const version = candidates[chosen[choices.length + i] as number] as KeyVersion;
        return { reader, isRange, version };
      });
      yield { orders, reads };
      let place = 0;
      while (place < sizes.length && (chosen[place] as number) + 1 === sizes[place])
        chosen[place++] = 0;
      if (place === sizes.length) return;
      chosen[place] = (chosen[place] as number) + 1;
    }
  }
}

interface Write {
  readonly key: string;
  readonly value: Value;
  readonly writer: TransactionRecord;
  /** False if the same transaction overwrote it. */
  readonly isLast: boolean;
}

function deletes({ steps }: TransactionRecord): boolean {
  return steps.some((step) => step.do === 'write' && step.value === null);
}

function sizeOf({ candidates }: OpenRead): number {
  return candidates.length;
}

interface Read {
  readonly key: string;
  readonly value: Value;
  readonly isRange: boolean;
}

/** Returns a transaction's reads, except for reads of its own writes. */
function readsOf({ steps }: TransactionRecord, keys: Iterable<string>): Read[] {
  const known = [...keys];
  const own = new Set<string>();
  return steps.flatMap((step): Read[] => {
    if (isWrite(step)) {
      own.add(step.key);
      return [];
    }
    if (step.do !== 'scan') {
      const value = step.do === 'read' ? step.value : (step.values.at(-1) ?? null);
      return own.has(step.key) ? [] : [{ key: step.key, value, isRange: false }];
    }
    const found = new Map(step.found);
    return known
      .filter((key) => key >= step.from && (step.to === null || key < step.to) && !own.has(key))
      .map((key) => ({ key, value: found.get(key) ?? null, isRange: true }));
  });
}

function writesOf(writer: TransactionRecord): Write[] {
  const steps = writer.steps.filter(isWrite);
  return steps.map(({ key, value }, i) => {
    const isLast = !steps.slice(i + 1).some((later) => later.key === key);
    return { key, value, writer, isLast };
  });
}

function isWrite(step: Step): step is Extract<Step, { do: 'write' | 'append' }> {
  return step.do === 'write' || step.do === 'append';
}

function add(written: Map<string, Write[]>, write: Write): void {
  const known = written.get(write.key) ?? [];
  written.set(write.key, known);
  if (write.value !== null && known.some(({ value }) => value === write.value)) {
    const what = `${write.key} = ${write.value} is written twice`;
    const message = `${what}; use unique values so that each read identifies its write`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  known.push(write);
}

function countingOf(
  records: readonly TransactionRecord[],
  written: ReadonlyMap<string, readonly Write[]>,
): Set<TransactionRecord> {
  const counting = new Set(records.filter(({ outcome }) => outcome === 'ok'));
  const queue = [...counting];
  for (let reader = queue.pop(); reader !== undefined; reader = queue.pop())
    for (const [key, value] of valuesSeen(reader)) {
      const writer = written.get(key)?.find((write) => write.value === value)?.writer;
      if (writer?.outcome !== 'unknown' || counting.has(writer)) continue;
      counting.add(writer);
      queue.push(writer);
    }
  return counting;
}

function valuesSeen({ steps }: TransactionRecord): (readonly [key: string, value: string])[] {
  return steps.flatMap((step) => {
    if (step.do === 'scan') return step.found;
    if (step.do === 'read list') return step.values.map((value) => [step.key, value] as const);
    return step.do === 'read' && step.value !== null ? [[step.key, step.value] as const] : [];
  });
}

function longestLists(records: readonly TransactionRecord[]): Map<string, readonly string[]> {
  const longest = new Map<string, readonly string[]>();
  for (const { steps } of records)
    for (const step of steps)
      if (step.do === 'read list' && step.values.length >= (longest.get(step.key)?.length ?? 0))
        longest.set(step.key, step.values);
  return longest;
}

function orderOf(
  writes: readonly Write[],
  list: readonly string[] | undefined,
): { order: Write[]; isKnown: boolean } {
  const isListed = ({ value }: Write) => list?.includes(value as string) ?? false;
  const place = (write: Write): number =>
    isListed(write)
      ? (list as readonly string[]).indexOf(write.value as string) - Number.MAX_SAFE_INTEGER
      : (write.writer.version ?? write.writer.endedOrder ?? Number.MAX_SAFE_INTEGER);
  const order = [...writes].sort((a, b) => place(a) - place(b));
  const hasVersions = writes.every(({ writer }) => writer.version !== undefined);
  const unlisted = writes.filter((write) => !isListed(write)).length;
  const isKnown = writes.length < 2 || hasVersions || unlisted <= 1;
  // Deleting an absent key creates no new version.
  const isNew = ({ value }: Write, i: number) =>
    value !== null || (order[i - 1]?.value ?? null) !== null;
  return { order: isKnown ? order.filter(isNew) : order, isKnown };
}

/** Returns the versions that a read may have seen. Only an absent key can match several. */
function candidatesOf(
  versions: readonly KeyVersion[],
  value: Value,
  { readVersion }: TransactionRecord,
): readonly KeyVersion[] {
  const candidates = versions.filter((version) => version.value === value);
  if (candidates.length < 2 || readVersion === undefined) return candidates;
  return [
    candidates.findLast(
      ({ writer }) => writer === undefined || (writer.version ?? 0) <= readVersion,
    ) as KeyVersion,
  ];
}

/**
 * Permutes all but the initial version, starting with the given order, unless there are too many.
 */
function permutations(order: readonly KeyVersion[]): (readonly KeyVersion[])[] {
  const [first, ...rest] = order as [KeyVersion, ...KeyVersion[]];
  if (rest.length > PERMUTED_MAX) return [order];
  const all = (left: readonly KeyVersion[]): KeyVersion[][] =>
    left.length === 0
      ? [[]]
      : left.flatMap((next, i) =>
          all([...left.slice(0, i), ...left.slice(i + 1)]).map((tail) => [next, ...tail]),
        );
  return all(rest).map((tail) => [first, ...tail]);
}
