// Validation of actions from share links, which anyone can write. A schema lists the fields of each
// action, and unlisted fields are dropped:
//
//     parse: actionParser<DiskAction>({
//       append: { bytes: integer(1, 4096) },
//       restart: { survive: optional(oneOf(['nothing', 'everything'])) },
//       sync: {},
//       cut: CUT,
//     }),
//
// List the fields in the order in which the scenario writes them, because actions are compared as
// JSON.

import type { AnyAction } from './scenario.ts';

/** Reports whether an untrusted value is a valid `T`. */
export type Guard<T> = (value: unknown) => value is T;

type Fields<A> = { readonly [K in Exclude<keyof A, 'do'>]-?: Guard<A[K] | undefined> };
type Schema<A extends AnyAction> = { readonly [V in A as V['do']]: Fields<V> };

export function actionParser<A extends AnyAction>(
  schema: Schema<A>,
): (given: unknown) => A | undefined {
  const fieldsByVerb = new Map<unknown, Record<string, Guard<unknown>>>(Object.entries(schema));
  return (given) => {
    const values = (given ?? {}) as Record<string, unknown>;
    const fields = fieldsByVerb.get(values['do']);
    if (!fields) return undefined;
    const action: Record<string, unknown> = { do: values['do'] };
    for (const [name, isValid] of Object.entries(fields)) {
      if (!isValid(values[name])) return undefined;
      if (values[name] !== undefined) action[name] = values[name];
    }
    return action as unknown as A;
  };
}

export function integer(min = 0, max = Number.MAX_SAFE_INTEGER): Guard<number> {
  return (value): value is number =>
    Number.isSafeInteger(value) && (value as number) >= min && (value as number) <= max;
}

export const boolean: Guard<boolean> = (value) => typeof value === 'boolean';

/** Accepts a string that matches `pattern`, which must also limit its length. */
export function matching(pattern: RegExp): Guard<string> {
  return (value): value is string => typeof value === 'string' && pattern.test(value);
}

export function oneOf<const T>(values: readonly T[]): Guard<T> {
  return (value): value is T => values.includes(value as T);
}

export function optional<T>(isValid: Guard<T>): Guard<T | undefined> {
  return (value): value is T | undefined => value === undefined || isValid(value);
}

export function listOf<T>(isValid: Guard<T>, lengthMax: number): Guard<T[]> {
  return (value): value is T[] =>
    Array.isArray(value) && value.length <= lengthMax && value.every(isValid);
}

/** The fields of a power cut. */
export const CUT = { after: optional(integer(1)) };
