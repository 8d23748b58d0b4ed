// Runs one command and returns its exit code:
//
//     0   success
//     1   a negative result: the key does not exist, the database is damaged, or a recovery is incomplete
//     2   an error, described on standard error
//
// grep and diff use the same convention, so a script can tell "not found" from "could not search".

import { type Command, CommanderError } from 'commander';
import { checkArguments } from './arguments.ts';
import { programOf } from './commands.ts';
import { printFailure } from './failure.ts';
import type { Answer, Session } from './session.ts';

export const DONE = 0;
const NO = 1;
export const FAILED = 2;

/** Runs a command on the session's database. */
export function call(session: Session, given: readonly string[]): Promise<number> {
  const words = given[0] === 'help' ? [...given.slice(1), '--help'] : given;
  return execute((answer) => programOf(session, answer), words);
}

/** Builds a parser and runs it on `words`. */
export async function execute(
  build: (answer: Answer) => Command | Promise<Command>,
  words: readonly string[],
): Promise<number> {
  try {
    let code = DONE;
    const program = await build((isYes) => {
      code = isYes ? DONE : NO;
    });
    for (const command of [program, ...program.commands]) checkArguments(command);
    await program.parseAsync(words, { from: 'user' });
    return code;
  } catch (error) {
    return explain(error, words.includes('--json'));
  }
}

/** Prints an error and returns the exit code for it. */
export function explain(error: unknown, isJson = false): number {
  // Commander also throws after it has printed the help or the version.
  if (error instanceof CommanderError && error.exitCode === 0) return DONE;
  printFailure(error, isJson);
  return FAILED;
}
