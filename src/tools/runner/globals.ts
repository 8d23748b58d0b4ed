// The globals that the reader's code sees in place of the real ones, so that a run is repeatable.
//
// 1. Randomness, the clocks and the console are connected to `Program.ambient`.
// 2. While the ambient supplies the clock, callbacks cannot be scheduled outside the simulation.
// 3. Each start gets its own `globalThis`, so no property survives a restart or is shared between
//    servers.

import { consoleText } from './console-text.ts';
import type { Ambient } from './harness.ts';
import { dateWith, type VirtualTime } from './virtual-time.ts';

/** The parts of a program that its globals use. */
export interface Environment {
  readonly time: VirtualTime;
  ambient(): Ambient;
  random(): number;
  /** Throws an error that points at the reader's current line. */
  reject(message: string): never;
}

export type Globals = ReturnType<typeof globalsOf>;

/** Returns the replacements by name. program-text.ts brings them into scope. */
export function globalsOf({ time, ambient, random, reject }: Environment) {
  const timers = time.globals;
  const outsideSimulation =
    <Given extends unknown[], Result>(name: string, schedule: (...given: Given) => Result) =>
    (...given: Given): Result =>
      ambient().nowMs
        ? reject(`${name} isn’t available in the simulation. Use node.timer(name, ms) and onTimer.`)
        : schedule(...given);
  return {
    setTimeout: outsideSimulation('setTimeout', timers.setTimeout),
    setInterval: outsideSimulation('setInterval', setInterval),
    queueMicrotask: outsideSimulation('queueMicrotask', queueMicrotask),
    clearTimeout: timers.clearTimeout,
    performance: { now: () => ambient().nowMs?.() ?? timers.performance.now() },
    Date: dateWith(() => Math.floor(ambient().nowMs?.() ?? timers.Date.now())),
    // Inheritance keeps the other functions as fast as the originals, which a proxy would not.
    Math: Object.create(Math, { random: { value: random } }) as Math,
    crypto: cryptoWith(random),
    console: consoleWith(ambient),
  };
}

/** Returns a `globalThis` that reads through to the globals, but keeps assignments to itself. */
export function globalObjectOf(globals: Globals): object {
  return new Proxy(Object.create(globals), GLOBAL_OBJECT);
}

const GLOBAL_OBJECT: ProxyHandler<object> = {
  has: (own, name) => name in own || name in globalThis,
  get(own, name, receiver) {
    if (name in own) return Reflect.get(own, name);
    const value = Reflect.get(globalThis, name);
    if (value === globalThis) return receiver;
    // Browsers require the real global object as `this` in functions such as structuredClone.
    return typeof value === 'function' && !value.prototype ? value.bind(globalThis) : value;
  },
};

function cryptoWith(random: () => number) {
  const below = (limit: number) => Math.floor(random() * limit);
  return {
    subtle: crypto.subtle,
    getRandomValues<T extends ArrayBufferView>(array: T): T {
      const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
      for (let index = 0; index < bytes.length; index++) bytes[index] = below(256);
      return array;
    },
    randomUUID: (): string =>
      'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, (digit) =>
        (digit === 'x' ? below(16) : 8 + below(4)).toString(16),
      ),
  };
}

const PRINTING = ['log', 'info', 'debug', 'warn', 'error', 'trace', 'dir', 'table', 'group'];

/** Arguments are formatted only if there is a listener. Methods such as `time` do nothing. */
function consoleWith(ambient: () => Ambient): object {
  const print = (...given: unknown[]) => ambient().log?.(consoleText(given));
  return {
    ...Object.fromEntries(Object.keys(console).map((name) => [name, () => {}])),
    ...Object.fromEntries(PRINTING.map((name) => [name, print])),
    assert(condition: unknown, ...given: unknown[]): void {
      if (!condition) print(given.length > 0 ? 'Assertion failed:' : 'Assertion failed', ...given);
    },
  };
}
