// The sql command. It runs its argument or a piped script, and stops at the first error. On a
// terminal, it starts a prompt instead.

import { piecesOf } from '../../engine/sql/transfer/splitter.ts';
import { FerrisError } from '../../package/node.ts';
import { InputError } from '../import/row.ts';
import { decodeText } from '../import/text.ts';
import { withInput } from '../input.ts';
import type { Session } from '../session.ts';
import { sqlPrompt } from './prompt.ts';
import { Shell } from './shell.ts';

interface SqlOptions {
  readonly encoding?: string;
  readonly json?: boolean;
}

export async function runSql(
  session: Session,
  statements: string | undefined,
  { encoding, json: isJson = false }: SqlOptions,
): Promise<void> {
  if (statements !== undefined) {
    if (statements.trim() === '') throw invalid('the statement is empty');
    return runScript(new Shell(session, { isJson, confirms: true, isScript: true }), [statements]);
  }
  if (session.isPrompt) throw invalid('in this prompt, pass the statement: sql "SELECT 1"');
  if (process.stdin.isTTY) return sqlPrompt(session, isJson);
  const shell = new Shell(session, { isJson, confirms: false, isScript: true });
  try {
    await withInput('-', false, (input) => runScript(shell, decodeText(input, encoding)));
  } catch (error) {
    throw error instanceof InputError ? invalid(`line ${error.line}: ${error.message}`) : error;
  }
}

async function runScript(
  shell: Shell,
  chunks: Iterable<string> | AsyncIterable<string>,
): Promise<void> {
  for await (const piece of piecesOf(chunks)) {
    await shell.run(piece);
    if (shell.hasQuit) break;
  }
  if (shell.isInTransaction)
    throw invalid('the input ended before COMMIT; the transaction was discarded');
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
