// A scenario's table of actions, which gives each action a label and lists its fields:
//
//     actions: {
//       sync: 'Sync the file',
//       append: { label: ({ bytes }) => `Append ${bytes} bytes`, fields: { bytes: integer(1, 4096) } },
//       cut: 'Cut the power',
//     },
//
// Anyone can write a share link, so every field has a guard that bounds it, and unlisted fields are
// dropped. List the fields in the order in which the scenario writes them, because actions are
// compared as JSON.

import type { AnyAction } from './action.ts';

/** Reports whether an untrusted value is a valid `T`. */
export type Guard<T> = (value: unknown) => value is T;

type Fields<A> = { readonly [K in Exclude<keyof A, 'do'>]-?: Guard<A[K] | undefined> };
type Schema<A extends AnyAction> = { readonly [V in A as V['do']]: Fields<V> };

type Label<A> = string | ((action: A) => string);

/** An action without fields needs only its label. The kit knows the field of a power cut. */
type Row<A> = [Exclude<keyof A, 'do' | 'after'>] extends [never]
  ? string
  : { readonly label: Label<A>; readonly fields: Fields<Omit<A, 'after'>> };

export type ActionTable<A extends AnyAction> = { readonly [V in A as V['do']]: Row<V> };

/** What the player needs to know about a scenario's actions. */
export interface ActionSet<A extends AnyAction> {
  /** Validates untrusted data as an action. Returns undefined if it is invalid. */
  parse(given: unknown): A | undefined;
  /** Returns a short label for the action's button and for the branch that it starts. */
  label(action: A): string;
  /** The guards of each action's fields, if the actions come from a table. */
  readonly fields?: Readonly<Record<string, Readonly<Record<string, Guard<unknown>>>>>;
}

export function actionSetOf<A extends AnyAction>(table: ActionTable<A>): ActionSet<A> {
  type AnyRow = string | { readonly label: Label<A>; readonly fields: object };
  const rows = table as Readonly<Record<string, AnyRow>>;
  const schema = Object.entries(rows).map(([name, row]) => [
    name,
    { ...(name === 'cut' && CUT), ...(typeof row === 'object' && row.fields) },
  ]);
  const fields = Object.fromEntries(schema);
  return {
    fields,
    parse: actionParser<A>(fields),
    label(action) {
      const row = rows[action.do] ?? action.do;
      const label = typeof row === 'string' ? row : row.label;
      return typeof label === 'string' ? label : label(action);
    },
  };
}

/** Returns the `parse` function for these fields, for a scenario that has no table. */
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

/** Accepts any text that survives encoding as UTF-8, including the empty string. */
export function anyText(lengthMax: number): Guard<string> {
  return (value): value is string =>
    typeof value === 'string' && value.length <= lengthMax && !/\p{Surrogate}/u.test(value);
}

export function oneOf<const T>(values: readonly T[]): Guard<T> {
  // The browser console lists the values.
  return Object.assign((value: unknown): value is T => values.includes(value as T), { values });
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
