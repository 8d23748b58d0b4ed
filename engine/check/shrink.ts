// Shrinks a non-linearizable history to the few operations that show the violation.
//
//     a thousand operations on one key
//       ->  the prefix up to the first impossible result            bisection
//       ->  without the operations that the violation doesn't need  delta debugging
//       ->  put x=1, put x=2, get x -> 1
//
// Operations cannot be removed arbitrarily. Without a put, any get of its value would look like a
// violation. Every removal must therefore be sound: if the history was linearizable before the
// removal, it must still be afterward.
//
// 1. Taking a prefix is sound, because later events cannot repair a violation. Operations that are
//    pending at the end of the prefix become unknown.
// 2. A write is removed only together with every operation that may have observed it: gets of its
//    value, compareAndSets that replaced or may have replaced it, and compareAndSets that failed
//    because of it. An operation cannot have observed the write if another write came entirely
//    between the two.
// 3. An operation that observed a value is kept only with at least one write of that value, if
//    there was any, so that the result is self-explanatory.
// 4. The result is locally minimal: removing any further operation, with its dependents, makes it
//    linearizable. A smaller violation may still exist.
//
// Delta debugging (Zeller and Hildebrandt, 2002) removes large chunks first, then smaller ones.

import { isRefused, type Operation, seenBy, type Value, writtenBy } from './history.ts';

/** The smallest non-linearizable subset that was found for one key. */
export interface Shrunk {
  readonly core: readonly Operation[];
  /** False if the budget ran out before every removal had been tried. */
  readonly isMinimal: boolean;
}

/** Reports whether a valid order exists, or 'unknown' if the budget ran out. */
export type Judge = (operations: readonly Operation[]) => 'order' | 'none' | 'unknown';

/** Shrinks the non-linearizable operations of one key by calling `judge` on subsets of them. */
export function shrink(operations: readonly Operation[], judge: Judge): Shrunk {
  let isMinimal = true;
  const isWrong = (some: readonly Operation[]) => {
    const verdict = judge(some);
    if (verdict === 'unknown') isMinimal = false;
    return verdict === 'none';
  };
  let core = firstWrong(operations, isWrong);
  let sizeMax = core.length;
  while (sizeMax > 1) {
    sizeMax = (sizeMax + 1) >>> 1;
    core = withoutChunks(core, sizeMax, isWrong);
  }
  for (let length = Number.POSITIVE_INFINITY; core.length < length;) {
    length = core.length;
    core = withoutChunks(core, 1, isWrong);
  }
  return { core, isMinimal };
}

/** Returns `operations` without `removed` and without the operations that depend on them. */
export function without(
  operations: readonly Operation[],
  removed: ReadonlySet<Operation>,
): Operation[] {
  const writers = writersByValue(operations);
  let left = operations.filter((operation) => !removed.has(operation));
  for (let count = -1; left.length !== count;) {
    count = left.length;
    const kept = new Set(left);
    const since = overwrites(left);
    left = left.filter((operation) => {
      const seen = mayHaveSeen(operation, writers);
      const isSatisfied = (writer: Operation) =>
        kept.has(writer) || returnedBefore(writer, since.get(operation) as number);
      const needsOne = seenBy(operation) !== undefined && seen.length > 0;
      return seen.every(isSatisfied) && (!needsOne || seen.some((writer) => kept.has(writer)));
    });
  }
  return left;
}

function writersByValue(operations: readonly Operation[]): Map<Value, Operation[]> {
  const writers = operations.filter((one) => writtenBy(one.call) !== undefined && !isRefused(one));
  return Map.groupBy(writers, ({ call }) => writtenBy(call) as Value);
}

/** Returns the writes that `operation` may have observed, judging by its call and result. */
function mayHaveSeen(
  operation: Operation,
  writers: ReadonlyMap<Value, readonly Operation[]>,
): Operation[] {
  const { call } = operation;
  const isSet = call.kind === 'compareAndSet';
  const value = isSet ? call.expected : seenBy(operation);
  if (value === undefined) return [];
  const candidates = isRefused(operation)
    ? [...writers].flatMap(([other, some]) => (other === value ? [] : some))
    : (writers.get(value) ?? []);
  return candidates.filter(
    (writer) => writer !== operation && returnedAfter(operation, writer.invokedOrder),
  );
}

/** Maps each operation to the latest call among the writes that returned before it was called. */
function overwrites(operations: readonly Operation[]): Map<Operation, number> {
  const writes = operations
    .filter(
      (operation) =>
        operation.outcome === 'ok' &&
        writtenBy(operation.call) !== undefined &&
        !isRefused(operation),
    )
    .sort((a, b) => (a.returnedOrder as number) - (b.returnedOrder as number));
  const since = new Map<Operation, number>();
  let latest = -1;
  let next = 0;
  for (const operation of operations) {
    for (; returnedBefore(writes[next], operation.invokedOrder); next++)
      latest = Math.max(latest, writes[next]?.invokedOrder as number);
    since.set(operation, latest);
  }
  return since;
}

function returnedBefore(operation: Operation | undefined, order: number): boolean {
  return operation?.returnedOrder !== undefined && operation.returnedOrder < order;
}

function returnedAfter({ returnedOrder }: Operation, order: number): boolean {
  return returnedOrder === undefined || returnedOrder > order;
}

/** Returns the shortest prefix that ends with a return and is not linearizable. */
function firstWrong(
  operations: readonly Operation[],
  isWrong: (some: readonly Operation[]) => boolean,
): readonly Operation[] {
  const answers = operations
    .flatMap(({ returnedOrder }) => returnedOrder ?? [])
    .sort((a, b) => a - b);
  const known = new Map(operations.map((operation) => [operation.id, operation]));
  let low = 0;
  let high = answers.length - 1;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isWrong(upTo(operations, answers[middle] as number))) high = middle;
    else low = middle + 1;
  }
  return upTo(operations, answers[high] as number).map((operation) => {
    // A write that returned after the prefix gets its real outcome back. A compareAndSet stays
    // unknown, because its result may depend on operations that were called later.
    const isSet = operation.call.kind === 'compareAndSet';
    return isSet ? operation : (known.get(operation.id) as Operation);
  });
}

/** Returns the history as it was known just after the event at position `order`. */
function upTo(operations: readonly Operation[], order: number): Operation[] {
  return operations.flatMap((operation) => {
    const { call, invokedOrder, returnedOrder } = operation;
    if (invokedOrder > order) return [];
    if (returnedOrder === undefined || returnedOrder <= order) return [operation];
    if (call.kind === 'get') return [];
    return [
      {
        ...operation,
        outcome: 'unknown',
        result: undefined,
        returnedTicks: undefined,
        returnedOrder: undefined,
      },
    ];
  });
}

/** Removes chunks of `size` operations, oldest first, whenever the violation remains. */
function withoutChunks(
  operations: readonly Operation[],
  size: number,
  isWrong: (some: readonly Operation[]) => boolean,
): readonly Operation[] {
  let core = operations;
  for (let start = 0; start < operations.length; start += size) {
    const chunk = operations.slice(start, start + size);
    const present = new Set(core);
    const removed = new Set(chunk.filter((operation) => present.has(operation)));
    if (removed.size === 0) continue;
    const fewer = without(core, removed);
    if (isWrong(fewer)) core = fewer;
  }
  return core;
}
