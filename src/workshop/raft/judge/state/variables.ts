// Lists the variables of a server without running any of the reader's code. They are the fields of
// the object that `start` returned, the variables of the module and of the closures that `start`
// created, the saved state, and the fields of the objects among all those.

import type { Scope } from '../../../../tools/runner/harness.ts';
import type { ServerHost } from '../../sim/server-host.ts';
import { isFields } from '../explain/text.ts';

/** Enough for `this.raft.persistent.log.entries`. */
const DEPTH_MAX = 4;
const VARIABLES_MAX = 300;

export interface Variable {
  /** Identifies the variable on every server, such as `server.state.log`. */
  readonly path: string;
  /** In lowercase and without underscores. */
  readonly name: string;
  readonly value: unknown;
}

type Field = readonly [name: string, value: unknown];

export class Variables {
  readonly #scopes: Scope[] = [];
  readonly #privateFields = new WeakMap<object, Scope>();
  #saved: { readonly json?: string; readonly value?: unknown } = {};
  /** Closures that are created later belong to one handler, and soon become stale. */
  isStarting = true;

  readonly onscope = (scope: Scope, owner?: object): void => {
    if (owner) this.#privateFields.set(owner, { ...this.#privateFields.get(owner), ...scope });
    else if (this.isStarting) this.#scopes.push(scope);
  };

  /** Returns the least deeply nested variables first. */
  list({ handlers, node, saved }: ServerHost): Variable[] {
    if (saved && saved !== this.#saved.json)
      this.#saved = { json: saved, value: JSON.parse(saved) };
    const all: Variable[] = [];
    // The `node` object is skipped, because its `saved` field is only the state at the last start.
    const seen = new Set<unknown>([node]);
    const childrenOf = ({ path, value }: Omit<Variable, 'name'>): Variable[] => {
      if (!isFields(value) || seen.size === seen.add(value).size) return [];
      return named(path, [...fieldsOf(value), ...valuesIn(this.#privateFields.get(value))]);
    };
    let level = [
      ...childrenOf({ path: 'server', value: handlers }),
      ...this.#scopes.flatMap((scope) => named(Object.keys(scope).join(), valuesIn(scope))),
      ...childrenOf({ path: 'saved', value: this.#saved.value }),
    ];
    for (let depth = 0; depth < DEPTH_MAX && all.length < VARIABLES_MAX; depth++) {
      all.push(...level.slice(0, VARIABLES_MAX));
      level = level.flatMap(childrenOf);
    }
    return all;
  }
}

/** Returns the own fields of an object or array. A getter's value is undefined. */
export function fieldsOf(value: unknown): Field[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.keys(value).map((name) => [name, fieldOf(value, name)]);
}

export function fieldOf(value: unknown, name: string): unknown {
  if (typeof value !== 'object' || value === null) return undefined;
  return Object.getOwnPropertyDescriptor(value, name)?.value;
}

function valuesIn(scope: Scope = {}): Field[] {
  return Object.entries(scope).flatMap(([name, read]): Field[] => {
    try {
      return [[name, read()]];
    } catch {
      return []; // The declaration has not run.
    }
  });
}

function named(parent: string, fields: readonly Field[]): Variable[] {
  return fields
    .filter(([, value]) => typeof value !== 'function')
    .map(([name, value]) => ({
      path: `${parent}.${name}`,
      name: name.replaceAll('_', '').toLowerCase(),
      value,
    }));
}
