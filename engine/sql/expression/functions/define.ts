// The interface of a scalar function, and the usual ways to define one.

import { invalid, type Position } from '../../errors.ts';
import type { Present } from '../../values/convert.ts';
import type { SqlValue } from '../../values/value.ts';
import type { Environment, Operand } from '../scope.ts';

/** The place in a statement where a function is called. */
export interface CallSite {
  readonly name: string;
  readonly at: Position;
  readonly environment: Environment | undefined;
}

export interface ScalarFunction {
  readonly argumentsMin: number;
  readonly argumentsMax: number;
  /** Receives operands instead of values, so that a function can skip an argument. */
  compile(args: readonly Operand[], site: CallSite): Operand;
}

/** Functions by their lowercase names. */
export type FunctionTable = Readonly<Record<string, ScalarFunction>>;

/** Defines a function that decides how to evaluate its arguments. */
export function custom(
  argumentsMin: number,
  argumentsMax: number,
  compile: ScalarFunction['compile'],
): ScalarFunction {
  return { argumentsMin, argumentsMax, compile };
}

/** Defines a function that evaluates all of its arguments. */
export function eager(
  argumentsMin: number,
  argumentsMax: number,
  apply: (args: SqlValue[], site: CallSite) => SqlValue,
): ScalarFunction {
  return custom(argumentsMin, argumentsMax, (args, site) => ({
    evaluate: (row) => {
      const values = args.map((argument) => argument.evaluate(row));
      return apply(values, site);
    },
  }));
}

/** Defines a function that returns NULL if any of its arguments is NULL. */
export function strict(
  argumentsMin: number,
  argumentsMax: number,
  apply: (args: Present[], site: CallSite) => SqlValue,
): ScalarFunction {
  return eager(argumentsMin, argumentsMax, (args, site) =>
    args.includes(null) ? null : apply(args as Present[], site),
  );
}

/** Defines a function whose result always depends on the environment. */
export function nondeterministic(
  argumentCount: number,
  apply: (environment: Environment, args: SqlValue[], site: CallSite) => SqlValue,
): ScalarFunction {
  return custom(argumentCount, argumentCount, (args, site) => {
    const environment = environmentOf(site);
    const bound = eager(argumentCount, argumentCount, (values) => apply(environment, values, site));
    return bound.compile(args, site);
  });
}

/** @throws FERRIS_SQL_INVALID where a result must depend only on the row, as in an index */
export function environmentOf({ environment, name, at }: CallSite): Environment {
  if (environment) return environment;
  throw invalid(
    `non-deterministic use of ${name}() is not allowed here; store the value in a column`,
    at,
  );
}
