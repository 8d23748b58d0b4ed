// A database behind a lossy network. When a write throws, the client cannot tell whether it took
// effect.
//
//     client ── begin ─────> database       lost here: the transaction's function never runs
//     client ── commit ────> database       lost here: the function ran, but nothing was written
//     client <── response ── database       lost here: committed, but the client cannot know
//
// The database is a real in-memory one. Every method that writes crosses the simulated network, and
// reads always succeed.

import { ProgramError, thrownText } from '../../../../tools/runner/harness.ts';
import type { Db } from '../../../../tools/runner/transactions/trial.ts';
import type { Tx } from '../../../../tools/runner/transactions/watched-transaction.ts';
import type { VirtualTime } from '../../../../tools/runner/virtual-time.ts';

/** The outcome of one call. Outside a transaction, the first two losses are the same. */
export type Fate = 'delivered' | 'begin lost' | 'commit lost' | 'response lost';

export interface Call {
  readonly method: string;
  readonly fate: Fate;
}

const WRITES: ReadonlySet<string | symbol> = new Set<keyof Db>([
  'transact',
  'put',
  'delete',
  'deleteRange',
  'batch',
  'import',
  'merge',
  'add',
  'and',
  'or',
  'xor',
  'min',
  'max',
]);

/** More calls than any trial needs. */
const CALLS_MAX = 1_000;
const RESPONSES_PER_TICK_MAX = 20;
const ROLLBACK = Symbol('the commit request is lost');

export class LossyNetwork {
  /** The database as the client sees it. */
  readonly client: Db;
  /** The writes that the client has attempted. */
  readonly calls: Call[] = [];
  /** Rejects if the client retries forever. */
  readonly overrun: PromiseWithResolvers<never> = Promise.withResolvers();
  /** Called for every request, including reads. */
  onRequest: () => void = () => {};
  readonly #db: Db;
  readonly #time: VirtualTime;
  readonly #fates: readonly Fate[];
  readonly #onLoss: () => Promise<void>;
  #lastError: unknown;
  #responses = 0;
  #isClosed = false;

  /** @param fates the fates of the first calls; all later calls are delivered */
  constructor(
    db: Db,
    time: VirtualTime,
    fates: readonly Fate[] = [],
    onLoss: () => Promise<void> = async () => {},
  ) {
    this.#db = db;
    this.#time = time;
    this.#fates = fates;
    this.#onLoss = onLoss;
    this.overrun.promise.catch(() => {}); // the harness may not be waiting for the client
    this.client = new Proxy(db, {
      get: (target, name) => {
        const member: unknown = Reflect.get(target, name);
        if (typeof member !== 'function') return member;
        return (...given: unknown[]) => {
          if (this.calls.length >= CALLS_MAX) this.#overrun();
          if (this.#isClosed) return new Promise(() => {});
          this.onRequest();
          const call = (): unknown => {
            const result: unknown = member.apply(target, given);
            return result instanceof Promise ? this.#respond(result) : result;
          };
          return WRITES.has(name) ? this.#send(String(name), given, call) : call();
        };
      },
    });
  }

  /** Makes all later calls hang, which stops any retry loop that the client left running. */
  close(): void {
    this.#isClosed = true;
  }

  /** Periodically yields to the event loop, so that a polling client cannot starve another one. */
  async #respond(result: Promise<unknown>): Promise<unknown> {
    const response = await this.#time.waitFor(result);
    if (++this.#responses % RESPONSES_PER_TICK_MAX === 0)
      await new Promise((resolve) => this.#time.globals.setTimeout(resolve));
    return response;
  }

  async #send(method: string, given: unknown[], call: () => unknown): Promise<unknown> {
    const fate = this.#fates[this.calls.length] ?? 'delivered';
    this.calls.push({ method, fate });
    try {
      if (fate === 'delivered') return await call();
      if (method === 'transact') await this.#time.waitFor(this.#transactUnanswered(fate, given));
      else if (fate === 'response lost') await call();
    } catch (error) {
      this.#lastError = error;
      throw error;
    }
    await this.#onLoss();
    throw new Error('no response: the connection was lost');
  }

  async #transactUnanswered(fate: Fate, given: unknown[]): Promise<void> {
    if (fate === 'begin lost') return;
    const [run, options] = given as Parameters<Db['transact']>;
    const attempt = async (tx: Tx) => {
      tx.onCommit = () => {}; // the client never learns of the commit
      await run(tx);
      if (fate === 'commit lost') throw ROLLBACK;
    };
    await this.#db.transact(attempt, options).catch((error: unknown) => {
      if (error !== ROLLBACK) throw error;
    });
  }

  #overrun(): void {
    this.close();
    const cause = this.#lastError ? ` The last error was ${thrownText(this.#lastError)}` : '';
    const calls = CALLS_MAX.toLocaleString('en-US');
    this.overrun.reject(
      new ProgramError(`Your code is still running after ${calls} writes.${cause}`),
    );
  }
}
