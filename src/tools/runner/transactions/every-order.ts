// Runs concurrent transactions in every order that can affect their result.
//
//     Ann   run   commit                choices 0 0 1 1; then the last choice is changed,
//     Bob               run   commit    until every sequence has been tried
//
// 1. All reads of an attempt use one snapshot, and its writes are buffered. Only two moments matter
//    to other transactions: the snapshot and the commit. An attempt therefore takes two turns, one
//    to run the reader's function and one to commit.
// 2. The real `db.transact` is used, so an aborted transaction is retried and takes two more turns.
// 3. Each order starts with a new database, and each client with a new instance of the program.

import type { Isolation } from '../../../kit/engine.ts';
import type { Program } from '../harness.ts';
import { type Db, withDatabase } from './trial.ts';
import { type Calls, noCalls, watched } from './watched-transaction.ts';

export interface Concurrent {
  readonly program: Program;
  readonly isolation: Exclude<Isolation, 'read committed'>;
  /** Each client passes its `argument` to the reader's function, after the transaction. */
  readonly clients: readonly { readonly name: string; readonly argument: unknown }[];
  /** Writes the initial data. */
  prepare?(db: Db): Promise<void>;
  /** Returns a failure message, or undefined if the result is correct. */
  judge(db: Db, result: OrderResult): Promise<string | undefined>;
}

export interface OrderResult {
  /** The turns in order: `Ann takes a snapshot and reads bob; Ann commits; …`. */
  readonly story: string;
  /** The number of attempts that aborted. */
  readonly aborts: number;
  /** The calls of each client's committed attempt. */
  readonly committed: readonly Calls[];
}

/** The client that took a turn, as an index into the clients that were waiting for one. */
interface Choice {
  readonly index: number;
  readonly waiting: number;
}

/** Returns the failure message of the first order that fails. */
export async function inEveryOrder(setup: Concurrent): Promise<string | undefined> {
  let planned: readonly number[] | undefined = [];
  while (planned !== undefined) {
    const choices: Choice[] = [];
    const plan = planned;
    const failure = await withDatabase((db) => runOrder(setup, db, plan, choices));
    if (failure !== undefined) return failure;
    planned = nextPlan(choices);
  }
  return undefined;
}

/** Follows the plan and then always picks the first waiting client. Fills in `choices`. */
async function runOrder(
  setup: Concurrent,
  db: Db,
  plan: readonly number[],
  choices: Choice[],
): Promise<string | undefined> {
  await setup.prepare?.(db);
  const clients = setup.clients.map(({ name, argument }) => new Client(setup, db, name, argument));
  const turns: string[] = [];
  try {
    for (let waiting = clients; waiting.length > 0; waiting = clients.filter((c) => !c.isDone)) {
      const index = plan[choices.length] ?? 0;
      choices.push({ index, waiting: waiting.length });
      turns.push(await (waiting[index] as Client).takeTurn());
    }
  } finally {
    for (const client of clients) client.cancel();
  }
  return setup.judge(db, {
    story: turns.join('; '),
    aborts: clients.reduce((sum, { attempts }) => sum + attempts - 1, 0),
    committed: clients.map(({ calls }) => calls),
  });
}

function nextPlan(choices: readonly Choice[]): number[] | undefined {
  const last = choices.findLastIndex(({ index, waiting }) => index + 1 < waiting);
  if (last < 0) return undefined;
  return choices.slice(0, last + 1).map(({ index }, i) => (i === last ? index + 1 : index));
}

/** One call of `db.transact`, which pauses before it runs the function and before it commits. */
class Client {
  attempts = 0;
  isDone = false;
  /** The calls of the latest attempt. */
  calls = noCalls();
  readonly #name: string;
  readonly #done: Promise<void>;
  readonly #cancellation = new AbortController();
  #next: 'run' | 'commit' = 'run';
  #resume = (): void => {};
  #onPause = (): void => {};

  constructor({ program, isolation }: Concurrent, db: Db, name: string, argument: unknown) {
    const answer = program.restart();
    this.#name = name;
    const transaction = db.transact(
      async (tx) => {
        await this.#pauseBefore('run');
        this.attempts++;
        this.calls = noCalls();
        await answer(watched(tx, this.calls), argument);
        await this.#pauseBefore('commit');
      },
      { isolation, signal: this.#cancellation.signal },
    );
    this.#done = transaction.then(() => {
      this.isDone = true;
    });
    this.#done.catch(() => {}); // `takeTurn` reports the error
  }

  /**
   * Continues until the next pause or the end, and describes what happened.
   * @throws any error that the reader's function threw
   */
  async takeTurn(): Promise<string> {
    const turn = this.#next;
    const paused = new Promise<void>((resolve) => {
      this.#onPause = resolve;
    });
    this.#resume();
    await Promise.race([paused, this.#done]);
    if (turn === 'commit') return `${this.#name} ${this.isDone ? 'commits' : 'aborts'}`;
    const [first, ...others] = this.calls.reads;
    if (first === undefined) return `${this.#name} reads nothing`;
    const more = others.length > 1 ? ' and more' : others.map((read) => ` and ${read}`).join('');
    return `${this.#name} takes a snapshot${more ? ',' : ' and'} ${first}${more}`;
  }

  cancel(): void {
    this.#cancellation.abort();
  }

  #pauseBefore(turn: 'run' | 'commit'): Promise<void> {
    return new Promise((resolve) => {
      this.#next = turn;
      this.#resume = resolve;
      this.#onPause();
    });
  }
}
