// Runs a function in several transactions at once, in every order in which their reads and commits
// can come.
//
//     ann   get   commit            choices 0 0 1 1      and again with the last choice changed,
//     bob               get   commit                     until all of them have been made
//
// 1. Each read and each commit waits for its turn, and one turn is over before the next begins. So
//    the order is what was chosen, however fast the reader's function is.
// 2. It is `db.transact` that runs: who is refused runs again, and those reads wait for turns, too.

import type { Database, Isolation, Transaction } from '../../../../engine/index.ts';

type Tx = Transaction<'utf8'>;

export interface Callers {
  readonly db: Database<'utf8'>;
  readonly isolation: Isolation;
  /** Each runs one transaction. */
  readonly names: readonly string[];
  run(tx: Tx, name: string): unknown;
}

/** How one order went. */
export interface Ran {
  /** What was done in which order: `ann get bob, bob get ann, …`. */
  readonly told: string;
  /** How often the function was run, all callers together. */
  readonly runs: number;
}

interface Turn {
  readonly what: string;
  take(): Promise<void>;
}

/** More orders than a sensible answer has: then it reads a lot, and these are enough to judge it. */
const ORDERS_MAX = 400;

/** Does `before`, runs the callers, and asks `judge`, for each order until it finds something. */
export async function inEveryOrder(
  callers: Callers,
  before: () => Promise<void>,
  judge: (ran: Ran) => Promise<string | undefined>,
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
  /** Which turn was taken, of how many. */
  readonly #taken: { readonly choice: number; readonly of: number }[] = [];

  constructor(callers: Callers, choices: readonly number[]) {
    this.#callers = callers.names.map((name) => new Caller(callers, name));
    this.#choices = choices;
  }

  async run(): Promise<Ran> {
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

  /** The choices of the next order; undefined after the last. */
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

  /** Resolves when it waits for a turn or has ended. @throws what the function threw */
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

  /** The same transaction, whose reads wait for their turns. */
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
