// A queue that runs console calls in the order in which they were typed, even without `await`.
// Safari does not accept `await` in pasted lines, and it is easy to forget.
//
//     put  put  put{sync: none}  scan  put       consecutive writes with one sync mode overlap;
//     ────────  ───────────────  ────  ───       any other call waits for all earlier calls
//
// A call from the function of `transact` would therefore wait for the transaction, which waits for
// the call. JavaScript does not reveal a caller, so the function's source text identifies such calls.

import { Database } from '../api/database.ts';
import type { FilesSource } from '../env/files.ts';
import { FerrisConsole } from './console.ts';
import { handleOf } from './database-handle.ts';
import type { FindFigures } from './figure/page-figure.ts';
import {
  explainProperty,
  missingAwait,
  nestedCall,
  nestedRemedy,
  type Subject,
  unknownCall,
  warnOfPromise,
} from './mistakes.ts';
import { membersOf, presentCall } from './present.ts';
import { awaitBackend, CHOOSE_STORAGE } from './storage-choice.ts';
import { refuseSurplus } from './surplus-arguments.ts';

const WRITES = ['put', 'delete', 'deleteRange', 'merge', 'batch'];
const CLOSING = ['open', 'crash', 'close', 'destroy'];
/** The calls whose first argument is a storage backend, or can contain one. */
const TAKING_FILES = ['open', 'wrapFiles', 'checkpoint'];
/** A call that a transaction function blocks for this long prints a warning. */
const BLOCKED_MS = 300;

export class ConsoleCalls {
  readonly #console: FerrisConsole;
  readonly #subject: Subject;
  /** The sync mode of the current group of writes, or undefined after any other call. */
  #groupMode: string | undefined;
  /** Resolves when the current group may start. Never rejects. */
  #groupStart: Promise<unknown> = Promise.resolve();
  /** Resolves when all calls so far have settled. Never rejects. */
  #all: Promise<unknown> = this.#groupStart;
  #closing: Promise<unknown> | undefined;
  /** The database on which a subscription or a change stream has started, until it is closed. */
  #subscribed: Database<'utf8'> | undefined;
  /** The transaction function that is running, if any. */
  #running: { readonly source: string } | undefined;

  /** @param findFigures lists the figures on the page */
  constructor(findFigures?: FindFigures) {
    const ferrisdb = new FerrisConsole(findFigures);
    this.#console = ferrisdb;
    this.#subject = {
      name: 'ferrisdb',
      topic: 'ferrisdb',
      members: [...membersOf(ferrisdb), ...membersOf(Database.prototype)],
      methods: FerrisConsole.prototype,
    };
  }

  /** Like `call`, but presents the result to a person; see present.ts. */
  enter(name: string, given: readonly unknown[], isAwaited: () => boolean): Promise<unknown> {
    refuseSurplus(this.#subject, name, given);
    const result = this.call(name, given);
    const presented =
      name === 'open'
        ? result.then((database) =>
            handleOf(database as Database<'utf8'>, FerrisConsole.ownerOf(this.#console), this),
          )
        : result;
    return presentCall(this.#subject, name, given, presented, isAwaited);
  }

  /** Answers a method call on the promise of an earlier call, as in `ferrisdb.cluster().run()`. */
  async chain(
    name: string,
    given: readonly unknown[],
    result: PromiseLike<unknown>,
    method: string,
    methodGiven: readonly unknown[],
  ): Promise<void> {
    if (!this.#subject.members.includes(name)) throw unknownCall(this.#subject, name);
    if (method === 'toString') return warnOfPromise();
    // In the manual's programs, a backend is not a promise.
    if (!name.endsWith('Files') || method !== 'destroy')
      throw missingAwait(name, given, method, methodGiven);
    await result.then((source) => (source as FilesSource).destroy(...(methodGiven as [])));
  }

  /** Answers the use of a property that `ferrisdb` does not have, or an assignment to `files`. */
  explainProperty(name: string, isAssigned = false): void {
    if (name === 'files') console.warn(`To choose the storage, type ${CHOOSE_STORAGE}.`);
    else explainProperty(this.#subject, name, isAssigned);
  }

  /** Defined while a call that closes the database is queued or running. Never rejects. */
  get closing(): Promise<unknown> | undefined {
    return this.#closing;
  }

  /** Remembers a subscription, because the engine ends it silently when its database closes. */
  noteCall(database: Database<'utf8'>, name: string | symbol): void {
    if (name === 'subscribe' || name === 'changes') this.#subscribed = database;
  }

  call(name: string, given: readonly unknown[]): Promise<unknown> {
    if (!this.#subject.members.includes(name))
      return Promise.reject(unknownCall(this.#subject, name));
    if (this.#running?.source.includes(`ferrisdb.${name}`)) return Promise.reject(nestedCall(name));
    if (this.#running) this.#warnIfBlocked(name);
    const options = given.at(-1) as { sync?: unknown } | null | undefined;
    const mode = WRITES.includes(name) ? `sync ${String(options?.sync)}` : undefined;
    if (mode === undefined || mode !== this.#groupMode) this.#groupStart = this.#all;
    this.#groupMode = mode;
    const passed = name === 'transact' ? [this.#tracked(given[0]), ...given.slice(1)] : given;
    const result = TAKING_FILES.includes(name)
      ? Promise.all([awaitBackend(given[0]), this.#groupStart]).then(([first]) =>
          this.#run(name, [first, ...given.slice(1)]),
        )
      : this.#groupStart.then(() => this.#run(name, passed));
    if (CLOSING.includes(name)) {
      const end = (): void => {
        if (this.#closing === closing) this.#closing = undefined;
        if (!this.#subscribed || !Database.isClosed(this.#subscribed)) return;
        this.#subscribed = undefined;
        console.info('This has ended any subscriptions and change streams; start them again.');
      };
      const closing = result.then(end, end);
      this.#closing = closing;
    }
    // A watch waits for a later write, so later calls must not wait for the watch.
    if (name === 'watch') return result;
    this.#all = Promise.allSettled([this.#all, result]).then(() => {
      // A function that has exceeded its time limit may never return.
      if (name === 'transact') this.#running = undefined;
    });
    return result;
  }

  /** Calls the console's own method, or else that of its database. */
  async #run(name: string, given: readonly unknown[]): Promise<unknown> {
    const ferrisdb = this.#console;
    const target = name in ferrisdb ? ferrisdb : await FerrisConsole.ownerOf(ferrisdb).reopen();
    if (target instanceof Database) this.noteCall(target, name);
    const member: unknown = Reflect.get(target, name);
    return typeof member === 'function' ? member.apply(target, given) : member;
  }

  /** Wraps a transaction function, so that `#running` is set while it runs. */
  #tracked(run: unknown): unknown {
    if (typeof run !== 'function') return run;
    return async (tx: unknown) => {
      const running = { source: String(run) };
      this.#running = running;
      try {
        return await run(tx);
      } finally {
        if (this.#running === running) this.#running = undefined;
      }
    };
  }

  /** The call may come from the keyboard, or from a helper of the transaction function. */
  #warnIfBlocked(name: string): void {
    const running = this.#running;
    setTimeout(() => {
      if (this.#running !== running) return;
      const remedy = `If its function made this call, ${nestedRemedy(name)}.`;
      console.warn(`ferrisdb.${name} is waiting for transact to end. ${remedy}`);
    }, BLOCKED_MS);
  }
}
