// Money that moves between accounts all the time, and what each transaction saw of it.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Step, TransactionRecord } from '../../../engine/check/transaction-history.ts';
import { type ClusterDatabase, isFerrisError } from '../../../engine/index.ts';

const ACCOUNTS = 6;
const AMOUNT = 100;
export const SUM = ACCOUNTS * AMOUNT;

const PAUSE_MS_MAX = 60_000;

const keyOf = (account: number) => `account/${account}`;
const amountOf = (value: string | undefined) => Number(value?.split(' ')[0] ?? 0);

export class Transfers {
  readonly history: TransactionRecord[] = [];
  readonly #connections: readonly ClusterDatabase<'utf8'>[];
  #runs = 0;
  /**
   * The writer of each value. Its logical version is above those of the writers whose values it
   * read. Transfers read the keys that they write, so this orders the writes to a key. The checker
   * would otherwise guess the order from the acknowledgments, which can overtake each other.
   */
  readonly #writers = new Map<string | undefined, { readonly version: number }>();
  #order = 0;
  #ids = 0;
  #isOver = false;
  #workers: Promise<void>[] = [];

  /** Transactions use the connections in rotation. */
  constructor(...connections: ClusterDatabase<'utf8'>[]) {
    this.#connections = connections;
  }

  get committed(): number {
    return this.history.filter(({ outcome }) => outcome === 'ok').length;
  }

  async begin(clients: number): Promise<void> {
    await this.#run('teller', (tx) => {
      for (let i = 0; i < ACCOUNTS; i++) tx.write(keyOf(i), AMOUNT);
    });
    this.#workers = Array.from({ length: clients }, (_, i) => this.#work(i));
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#workers);
  }

  /** Of all accounts, in one transaction. */
  async sum(): Promise<number> {
    return this.#run('auditor', async (tx) => {
      let sum = 0;
      for (let i = 0; i < ACCOUNTS; i++) sum += await tx.read(keyOf(i));
      return sum;
    });
  }

  /** How long it takes until so many more are committed. */
  async untilGoingOn(many = 10): Promise<number> {
    const [from, startedMs] = [this.committed, performance.now()];
    while (this.committed < from + many) {
      await sleep(5);
      if (performance.now() - startedMs > PAUSE_MS_MAX) throw new Error('nothing is committed');
    }
    return performance.now() - startedMs;
  }

  async #work(client: number): Promise<void> {
    for (let i = client; !this.#isOver; i++) {
      const [from, to] = [i % ACCOUNTS, (i * 5 + client + 1) % ACCOUNTS];
      if (from === to) continue;
      const move = async (tx: Told) => {
        const has = await tx.read(keyOf(from));
        if (has < 7) return;
        tx.write(keyOf(from), has - 7);
        tx.write(keyOf(to), (await tx.read(keyOf(to))) + 7);
      };
      await this.#run(`client ${client}`, move).catch((error) => {
        // Nobody knows, or nobody answers: the history has it, and life goes on.
        if (!isFerrisError(error)) throw error;
      });
    }
  }

  /** Each try is a transaction of its own for the checker. */
  async #run<T>(client: string, body: (tx: Told) => T | Promise<T>): Promise<T> {
    let last: { steps: Step[]; id: number; beganOrder: number; version: number } | undefined;
    const end = (outcome: TransactionRecord['outcome']) => {
      if (last === undefined) return;
      const endedOrder = outcome === 'unknown' ? undefined : ++this.#order;
      this.history.push({ ...last, client, outcome, endedOrder });
    };
    const db = this.#connections[this.#runs++ % this.#connections.length]!;
    try {
      const result = await db.transact(async (tx) => {
        end('failed'); // the try before met a conflict
        const [id, steps] = [++this.#ids, [] as Step[]];
        const attempt = { id, steps, beganOrder: ++this.#order, version: 1 };
        const writers = this.#writers;
        last = attempt;
        return body({
          async read(key) {
            const value = await tx.get(key);
            steps.push({ do: 'read', key, value: value ?? null });
            attempt.version = Math.max(attempt.version, (writers.get(value)?.version ?? 0) + 1);
            return amountOf(value);
          },
          write(key, amount) {
            const value = `${amount} #${id}`; // so that a read tells whose write it saw
            tx.put(key, value);
            writers.set(value, attempt);
            steps.push({ do: 'write', key, value });
          },
        });
      });
      end('ok');
      return result;
    } catch (error) {
      end(isFerrisError(error, 'FERRIS_UNKNOWN_OUTCOME') ? 'unknown' : 'failed');
      throw error;
    }
  }
}

interface Told {
  read(key: string): Promise<number>;
  write(key: string, amount: number): void;
}
