// The aggregate functions.

import { unsupported } from '../errors.ts';
import type { AggregateCall } from '../syntax/ast.ts';
import type { SqlValue } from '../values/value.ts';

/** The state of one aggregate function for one group. */
export interface Accumulator {
  /**
   * Adds the arguments for one row; `count(*)` has none. `min` and `max` return true if the
   * group's bare columns should now come from this row. The other functions return false.
   */
  add(args: readonly SqlValue[]): boolean;
  result(): SqlValue;
}

/** Returns an empty accumulator for `call`. It handles DISTINCT and NULL arguments. */
export function createAccumulator(call: AggregateCall): Accumulator {
  throw unsupported('aggregates', call.span);
}
