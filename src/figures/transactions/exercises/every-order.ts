// Runs a function in several concurrent transactions, in every interleaving of their reads and
// commits.
//
//     ann   get   commit            choices 0 0 1 1      then again with the last choice changed,
//     bob               get   commit                     until every sequence has been tried
//
// 1. Each read and commit waits for its turn, and a turn completes before the next begins. The
//    interleaving therefore does not depend on the speed of the reader's function.
// 2. The real `db.transact` is used, so an aborted transaction is retried. The reads of a retry
//    also wait for turns.

import type { Database, Isolation, Transaction } from '../../../../engine/index.ts';

type Tx = Transaction<'utf8'>;

export interface Callers {
  readonly db: Database<'utf8'>;
  readonly isolation: Isolation;
  /** The callers, each of which runs one transaction. */
  readonly names: readonly string[];
  run(tx: Tx, name: string): unknown;
}

/** The result of one interleaving. */
export interface InterleavingResult {
  /** The operations in order: `ann get bob, bob get ann, …`. */
  readonly told: string;
  /** The total number of attempts by all callers. */
  readonly runs: number;
}

interface Turn {
  readonly what: string;
  take(): Promise<void>;
}

/** More interleavings than a reasonable solution has, and enough to check one that reads more. */
const ORDERS_MAX = 400;

/** Runs `before`, the callers and `judge` for each interleaving, until `judge` finds a failure. */
export async function inEveryOrder(
  callers: Callers,
  before: () => Promise<void>,
  judge: (ran: InterleavingResult) => Promise<string | undefined>,
): Promise<string | undefined> {
  let choices: number[] | undefined = [];
  for (let n = 0; choices !== undefined && n < ORDERS_MAX; n++) {
    await before();
    const order = new Order(callers, choices);
    const say = await judge(await order.run());
    if (say !== undefined) return say;
    choices = order.next();
  }
  return undefined;
}

class Order {
  readonly #callers: readonly Caller[];
  readonly #choices: readonly number[];
  /** The choice made at each turn, and the number of alternatives. */
  readonly #taken: { readonly choice: number; readonly of: number }[] = [];

  constructor(callers: Callers, choices: readonly number[]) {
    this.#callers = callers.names.map((name) => new Caller(callers, name));
    this.#choices = choices;
  }

  async run(): Promise<InterleavingResult> {
    const told: string[] = [];
    for (;;) {
      for (const caller of this.#callers) await caller.stands();
      const ready = this.#callers.filter(({ turns }) => turns.length > 0);
      if (ready.length === 0) break;
      const choice = this.#choices[this.#taken.length] ?? 0;
      this.#taken.push({ choice, of: ready.length });
      const turn = ready[choice]?.turns.shift() as Turn;
      told.push(turn.what);
      await turn.take();
    }
    const runs = this.#callers.reduce((sum, caller) => sum + caller.runs, 0);
    return { told: told.join(', '), runs };
  }

  /** Returns the choices for the next interleaving, or undefined after the last. */
  next(): number[] | undefined {
    const last = this.#taken.findLastIndex(({ choice, of }) => choice + 1 < of);
    if (last < 0) return undefined;
    const before = this.#taken.slice(0, last).map(({ choice }) => choice);
    return [...before, (this.#taken[last]?.choice ?? 0) + 1];
  }
}

class Caller {
  readonly turns: Turn[] = [];
  runs = 0;
  readonly #name: string;
  #hasEnded = false;
  #error: unknown;
  #wake: () => void = () => {};

  constructor({ db, isolation, run }: Callers, name: string) {
    this.#name = name;
    const transact = db.transact(
      async (tx) => {
        this.runs++;
        await run(this.#inTurns(tx) as Tx, name);
        await this.#turn('commits', async () => {});
      },
      { isolation },
    );
    transact
      .catch((error: unknown) => {
        this.#error = error;
      })
      .finally(() => {
        this.#hasEnded = true;
        this.#wake();
      });
  }

  /**
   * Resolves when the caller is waiting for a turn or has finished.
   * @throws any error that the reader's function threw
   */
  async stands(): Promise<void> {
    if (this.turns.length === 0 && !this.#hasEnded)
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    if (this.#error !== undefined) throw this.#error;
  }

  #turn<T>(what: string, act: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const take = () => act().then(resolve, reject);
      this.turns.push({ what: `${this.#name} ${what}`, take });
      this.#wake();
    });
  }

  /** Wraps a transaction so that its reads wait for their turns. */
  #inTurns(reader: object): object {
    const get = (target: object, name: string): unknown => {
      const member = Reflect.get(target, name);
      if (name === 'snapshot') return this.#inTurns(member);
      if (typeof member !== 'function') return member;
      const call = member.bind(target);
      if (name === 'scan') return (options: unknown) => this.#scan(call(options));
      if (!READS.includes(name)) return call;
      return (...given: unknown[]) => this.#turn(`reads ${given[0]}`, () => call(...given));
    };
    return new Proxy(reader, { get: (target, name) => get(target, name as string) });
  }

  #scan(scan: ReturnType<Tx['scan']>) {
    const begin = () => this.#turn('scans', async () => {});
    return {
      all: () => this.#turn('scans', () => scan.all()),
      async *[Symbol.asyncIterator]() {
        await begin();
        yield* scan;
      },
    };
  }
}

const READS: readonly string[] = ['get', 'getMany', 'getNumber', 'has'];
