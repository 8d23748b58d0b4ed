// Defines the `ferrisdb` global, which loads the engine on its first call. Console.astro inlines
// this file in every page, so it imports only types, and a test checks its size.

import type { ConsoleCalls } from '../kit/engine.ts';

interface Engine {
  readonly ConsoleCalls: typeof ConsoleCalls;
}

/** @param names the calls that the console should offer for completion */
export function defineConsole(
  scope: Record<string, unknown>,
  names: readonly string[],
  load: () => Promise<Engine>,
  findFigures: ConstructorParameters<typeof ConsoleCalls>[0],
): void {
  let opened: Promise<ConsoleCalls> | undefined;
  const shell = (): Promise<ConsoleCalls> =>
    (opened ??= load().then(
      (engine) => new engine.ConsoleCalls(findFigures),
      (error) => {
        opened = undefined;
        throw error;
      },
    ));
  const call = (name: string, given: unknown[]): Answer => {
    const answer: Answer = new Answer((resolve) =>
      resolve(shell().then((calls) => calls.enter(name, given, () => answer.isAwaited))),
    );
    answer.chain = (...next) => shell().then((calls) => calls.chain(name, given, answer, ...next));
    return answer;
  };
  const ferrisdb: Record<string, unknown> = { load };
  for (const name of names) {
    ferrisdb[name] = (...given: unknown[]) => call(name, given);
    // The manual's programs import the backends, so their lines have no prefix.
    if (name.endsWith('Files')) scope[name] = ferrisdb[name];
  }
  // A frozen method would ignore `ferrisdb.files = 'memory'` silently.
  Object.defineProperty(ferrisdb, 'files', {
    get:
      () =>
      (...given: unknown[]) =>
        call('files', given),
    set: () => shell().then((calls) => calls.explainProperty('files')),
  });
  // The browser's own `open` would answer such a line with a window at "[object Object]".
  const openWindow = scope['open'] as (...given: unknown[]) => unknown;
  scope['open'] = (...given: { then?: unknown; files?: unknown }[]) =>
    given[0]?.then || given[0]?.files ? call('open', given) : openWindow(...given);
  const others = orElse({}, call, async (name, _, isAssigned) =>
    (await shell()).explainProperty(name, isAssigned),
  );
  scope['ferrisdb'] = Object.freeze(Object.setPrototypeOf(ferrisdb, others));
}

/**
 * Returns a prototype that supplies the members that `base` lacks, except those that tools probe.
 * @param explain answers a member that is read or assigned, and not called
 */
function orElse(
  base: object,
  call: (name: string, given: unknown[], self: Answer) => unknown,
  explain: (name: string, self: Answer, isAssigned?: true) => unknown,
): object {
  return new Proxy(Object.create(base), {
    get(_, name: string, self) {
      if (name in base || !/^(?!(then|toJSON|splice)$)\w+$/.test(String(name)))
        return Reflect.get(base, name, self);
      const timer = setTimeout(() => explain(name, self));
      return (...given: unknown[]) => {
        clearTimeout(timer);
        return call(name, given, self);
      };
    },
    set(_, name, value, self) {
      explain(String(name), self, true);
      return Reflect.set(base, name, value, self);
    },
  });
}

/** The same promise as in engine/console/present.ts, for a call before the engine has loaded. */
class Answer extends Promise<unknown> {
  static override [Symbol.species] = Promise;
  isAwaited = false;
  /** Calls a method that the promise lacks. */
  chain!: (method: string, given: unknown[]) => unknown;

  // biome-ignore lint/suspicious/noThenProperty: this is a promise
  override then(...given: []): Promise<never> {
    this.isAwaited = true;
    return super.then(...given);
  }

  override toString(): string {
    this.chain('toString', []);
    return super.toString();
  }

  all(): this {
    return this;
  }

  async *pages(): AsyncGenerator<unknown> {
    yield await this;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<unknown> {
    yield* (await this) as unknown[];
  }
}

Object.setPrototypeOf(
  Answer.prototype,
  orElse(
    Promise.prototype,
    (name, given, self) => self.chain(name, given),
    (_, self) => self.toString(), // reports the missing await
  ),
);
