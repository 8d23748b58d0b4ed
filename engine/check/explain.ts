// Explains in one sentence why a history is not linearizable.
//
// Shrinking (shrink.ts) reduces a violation to a few operations. Most violations match a common
// pattern that has its own sentence, which states only facts of the history. The fallback describes
// the longest valid order and the result that contradicts it. Every explanation starts with an
// operation that could not be placed.

import { isRefused, type Operation, seenBy, type Value, writtenBy } from './history.ts';

/** A valid order of some operations that cannot be extended. */
export interface PartialOrder {
  readonly order: readonly Operation[];
  /** The key's value after them. */
  readonly value: Value;
  /** The operations that could come next, whose results all contradict `value`. */
  readonly stuck: readonly Operation[];
}

interface Reasons {
  readonly key: string;
  /** The few operations that together form the violation. */
  readonly core: readonly Operation[];
  /** All operations on this key that the checker considered. */
  readonly operations: readonly Operation[];
  /** The operations on this key that failed. */
  readonly failed: readonly Operation[];
  /** The longest valid order of the core. */
  readonly longest: PartialOrder | undefined;
}

/** The explanation, and the operations outside the core that it mentions. */
interface Reason {
  readonly reason: string;
  readonly alsoNamed: readonly Operation[];
}

/** Explains why the core is not linearizable. */
export function explain(reasons: Reasons): Reason {
  const { core, longest } = reasons;
  const suspects = [...(longest?.stuck ?? []), ...core.toReversed()];
  for (const suspect of suspects) {
    const found = neverWritten(suspect, reasons);
    if (found !== undefined) return found;
  }
  for (const match of [setTwice, staleRead]) {
    for (const suspect of suspects) {
      const reason = match(suspect, reasons);
      if (reason !== undefined) return { reason: `${reason}.`, alsoNamed: [] };
    }
  }
  return { reason: `${describeLongestOrder(reasons)}.`, alsoNamed: [] };
}

/** Matches a read of a value that no operation could have written by then. */
function neverWritten(suspect: Operation, { operations, failed }: Reasons): Reason | undefined {
  const value = seenBy(suspect);
  if (value === undefined || value === null) return undefined;
  const writers = operations.filter((other) => other !== suspect && writes(other, value));
  if (writers.some((writer) => !isBefore(suspect, writer))) return undefined;
  const failure = failed.find((other) => writes(other, value) && !isBefore(suspect, other));
  const late = writers[0];
  if (failure !== undefined) {
    const reason = `${did(suspect)}, but ${failure.client}'s ${name(failure)} failed, so it must not be visible.`;
    return { reason, alsoNamed: [failure] };
  }
  if (late === undefined)
    return { reason: `${did(suspect)}, which no client had written.`, alsoNamed: [] };
  const reason = `${did(suspect)} before ${late.client} began to ${toWrite(late)} ${when(late)}.`;
  return { reason, alsoNamed: [late] };
}

/** Matches two compareAndSets that both succeeded on a value that only one could have seen. */
function setTwice(suspect: Operation, { core, key }: Reasons): string | undefined {
  const expected = seenBy(suspect);
  if (suspect.call.kind !== 'compareAndSet' || expected === undefined) return undefined;
  const isTwin = ({ call }: Operation) => call.kind === 'compareAndSet';
  const twin = core.find(
    (other) => other !== suspect && isTwin(other) && seenBy(other) === expected,
  );
  const times = core.filter((other) => writes(other, expected)).length;
  if (twin === undefined || times > (expected === null ? 0 : 1)) return undefined;
  const [first, second] = [twin, suspect].sort((a, b) => a.invokedOrder - b.invokedOrder);
  return (
    `${first?.client} and ${second?.client} both changed ${key} from ${show(expected)} ` +
    `(to ${show(written(first))} and to ${show(written(second))}), ` +
    `but no client set it back to ${show(expected)}`
  );
}

/** Matches a stale read: an earlier operation showed that the value had been replaced. */
function staleRead(suspect: Operation, { core }: Reasons): string | undefined {
  const seen = seenBy(suspect);
  if (seen === undefined) return undefined;
  const earlier = core
    .filter((other) => isBefore(other, suspect) && showsOtherValue(other, seen))
    .sort((a, b) => (b.returnedOrder as number) - (a.returnedOrder as number));
  for (const other of earlier) {
    const since = sinceWhen(other, seen, core);
    if (since !== undefined) return `${did(suspect)} after ${had(other)}${since}`;
  }
  return undefined;
}

/** Reports whether the operation proves that the key held a value other than `than`. */
function showsOtherValue(operation: Operation, than: Value): boolean {
  const shown = shownBy(operation);
  return shown !== undefined && shown !== than;
}

