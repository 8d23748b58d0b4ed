// Interactive transactions in the prompt.
//
//     data> transact
//     data*> get stock          12
//     data*> put stock 11
//     data*> commit             ok, or a conflict if the value has changed
//
// A cluster retains versions for only five seconds, so no transaction stays open between lines.
// Each line runs in a transaction that is then aborted, and a read first replays the earlier writes.
// `commit` replays all lines, and commits only if the reads print the same output as before.

import type { Transaction } from '../engine/api/transaction.ts';
import { FerrisError } from '../engine/base/errors.ts';
import { DONE, FAILED } from './call.ts';
import type { Session } from './session.ts';
import { write, written } from './terminal.ts';

type Write = (tx: Transaction) => void;

interface Result {
  readonly code: number;
  readonly output: Buffer;
}

interface Read extends Result {
  readonly words: readonly string[];
}

/** Runs one command. @returns its exit code */
export type RunWords = (words: readonly string[]) => Promise<number>;

const READS = ['get', 'scan', 'count'];
const WRITES = ['put', 'delete'];

/** Thrown to abort a transaction. */
class Leave extends Error {}

export class TypedTransaction {
  /** Set if a line has failed and no user can correct it, so that `commit` writes nothing. */
  isAborted = false;
  readonly #session: Session;
  readonly #run: RunWords;
  readonly #steps: (Read | Write)[] = [];

  constructor(session: Session, run: RunWords) {
    this.#session = session;
    this.#run = run;
  }

  get hasWrites(): boolean {
    return this.#steps.some((step) => typeof step === 'function');
  }

  /** @throws FERRIS_UNSUPPORTED for a command that cannot be part of a transaction */
  async add(words: readonly string[]): Promise<number> {
    const [name = ''] = words;
    const isRead = READS.includes(name);
    if (!isRead && !WRITES.includes(name)) {
      const message = `${name} can’t be part of a transaction: commit it first, or cancel it`;
      throw new FerrisError('FERRIS_UNSUPPORTED', message);
    }
    let result: Result = { code: FAILED, output: Buffer.alloc(0) };
    let writes: Write[] = [];
    await this.#transact(async (tx) => {
      if (isRead) for (const step of this.#steps) if (typeof step === 'function') step(tx);
      writes = [];
      result = await this.#runIn(tx, words, writes);
      throw new Leave();
    }).catch((error) => {
      if (!(error instanceof Leave)) throw error;
    });
    if (result.code !== FAILED)
      for (const step of isRead ? [{ ...result, words }] : writes) this.#steps.push(step);
    await write(result.output);
    return result.code;
  }

  /** @throws FERRIS_CONFLICT if a value that was read has changed; the errors of `transact` */
  async commit(): Promise<void> {
    if (this.isAborted) {
      const message = 'a line since "transact" failed, so nothing was written; correct that line';
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
    }
    await this.#transact(async (tx) => {
      for (const step of this.#steps) {
        if (typeof step === 'function') step(tx);
        else await this.#repeatRead(tx, step);
      }
    });
  }

  async #repeatRead(tx: Transaction, read: Read): Promise<void> {
    const { code, output } = await this.#runIn(tx, read.words, [], true);
    if (code === read.code && output.equals(read.output)) return;
    const message = `"${read.words.join(' ')}" now returns a different result, so nothing was written; retry the transaction`;
    throw new FerrisError('FERRIS_CONFLICT', message);
  }

  /** Runs a command in `tx`, captures its output, and appends its writes to `writes`. */
  async #runIn(
    tx: Transaction,
    words: readonly string[],
    writes: Write[],
    quietly = false,
  ): Promise<Result> {
    const record = (apply: Write): void => {
      apply(tx);
      writes.push(apply);
    };
    let code = DONE;
    this.#session.transaction = { reader: tx, write: record };
    try {
      const output = await written(async () => {
        code = await this.#run(words);
      }, quietly);
      return { code, output };
    } finally {
      this.#session.transaction = undefined;
    }
  }

  /** After a timeout, it waits for `run`, whose output would otherwise mix with the next line's. */
  async #transact(run: (tx: Transaction) => Promise<void>): Promise<void> {
    const database = await this.#session.writing();
    let running: Promise<void> | undefined;
    try {
      await database.transact((tx) => (running = run(tx)));
    } finally {
      await running?.catch(() => {});
    }
  }
}
