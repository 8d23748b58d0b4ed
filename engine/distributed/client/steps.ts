// Coroutines without promises: a generator yields each operation that it waits for.
//
//     function* double(client): Steps<number> {
//       const found = yield* waitFor((resume) => client.read(range, readPoint, resume));
//       ...
//     }
//
// A coroutine resumes only when its callback is called, so a simulation controls its timing
// completely and can stop between any two steps.

/** Starts an operation, and calls `resume` with its result in a later step. */
export type Wait = (resume: (value: never) => void) => void;

export type Steps<T> = Generator<Wait, T, unknown>;

/** Suspends until `begin` calls its callback, and returns the callback's argument. */
export function* waitFor<T>(begin: (resume: (value: T) => void) => void): Steps<T> {
  return (yield begin as Wait) as T;
}

/** Starts all operations at once, and returns their results in order when the last one has ended. */
export function* waitForAll<T>(
  begins: readonly ((resume: (value: T) => void) => void)[],
): Steps<T[]> {
  if (begins.length === 0) return [];
  return yield* waitFor<T[]>((resume) => {
    const results: T[] = [];
    let pending = begins.length;
    for (const [i, begin] of begins.entries())
      begin((result) => {
        results[i] = result;
        if (--pending === 0) resume(results);
      });
  });
}

/** A `fail` handler for `runSteps` that treats an exception as a bug, which stops the node. */
export function rethrow(error: unknown): never {
  throw error;
}

/** Runs a coroutine to completion. `done` receives its result and `fail` its exception. */
export function runSteps<T>(
  steps: Steps<T>,
  done: (result: T) => void,
  fail: (error: unknown) => void,
): void {
  const resume = (value: unknown): void => {
    let step: IteratorResult<Wait, T>;
    try {
      step = steps.next(value);
    } catch (error) {
      fail(error);
      return;
    }
    if (step.done === true) done(step.value);
    else step.value(resume as (value: never) => void);
  };
  resume(undefined);
}
