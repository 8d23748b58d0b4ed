// Notices a transaction that is begun within another one of the same database.
//
// The inner one would commit by itself, whatever becomes of the outer one, and what it writes the
// outer one would meet as a conflict. JavaScript doesn't say on whose behalf a function runs. But a
// function runs in pieces, from one `await` to the next; the first piece is begun here, and each
// one that follows a read of `tx` is the very next thing that runs after the read has resolved. So
// these pieces are known. One that follows another `await`, of a timer or of
// `Promise.all`, is not.

import { FerrisError } from '../base/errors.ts';

/** The database whose transaction's function runs at this moment. */
let running: object | undefined;

export const Nesting = {
  /** @throws FERRIS_INVALID_ARGUMENT within a function that `run` runs for the same database */
  check(database: object): void {
    if (running !== database) return;
    const message =
      'this function runs in a transaction already; use its tx, or begin another one after it';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  },

  /** Runs the first piece of a function. */
  run<T>(database: object, first: () => T): T {
    running = database;
    try {
      return first();
    } finally {
      running = undefined;
    }
  },

  /** The same promise, and whoever awaits it is known to run for the database. */
  resume<T>(database: object, read: Promise<T>, onSettled: () => void): Promise<T> {
    return new Promise((resolve, reject) => {
      const between = (settle: () => void): void => {
        queueMicrotask(() => {
          running = database;
        });
        onSettled();
        settle();
        queueMicrotask(() => {
          running = undefined;
        });
      };
      read.then(
        (value) => between(() => resolve(value)),
        (error) => between(() => reject(error)),
      );
    });
  },
};
