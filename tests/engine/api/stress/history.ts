// Searches for an order of overlapping calls that explains all their results.
//
// This is Wing and Gong's search, as in engine/check/search.ts, with two additions that a history of
// a whole database needs. A step can name steps that must precede it although they overlap it. A
// step that changes nothing is placed as soon as it fits, so only the order of commits is searched.

import { applyWrite, type Contents, mismatchOf, type Read, type Write } from './model.ts';

/** Reads and writes that take place at one instant between two ticks of a logical clock. */
export interface Step {
  readonly label: string;
  invoked: number;
  returned: number;
  readonly after: (Step | undefined)[];
  items: (Read | Write)[];
  /** If false, the writes affect only the step's own reads. */
  commits: boolean;
  /** True if the step may never have taken place. */
  isOptional?: boolean;
  /**
   * The error of an optional step without which later steps may have taken place. Steps with the
   * same error were written together, so only a prefix of them can have taken effect.
   */
  error?: unknown;
}

/** A valid history needs about one state for each commit. */
const STATES_MAX = 100_000;

/** @throws if no order explains the steps, with the step at which the longest attempt ended */
export function checkHistory(initial: Contents, history: readonly Step[]): void {
  const steps = history.toSorted((a, b) => a.returned - b.returned || a.invoked - b.invoked);
  const ids = new Map(steps.map((step, index) => [step, index]));
  const failed = new Set<string>();
  let furthest = { left: Number.POSITIVE_INFINITY, reasons: [] as string[] };

  function search(contents: Contents, left: Set<Step>): boolean {
    const reasons: string[] = [];
    const tryStep = (step: Step): Contents | undefined => {
      const result = perform(step, contents);
      if (typeof result !== 'string') return result;
      reasons.push(`${step.label} (ticks ${step.invoked} to ${step.returned}): ${result}`);
      return undefined;
    };
    const tried = new Set<Step>();
    for (;;) {
      const reads = candidatesOf(left).filter((step) => !step.commits && !tried.has(step));
      if (reads.length === 0) break;
      for (const read of reads) tryStep(read) ? left.delete(read) : tried.add(read);
    }
    if ([...left].every(({ isOptional }) => isOptional)) return true;
    const candidates = candidatesOf(left);
    const state = () => `${candidates.map((step) => ids.get(step))} ${hashOf(contents)}`;
    if (failed.size > STATES_MAX || (failed.size > 0 && failed.has(state()))) return false;
    for (const step of candidates.filter(({ commits }) => commits)) {
      const { error } = step;
      if (error && search(contents, new Set([...left].filter((other) => other.error !== error))))
        return true;
      const next = tryStep(step);
      if (next && search(next, new Set([...left].filter((other) => other !== step)))) return true;
    }
    failed.add(state());
    if (left.size < furthest.left) furthest = { left: left.size, reasons };
    return false;
  }

  if (search(initial, new Set(steps))) return;
  const verdict = failed.size > STATES_MAX ? 'the search found no order that' : 'no order';
  throw new Error(`${verdict} explains these calls:\n  ${furthest.reasons.join('\n  ')}`);
}

/** Returns the steps that can come next. `left` is in order of return. */
function candidatesOf(left: ReadonlySet<Step>): Step[] {
  const [first] = left;
  return [...left].filter(
    ({ invoked, after }) => invoked < first!.returned && !after.some((step) => left.has(step!)),
  );
}

/** Returns the contents after a step, or the reason that it does not fit. */
function perform({ items }: Step, before: Contents): Contents | string {
  const writes = items.filter((item) => item.type !== 'read');
  const view = writes.length > 0 ? new Map(before) : before;
  for (const item of writes.length < items.length ? items : []) {
    // A transaction's own puts do not expire before it commits.
    if (item.type === 'put') view.set(item.key, { value: item.value });
    else if (item.type !== 'read') applyWrite(view, item);
    else if (mismatchOf(view, item)) return mismatchOf(view, item)!;
  }
  const after = writes.length > 0 ? new Map(before) : before;
  for (const write of writes) applyWrite(after, write);
  return after;
}

const cellHashes = new WeakMap<object, number>();

/** The sum does not depend on the order in which the keys were written. */
function hashOf(contents: Contents): number {
  let sum = 0;
  for (const [key, cell] of contents) {
    if (!cellHashes.has(cell)) cellHashes.set(cell, hashText(JSON.stringify([key, cell])));
    sum += cellHashes.get(cell)!;
  }
  return sum;
}

export function hashText(text: string, seed = 0): number {
  let hash = seed;
  for (let at = 0; at < text.length; at++) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x5bd1e995);
    hash ^= hash >>> 15;
  }
  return hash >>> 0;
}
