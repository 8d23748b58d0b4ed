// Detects a transaction that is started inside another transaction on the same database.
//
// The inner transaction would commit independently of the outer one, and its writes would conflict
// with the outer one's reads. JavaScript does not reveal on whose behalf code runs, but an async
// function runs in segments, from one `await` to the next. This module starts the first segment,
// and a segment that follows a read of `tx` runs immediately after that read resolves, so both
// kinds are recognized. A segment that follows any other `await`, such as of a timer or
// `Promise.all`, is not.

import { FerrisError } from '../base/errors.ts';

/** The database whose transaction function is running now. */
let running: object | undefined;

/** In Node, `then` on this promise queues a microtask much faster than `queueMicrotask` does. */
const RESOLVED = /* @__PURE__ */ Promise.resolve();

function leave(): void {
  running = undefined;
}

export const Nesting = {
  /** @throws FERRIS_INVALID_ARGUMENT inside a transaction function of the same database */
  check(database: object, remedy = 'use the outer tx, or start this one after it ends'): void {
    if (running !== database) return;
    const message = `cannot start a transaction inside another one; ${remedy}`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  },

  /** Runs the first segment of a transaction function. */
  run<T>(database: object, first: () => T): T {
    running = database;
    try {
      return first();
    } finally {
      running = undefined;
    }
  },

  /** Wraps `read` so that the segment that awaits it is attributed to `database`. */
  resume<T>(database: object, read: Promise<T>, onSettled: () => void): Promise<T> {
    return new Promise((resolve, reject) => {
      const between = (settle: () => void): void => {
        void RESOLVED.then(() => {
          running = database;
        });
        onSettled();
        settle();
        void RESOLVED.then(leave);
      };
      read.then(
        (value) => between(() => resolve(value)),
        (error) => between(() => reject(error)),
      );
    });
  },
};
