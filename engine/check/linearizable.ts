// Checks whether a history is linearizable (Herlihy and Wing, 1990).
//
//     a  [put x=1]
//     b        [put x=2      ]
//     c             [get x -> 1]   [get x -> 2]
//            ^       ^  ^               ^           linearizable: each operation appears to take
//            1       2  3               4           effect at one point between call and return
//
// The checker never guesses. It returns one of three verdicts:
//
//     linearizable        with the linearization points of each key
//     not linearizable    with the key, the longest valid orders, a few operations that show the
//                         violation, and a one-sentence explanation
//     unknown             the step budget ran out
//
// 1. Keys are checked separately, because a history is linearizable if and only if each of its
//    objects is (Herlihy and Wing's locality, which Horn and Kroening, 2015, used for speed).
// 2. Failed operations are omitted, so a visible effect of one is a violation.
// 3. An operation of unknown outcome may be placed at any point after its call, or not at all.
//    Reads of unknown outcome carry no information and are omitted.
// 4. The budget counts steps rather than time, so the verdict is deterministic. Each key has its
//    own budget.
// 5. Shrinking a violation may use the same budget again.
// 6. A violation on one key decides the verdict, even if another key is unknown.

import { FerrisError } from '../base/errors.ts';
import { explain, type PartialOrder } from './explain.ts';
import { type Operation, type Value, writtenBy } from './history.ts';
import { REGISTER } from './model.ts';
import { type Prefix, type SearchLimits, type SearchResult, search } from './search.ts';
import { shrink } from './shrink.ts';
import { type Point, pointsOf } from './witness.ts';

/** Limits on the checker's work. */
export interface CheckOptions {
  /** The maximum placement attempts per key. Default 1,000,000, which takes about a second. */
  readonly stepsMax?: number;
  /** Polled periodically; returning true stops the check. Use it to impose a time limit. */
  readonly shouldStop?: () => boolean;
}

/** The evidence that one key is not linearizable. */
export interface Contradiction {
  readonly key: string;
  /** The longest valid orders. There are several if they stop at different operations. */
  readonly longest: readonly PartialOrder[];
  /**
   * A few operations on this key that have no valid order, sorted by call. A compareAndSet that
   * returned only after all the others is reported with an unknown outcome.
   */
  readonly core: readonly Operation[];
  /** The longest orders of the core alone. */
  readonly coreLongest: readonly PartialOrder[];
  /** True if no operation can be removed from the core; false if the budget ran out first. */
  readonly isMinimal: boolean;
  /** A human-readable explanation. */
  readonly reason: string;
  /** Other operations that `reason` mentions: a write that failed or that started too late. */
  readonly alsoNamed: readonly Operation[];
}

/** The linearization points of one key's operations, in order. */
export interface Witness {
  readonly key: string;
  readonly points: readonly Point[];
}

export type Verdict =
  | {
      readonly verdict: 'linearizable';
      readonly witnesses: readonly Witness[];
      readonly steps: number;
    }
  | {
      readonly verdict: 'not linearizable';
      readonly contradiction: Contradiction;
      readonly steps: number;
    }
  | {
      readonly verdict: 'unknown';
      /** The keys whose budget ran out. */
      readonly keys: readonly string[];
      readonly steps: number;
    };

const STEPS_MAX = 1_000_000;

/**
 * Checks a history of gets, puts, deletes and compareAndSets on keys that are initially absent.
 * Each key is checked with Wing and Gong's search (1993) and Lowe's memoization (2017).
 * @param history the output of `HistoryBuilder`
 * @throws FERRIS_INVALID_ARGUMENT if `stepsMax` is not a positive integer
 */
export function checkLinearizable(
  history: readonly Operation[],
  { stepsMax = STEPS_MAX, shouldStop }: CheckOptions = {},
): Verdict {
  if (!Number.isSafeInteger(stepsMax) || stepsMax < 1)
    throw new FerrisError(
      'FERRIS_INVALID_ARGUMENT',
      `stepsMax must be a positive integer, not ${stepsMax}`,
    );
  const limits = { stepsMax, shouldStop };
  const witnesses: Witness[] = [];
  const unknown: string[] = [];
  let steps = 0;
  for (const [key, operations] of byKey(history)) {
    const result = searchRegister(operations, limits);
    steps += result.steps;
    if (result.found === 'none')
      return {
        verdict: 'not linearizable',
        contradiction: contradictionOf(key, operations, history, result.longest, limits),
        steps,
      };
    if (result.found === 'unknown') unknown.push(key);
    else witnesses.push({ key, points: pointsOf(operations, result.order) });
  }
  if (unknown.length > 0) return { verdict: 'unknown', keys: unknown, steps };
  return { verdict: 'linearizable', witnesses, steps };
}

function contradictionOf(
  key: string,
  operations: readonly Operation[],
  history: readonly Operation[],
  longest: readonly Prefix<Value>[],
  limits: SearchLimits,
): Contradiction {
  let stepsLeft = limits.stepsMax;
  const { core, isMinimal } = shrink(operations, (some) => {
    const { found, steps } = searchRegister(some, { ...limits, stepsMax: stepsLeft });
    stepsLeft -= steps;
    return found;
  });
  const result = searchRegister(core, limits);
  const coreLongest = result.found === 'none' ? partialOrders(core, result.longest) : [];
  const failed = history.filter(({ call, outcome }) => call.key === key && outcome === 'failed');
  return {
    key,
    longest: partialOrders(operations, longest),
    core,
    coreLongest,
    isMinimal,
    ...explain({ key, core, operations, failed, longest: coreLongest[0] }),
  };
}

function partialOrders(
  operations: readonly Operation[],
  prefixes: readonly Prefix<Value>[],
): PartialOrder[] {
  const at = (index: number) => operations[index] as Operation;
  return prefixes.map(({ order, state, stuck }) => ({
    order: order.map(at),
    value: state,
    stuck: stuck.map(at),
  }));
}

/** Searches for a valid order of one key's operations. The result holds their indexes. */
function searchRegister(
  operations: readonly Operation[],
  limits: SearchLimits,
): SearchResult<Value> {
  const intervals = operations.map(({ call, result, invokedOrder, returnedOrder }) => ({
    call,
    result,
    invoked: invokedOrder,
    returned: returnedOrder,
  }));
  return search(REGISTER, intervals, limits);
}

/** Groups operations by key, omitting failed operations and reads of unknown outcome. */
function byKey(history: readonly Operation[]): Map<string, Operation[]> {
  const informative = history.filter(({ call, outcome }) =>
    outcome === 'unknown' ? writtenBy(call) !== undefined : outcome !== 'failed',
  );
  return Map.groupBy(informative, ({ call }) => call.key);
}
