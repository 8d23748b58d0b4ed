// The functions that return one of their arguments. The result is JSON if that argument is, so
// each compiled call remembers which argument it chose last.

import { collationKey } from '../../values/collation.ts';
import { compareValues } from '../../values/compare.ts';
import { isTrue } from '../../values/convert.ts';
import type { Row, SqlValue } from '../../values/value.ts';
import type { Operand } from '../scope.ts';
import { custom, type FunctionTable } from './define.ts';

export const CONDITIONAL_FUNCTIONS: FunctionTable = {
  coalesce: custom(2, Infinity, coalesce),
  if: custom(2, Infinity, iif),
  ifnull: custom(2, 2, coalesce),
  iif: custom(2, Infinity, iif),
  likely: custom(1, 1, plannerHint),
  max: custom(2, Infinity, (args) => extreme(args, (order) => order > 0)),
  min: custom(2, Infinity, (args) => extreme(args, (order) => order <= 0)),
  nullif: custom(2, 2, nullif),
  unlikely: custom(1, 1, plannerHint),
};

function coalesce(args: readonly Operand[]): Operand {
  let chosen: Operand | undefined;
  function evaluate(row: Row): SqlValue {
    for (chosen of args) {
      const value = chosen.evaluate(row);
      if (value !== null) return value;
    }
    return null;
  }
  return { evaluate, isJson: subtypeOf(args, () => chosen) };
}

/** The arguments are pairs of a condition and a result, optionally followed by a default. */
function iif(args: readonly Operand[]): Operand {
  let chosen: Operand | undefined;
  function evaluate(row: Row): SqlValue {
    let index = 0;
    while (index + 1 < args.length && !isTrue(args[index]!.evaluate(row))) index += 2;
    chosen = args[index + 1] ?? args[index];
    return chosen ? chosen.evaluate(row) : null;
  }
  return { evaluate, isJson: subtypeOf(args, () => chosen) };
}

/** `replaces` receives the order of an argument relative to the best one before it. */
function extreme(args: readonly Operand[], replaces: (order: number) => boolean): Operand {
  const compare = comparatorFor(args);
  let best = 0;
  function evaluate(row: Row): SqlValue {
    const values = args.map((argument) => argument.evaluate(row));
    if (values.includes(null)) return null;
    best = 0;
    for (let index = 1; index < values.length; index++) {
      if (replaces(compare(values[index]!, values[best]!))) best = index;
    }
    return values[best]!;
  }
  return { evaluate, isJson: subtypeOf(args, () => args[best]) };
}

function nullif(args: readonly Operand[]): Operand {
  const [first, second] = args as [Operand, Operand];
  const compare = comparatorFor(args);
  function evaluate(row: Row): SqlValue {
    const value = first.evaluate(row);
    return compare(value, second.evaluate(row)) === 0 ? null : value;
  }
  return { evaluate, isJson: first.isJson };
}

/** The planner does not estimate probabilities, so it ignores hints about them. */
function plannerHint([operand]: readonly Operand[]): Operand {
  return { evaluate: operand!.evaluate, isJson: operand!.isJson };
}

/** Compares with the collation of the first argument that has one. */
function comparatorFor(args: readonly Operand[]): (a: SqlValue, b: SqlValue) => number {
  const collation = args.find((argument) => argument.collation)?.collation;
  if (!collation || collation === 'BINARY') return compareValues;
  return (a, b) => compareValues(collationKey(a, collation), collationKey(b, collation));
}

function subtypeOf(args: readonly Operand[], chosen: () => Operand | undefined): Operand['isJson'] {
  if (!args.some((argument) => argument.isJson)) return undefined;
  return (row) => chosen()?.isJson?.(row) ?? false;
}
