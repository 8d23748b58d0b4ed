// A second console in the page, which runs the same code as the `ferrisdb` global but shares no
// state with it. Its database is on a simulated disk, and its variables are not global.

import type { Library } from '../../kit/engine.ts';
import { defineConsole } from '../console-global.ts';

export interface Statement {
  /** An expression, which can use `await`. */
  readonly code: string;
  readonly isAssignment: boolean;
  /** Whether a comment gives its value, which is then shown even if the call prints it otherwise. */
  readonly statesValue: boolean;
}

const METHODS = ['log', 'info', 'warn', 'error', 'table'] as const;

/** One call of a `console` method, or the value of a statement. */
export interface Printed {
  readonly kind: (typeof METHODS)[number] | 'result';
  readonly values: readonly unknown[];
}

/** Runs a statement until its value has settled, and returns its output. Never rejects. */
export type Enter = (statement: Statement) => Promise<Printed[]>;

/**
 * Calls `use` with a new console, and closes its database afterward. Only one can run at a time,
 * because the engine prints through the global `console`.
 */
export async function withScratchConsole(
  engine: Pick<typeof Library, 'ConsoleCalls' | 'FerrisConsole'>,
  findFigures: ConstructorParameters<typeof Library.ConsoleCalls>[0],
  use: (enter: Enter) => Promise<void>,
): Promise<void> {
  class ConsoleCalls extends engine.ConsoleCalls {
    override call(name: string, given: readonly unknown[]): Promise<unknown> {
      if (name === 'destroy')
        return Promise.reject(new Error('A sample cannot delete a database.'));
      return super.call(name, name === 'open' ? [scratchOptions(given[0])] : given);
    }
  }
  const variables: Record<string, unknown> = {};
  const names = Object.getOwnPropertyNames(engine.FerrisConsole.prototype).slice(1);
  defineConsole(variables, names, async () => ({ ...engine, ConsoleCalls }), findFigures);
  const scope = scopeOf(variables);
  const enter: Enter = (statement) => outputOf(statement, scope);
  await enter({ code: 'ferrisdb.open()', isAssignment: false, statesValue: false });
  try {
    await use(enter);
  } finally {
    await enter({ code: 'ferrisdb.close()', isAssignment: false, statesValue: false });
  }
}

/** Replaces any storage that would outlast the run with a simulated disk. */
function scratchOptions(given: unknown): object {
  const options = typeof given === 'string' ? { name: given } : given;
  const { files, ...others }: { files?: unknown } = options ?? {};
  return { name: 'scratch', ...(files === 'memory' ? { files } : { simulate: true }), ...others };
}

/** Returns a scope for `with`, which reads globals but keeps every assignment in `variables`. */
export function scopeOf(variables: Record<string | symbol, unknown>): object {
  return new Proxy(variables, {
    has: () => true,
    get(_, name) {
      if (name in variables || typeof name === 'symbol') return variables[name];
      if (!(name in globalThis)) throw new ReferenceError(`${name} is not defined`);
      const value = Reflect.get(globalThis, name);
      // Browsers require the global object as `this` in functions such as setTimeout.
      return typeof value === 'function' && !value.prototype ? value.bind(globalThis) : value;
    },
  });
}

async function outputOf(statement: Statement, scope: object): Promise<Printed[]> {
  const printed: Printed[] = [];
  const originals = Object.fromEntries(METHODS.map((kind) => [kind, console[kind]]));
  for (const kind of METHODS) console[kind] = (...values) => void printed.push({ kind, values });
  try {
    // The array keeps a call's promise from being awaited, which would stop it from printing.
    const run = new Function('scope', `with (scope) return (async () => [${statement.code}])()`);
    const [value]: unknown[] = await run(scope);
    const result: unknown =
      value instanceof Promise ? await Promise.prototype.then.call(value, (one) => one) : value;
    return withResult(statement, printed, result);
  } catch (error) {
    return [...printed, { kind: 'error', values: [error] }];
  } finally {
    Object.assign(console, originals);
  }
}

/** Adds the result, unless it is an object that the call has described, or an assigned value. */
function withResult(statement: Statement, printed: readonly Printed[], result: unknown): Printed[] {
  const others = printed.filter(({ kind, values }) => kind !== 'info' || values[0] !== result);
  const isPrimitive = result !== undefined && Object(result) !== result;
  const isNeeded = statement.statesValue || isPrimitive || (others.length === 0 && result);
  if (statement.isAssignment || !isNeeded) return [...printed];
  return [...others, { kind: 'result', values: [result] }];
}
