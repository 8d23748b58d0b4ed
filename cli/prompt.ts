// The interactive prompt of `ferrisdb DIR`. It runs one command per line and keeps the database
// open.
//
//     data> put order/1 "two coffees"
//     data> get order/1
//
// The lines between `transact` and `commit` form a transaction (typed-transaction.ts). History is
// saved between runs, and Tab completes commands and keys. Piped input is run without prompts.
// No user can react to an error in it, so a line that fails also aborts its transaction.

import { basename, resolve } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { FerrisError } from '../engine/base/errors.ts';
import { call, DONE, explain, FAILED } from './call.ts';
import { COMMANDS } from './commands.ts';
import { HISTORY_LINES, readHistory, remember } from './history.ts';
import { interrupt, isTerminating } from './interrupt.ts';
import type { Session } from './session.ts';
import { counted, printable, tell, warn } from './terminal.ts';
import { TypedTransaction } from './typed-transaction.ts';

const COMPLETIONS_MAX = 50;
/** Several times the length of the largest key and value in hexadecimal. */
const LINE_BYTES_MAX = 1 << 26;

/** Runs lines until the input ends. Resolves with the exit code of the last command that failed. */
export async function prompt(session: Session): Promise<number> {
  // A new database is created by the first write.
  if (session.exists) await (session.mayWrite ? session.writing() : session.reading());
  const isTerminal = process.stdin.isTTY === true;
  const commands = new Lines(session, isTerminal);
  const name = printable(basename(resolve(session.directory)));
  const history = isTerminal ? readHistory() : [];
  const lines = createInterface({
    input: process.stdin,
    output: process.stdout,
    terminal: isTerminal,
    prompt: isTerminal ? `${name}> ` : '',
    history: history.toReversed(),
    historySize: HISTORY_LINES,
    completer: (line: string) => complete(session, line),
  });
  session.prompt = lines;
  let failure: FerrisError | undefined;
  if (!isTerminal)
    onLongLine((error) => {
      failure = error;
      lines.close();
    });
  // Ctrl+C cancels a running import, export, backup or restore. Otherwise it closes the prompt.
  lines.on('SIGINT', () => {
    if (!interrupt()) lines.close();
  });
  if (isTerminal) tell(`${session.state}. "help" lists the commands, Ctrl+D ends.`);
  let code = DONE;
  // The input can end while its last command is still running.
  let isOpen = true;
  lines.once('close', () => {
    isOpen = false;
  });
  lines.prompt();
  for await (const line of lines) {
    if (/^\s*(exit|quit|\.exit|\.quit)\s*$/.test(line)) break;
    if (isTerminal && line.trim() !== '') remember(line);
    code = (await commands.run(line)) || code;
    if (isTerminating()) break;
    if (isTerminal) lines.setPrompt(commands.transaction ? `${name}*> ` : `${name}> `);
    if (isOpen) lines.prompt();
  }
  lines.close();
  if (failure !== undefined) throw failure;
  if (commands.transaction === undefined) return code;
  const message = 'the input ended before "commit"; the transaction was discarded';
  if (!isTerminal && commands.transaction.hasWrites)
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  warn(message);
  return code;
}

/** Watches the length of the line that readline is collecting, because it has no limit itself. */
function onLongLine(fail: (error: FerrisError) => void): void {
  let lineBytes = 0;
  process.stdin.on('data', (chunk: Buffer) => {
    const end = Math.max(chunk.lastIndexOf('\n'), chunk.lastIndexOf('\r'));
    lineBytes = end < 0 ? lineBytes + chunk.length : chunk.length - end - 1;
    if (lineBytes <= LINE_BYTES_MAX) return;
    const message = `a line is over the limit of ${counted(LINE_BYTES_MAX, 'byte')}; write one command on each line, or use import`;
    fail(new FerrisError('FERRIS_TOO_LARGE', message));
  });
}

class Lines {
  readonly #session: Session;
  readonly #isTerminal: boolean;
  #transaction: TypedTransaction | undefined;

  constructor(session: Session, isTerminal: boolean) {
    this.#session = session;
    this.#isTerminal = isTerminal;
  }

  get transaction(): TypedTransaction | undefined {
    return this.#transaction;
  }

  async run(line: string): Promise<number> {
    const code = await this.#do(line).catch((error: unknown) => explain(error));
    if (code !== FAILED || this.#isTerminal) return code;
    // The lines after a mistyped `transact` must not commit one by one.
    if (/^\s*transact\b/.test(line)) this.#transaction ??= this.#begin();
    if (this.#transaction !== undefined) this.#transaction.isAborted = true;
    return code;
  }

  async #do(line: string): Promise<number> {
    const words = wordsOf(line);
    if (words.length === 0) return DONE;
    const transaction = this.#transaction;
    const isAlone = words.length === 1;
    if (transaction === undefined) {
      if (!isAlone || words[0] !== 'transact') return call(this.#session, words);
      this.#transaction = this.#begin();
      tell('Transaction started. Use get, put, delete, scan and count, then "commit" or "cancel".');
      return DONE;
    }
    if (isAlone && (words[0] === 'commit' || words[0] === 'cancel')) {
      this.#transaction = undefined;
      if (words[0] === 'commit') await transaction.commit();
      return DONE;
    }
    return transaction.add(words);
  }

  #begin(): TypedTransaction {
    return new TypedTransaction(this.#session, (words) => call(this.#session, words));
  }
}

/**
 * Splits a line into words like a shell: quotes preserve spaces, and \ escapes the next character.
 * @throws FERRIS_INVALID_ARGUMENT for an unterminated quote
 */
function wordsOf(line: string): string[] {
  const words = line.match(/(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^\s"'\\])+|["'\\]/g) ?? [];
  return words.map((word) => {
    if (/^["'\\]$/.test(word))
      throw new FerrisError(
        'FERRIS_INVALID_ARGUMENT',
        `unterminated ${word}; to use it literally, write \\${word}`,
      );
    return word.replace(
      /"((?:\\.|[^"\\])*)"|'([^']*)'|\\(.)/g,
      (_, double?: string, single?: string, one?: string) =>
        double?.replace(/\\(.)/g, '$1') ?? single ?? one ?? '',
    );
  });
}

async function complete(session: Session, line: string): Promise<[string[], string]> {
  const word = /\S*$/.exec(line)![0];
  if (word === line.trimStart()) return [COMMANDS.filter((name) => name.startsWith(word)), word];
  if (!session.exists || !/^\s*(get|put|delete)\s/.test(line)) return [[], word];
  const database = await session.reading();
  const entries = await database.scan({ prefix: word, limit: COMPLETIONS_MAX }).all();
  // Keys with special characters are skipped, because the typed prefix would have to be quoted.
  return [entries.map(([key]) => printable(key)).filter((key) => /^[\w./:-]+$/.test(key)), word];
}