/** Explains why `seen` cannot reappear after `other`, or returns undefined if it can. */
function sinceWhen(other: Operation, seen: Value, core: readonly Operation[]): string | undefined {
  const value = shownBy(other) as Value;
  const olds = core.filter((each) => writes(each, seen));
  const news = core.filter((each) => writes(each, value));
  const isOver = olds.every((old) => isBefore(old, other));
  const isReplaced =
    news.length > 0 && news.every((young) => olds.every((old) => isBefore(old, young)));
  if (isOver || isReplaced)
    return olds.length === 0 ? '' : `, and ${had(lastReturned(olds))} before that`;
  const witness = core.find((each) => isBefore(each, other) && seenBy(each) === seen);
  if (witness === undefined || olds.length > (seen === null ? 0 : 1)) return undefined;
  return `, and ${had(witness)} before that; no client set it back`;
}

function lastReturned(operations: readonly Operation[]): Operation {
  return operations.reduce((a, b) => ((a.returnedOrder ?? 0) > (b.returnedOrder ?? 0) ? a : b));
}

/** The fallback: describes the longest valid order and the operations that cannot follow it. */
function describeLongestOrder({ core, key, longest }: Reasons): string {
  const stuck = longest?.stuck ?? [];
  if (longest === undefined || stuck.length === 0)
    return `no order of these ${core.length} operations produces the observed results`;
  const before =
    longest.order.length === 0
      ? 'at the start'
      : `after ${list(longest.order.map((each) => `${each.client}'s ${name(each)}`))},`;
  return (
    `${list(stuck.map(did))}, but ${before} ${key} is ${show(longest.value)}, ` +
    'and no other order explains more operations'
  );
}

/** Reports whether the operation may have written `value`. */
function writes(operation: Operation, value: Value): boolean {
  return !isRefused(operation) && writtenBy(operation.call) === value;
}

function written(operation: Operation | undefined): Value {
  return (operation && writtenBy(operation.call)) ?? null;
}

/** Returns the value that the operation proves the key held just after it took effect, if any. */
function shownBy(operation: Operation): Value | undefined {
  const { call, outcome } = operation;
  if (outcome !== 'ok' || isRefused(operation)) return undefined;
  return call.kind === 'get' ? seenBy(operation) : writtenBy(call);
}

/** Reports whether `a` returned before `b` was called. */
function isBefore(a: Operation, b: Operation): boolean {
  return a.returnedOrder !== undefined && a.returnedOrder < b.invokedOrder;
}

// Formatting.

/** Formats a call: `put x=1`, `get x`, `compareAndSet x 1->2`. */
export function name({ call }: Operation): string {
  if (call.kind === 'put') return `put ${call.key}=${show(call.value)}`;
  if (call.kind !== 'compareAndSet') return `${call.kind} ${call.key}`;
  return `compareAndSet ${call.key} ${show(call.expected)}->${show(call.value)}`;
}

const VALUE_LENGTH_MAX = 16;

/** Formats a value for a label, truncating it if it is long. */
export function show(value: Value): string {
  if (value === null) return 'nothing';
  if (value === '') return '""';
  return value.length <= VALUE_LENGTH_MAX ? value : `${value.slice(0, VALUE_LENGTH_MAX - 3)}...`;
}

/** `b read x = 1 (ticks 4 to 6)` */
function did(operation: Operation): string {
  return `${operation.client} ${past(operation, 'wrote', 'began')} ${when(operation)}`;
}

/** `b had read x = 1` */
function had(operation: Operation): string {
  return `${operation.client} had ${past(operation, 'written', 'begun')}`;
}

function past(operation: Operation, wrote: string, began: string): string {
  const { call, outcome, result } = operation;
  const { key } = call;
  if (outcome !== 'ok') return `${began} to ${toWrite(operation)}`;
  if (call.kind === 'get') return `read ${key} = ${show(result as Value)}`;
  if (call.kind === 'delete') return `deleted ${key}`;
  if (call.kind === 'put') return `${wrote} ${key} = ${show(call.value)}`;
  if (result === true) return `changed ${key} from ${show(call.expected)} to ${show(call.value)}`;
  return `found ${key} other than ${show(call.expected)}`;
}

function toWrite({ call }: Operation): string {
  if (call.kind === 'delete') return `delete ${call.key}`;
  if (call.kind === 'compareAndSet') return `change ${call.key} to ${show(call.value)}`;
  return `write ${call.key} = ${show(writtenBy(call) ?? null)}`;
}

function when({ invokedTicks, returnedTicks }: Operation): string {
  if (returnedTicks === undefined) return `(from tick ${invokedTicks})`;
  return `(ticks ${invokedTicks} to ${returnedTicks})`;
}

function list(words: readonly string[]): string {
  if (words.length < 2) return words.join('');
  return `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`;
}
