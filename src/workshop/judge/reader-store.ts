// An adapter for the reader's store. It normalizes any conventional form of return value, and
// rejects other values with a helpful message.

import type { Files } from '../../kit/engine.ts';
import { type Answer, type Program, ProgramError } from '../../tools/runner/harness.ts';
import { listOf, shown } from '../../tools/runner/shown.ts';
import { checkedFiles } from './checked-files.ts';
import { argumentsOf, type Call, callText } from './lives.ts';

/** Incorrect behavior of the reader's store, with a message for the reader. */
export class WrongBehaviorError extends ProgramError {
  constructor(message: string, cause?: unknown) {
    super(message);
    this.cause = cause;
  }
}

/** An invalid run, which uses a snapshot that was never taken. Only shrinking produces these. */
export class InvalidRunError extends Error {}

export type Entry = readonly [key: string, value: string];
export type Returned = string | undefined | boolean | readonly Entry[];

type Methods = Readonly<Record<string, unknown>>;

/** The store, with the snapshots and transactions that were taken from it. */
export class ReaderStore {
  readonly #program: Program;
  readonly #objects = new Map<string, Methods>();

  /** Starts the reader's program and opens its store on `files`. */
  constructor(program: Program, files: Files) {
    this.#program = program;
    const opened = program.restart()(checkedFiles(files));
    this.#objects.set('', methodsOf(opened, 'open(files)'));
  }

  call(call: Call): Returned {
    const on = ('on' in call && call.on) || '';
    const object = this.#objects.get(on);
    if (!object) throw new InvalidRunError(on);
    const method = object[call.do];
    const where = on === '' ? 'The store that open returns' : `The object ${on}`;
    if (typeof method !== 'function')
      throw new WrongBehaviorError(`${where} has no method ${call.do}.`);
    return this.#program.call(() => {
      const returned = (method as Answer).apply(object, [...argumentsOf(call)]);
      if (returned instanceof Promise) throw new WrongBehaviorError(promiseText(callText(call)));
      if ('as' in call) this.#objects.set(call.as, methodsOf(returned, callText(call)));
      return returnedBy(call, returned); // a generator runs here, within the loop limit
    });
  }
}

function methodsOf(returned: unknown, call: string): Methods {
  if (returned instanceof Promise) throw new WrongBehaviorError(promiseText(call));
  if (typeof returned === 'object' && returned !== null) return returned as Methods;
  throw new WrongBehaviorError(`${call} returns ${shown(returned)}, not an object with methods.`);
}

function promiseText(call: string): string {
  return `${call} returns a promise. The store must be synchronous, so remove async and await.`;
}

function returnedBy(call: Call, returned: unknown): Returned {
  if (call.do === 'get') return textOf(call, returned);
  if (call.do === 'scan') return entriesOf(call, returned);
  if (call.do !== 'commit') return undefined;
  if (typeof returned === 'boolean') return returned;
  throw new WrongBehaviorError(`${callText(call)} returns ${shown(returned)}, not true or false.`);
}

function textOf(call: Call, returned: unknown): string | undefined {
  if (returned === undefined || returned === null) return undefined;
  if (typeof returned === 'string') return returned;
  throw new WrongBehaviorError(
    `${callText(call)} returns ${shown(returned)}, not a string or undefined.`,
  );
}

/** Accepts any iterable of pairs, or of objects with `key` and `value`. */
function entriesOf(call: Call, returned: unknown): Entry[] {
  const list = listOf(returned);
  if (!list)
    throw new WrongBehaviorError(
      `${callText(call)} returns ${shown(returned)}, not a list of entries.`,
    );
  return list.map((entry) => {
    const { key, value } = (entry ?? {}) as { key?: unknown; value?: unknown };
    const [k, v] = Array.isArray(entry) ? entry : [key, value];
    if (typeof k === 'string' && typeof v === 'string') return [k, v];
    throw new WrongBehaviorError(
      `${callText(call)} returns ${shown(entry)} among its entries, not [key, value].`,
    );
  });
}
