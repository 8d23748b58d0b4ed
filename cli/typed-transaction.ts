// Interactive transactions in the prompt.
//
//     data> transact
//     data*> get stock          12
//     data*> put stock 11
//     data*> commit             ok, or a conflict if the value has changed
//
// A cluster retains versions for only five seconds, so no transaction stays open between lines.
// Each new line replays all earlier ones in a transaction that is then aborted. `commit` replays
// them once more, and commits only if they print the same output as before.

import { FerrisError, type Transaction } from '../package/node.ts';
import type { Session } from './session.ts';
import { write, written } from './terminal.ts';

interface Line {
  readonly words: readonly string[];
  readonly output: Buffer;
}

/** Runs one command. @returns its exit code */
export type RunWords = (words: readonly string[]) => Promise<number>;

const ALLOWED = ['get', 'put', 'delete', 'scan', 'count'];

/** Thrown to abort a transaction. */
class Leave extends Error {}

export class TypedTransaction {
  readonly #session: Session;
  readonly #run: RunWords;
  readonly #lines: Line[] = [];

  constructor(session: Session, run: RunWords) {
    this.#session = session;
    this.#run = run;
  }

  /** @throws FERRIS_UNSUPPORTED for a command that cannot be part of a transaction */
  async add(words: readonly string[]): Promise<number> {
    const [name = ''] = words;
    if (!ALLOWED.includes(name)) {
      const message = `${name} can’t be part of a transaction: commit it first, or cancel it`;
      throw new FerrisError('FERRIS_UNSUPPORTED', message);
    }
    let code = 0;
    await this.#inOne(async () => {
      await this.#again();
      const output = await written(async () => {
        code = await this.#run(words);
      });
      if (code < 2) this.#lines.push({ words, output });
      await write(output);
      throw new Leave();
    }).catch((error) => {
      if (!(error instanceof Leave)) throw error;
    });
    return code;
  }

  /** @throws FERRIS_CONFLICT if a value that was read has changed */
  async commit(): Promise<void> {
    await this.#inOne(async () => {
      const changed = await this.#again();
      if (changed === undefined) return;
      const message = `"${changed.words.join(' ')}" now returns a different result, so nothing was written; retry the transaction`;
      throw new FerrisError('FERRIS_CONFLICT', message);
    });
  }

  /** Replays all lines, and returns the first one whose output has changed. */
  async #again(): Promise<Line | undefined> {
    let changed: Line | undefined;
    for (const line of this.#lines) {
      const output = await written(async () => void (await this.#run(line.words)), true);
      if (!output.equals(line.output)) changed ??= line;
    }
    return changed;
  }

  async #inOne(run: () => Promise<void>): Promise<void> {
    const database = await this.#session.writing();
    await database.transact(async (tx: Transaction) => {
      this.#session.transaction = tx;
      try {
        await run();
      } finally {
        this.#session.transaction = undefined;
      }
    });
  }
}
