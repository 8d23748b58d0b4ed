// The sql command. It runs its argument or a piped script, and stops at the first error. On a
// terminal, it starts a prompt instead. A piped SQLite dump is passed to the load command.

import { FerrisError, isFerrisError } from '../../engine/base/errors.ts';
import { previewText } from '../../engine/base/file-text.ts';
import {
  foreignDumpError,
  isSqliteFile,
  startsLikeDump,
} from '../../engine/sql/transfer/load/recognize.ts';
import { piecesOf, type TextChunks } from '../../engine/sql/transfer/splitter.ts';
import { Failure } from '../failure.ts';
import { SpillFile } from '../import/spill-file.ts';
import { decodeText } from '../import/text.ts';
import { type Input, withInput } from '../input.ts';
import type { Session } from '../session.ts';
import { warn } from '../terminal.ts';
import { type LoadOptions, loadInput } from './load.ts';
import { isDump } from './piped-dump.ts';
import { sqlPrompt } from './prompt.ts';
import { Shell } from './shell.ts';

const CHUNK_BYTES = 1 << 16;

export async function runSql(
  session: Session,
  statements: string | undefined,
  options: LoadOptions,
): Promise<void> {
  if (statements !== undefined) {
    if (statements.trim() === '') throw invalid('the statement is empty');
    return runScript(new Shell(session, { ...options, confirms: true, isScript: true }), [
      statements,
    ]);
  }
  if (session.isPrompt) throw invalid('in this prompt, pass the statement: sql "SELECT 1"');
  if (process.stdin.isTTY) return sqlPrompt(session, options);
  await withInput('-', false, (input) => runPiped(session, input, options));
}

async function runPiped(session: Session, input: Input, options: LoadOptions): Promise<void> {
  if (isSqliteFile(input.head)) return loadInput(session, input, options);
  const { encoding } = options;
  const shell = new Shell(session, { ...options, confirms: false, isScript: true });
  const head = previewText(input.head, encoding);
  if (!startsLikeDump(head)) {
    // Another system's dump may have been edited so that it runs, so it is not rejected in advance.
    return runScript(shell, decodeText(input, encoding, warn)).catch((error: unknown) => {
      const isMalformed =
        isFerrisError(error, 'FERRIS_INVALID_ARGUMENT') ||
        (error instanceof Failure &&
          ['FERRIS_SQL_SYNTAX', 'FERRIS_UNSUPPORTED'].includes(error.code));
      throw (isMalformed && foreignDumpError(head)) || error;
    });
  }
  const spill = new SpillFile(session.temporaryDirectories);
  try {
    for await (const chunk of input.chunks) spill.append(chunk);
    if (await isDump(decodeText(replay(input, spill), encoding, () => {})))
      await loadInput(session, replay(input, spill), options);
    else await runScript(shell, decodeText(replay(input, spill), encoding, warn));
  } finally {
    spill.close();
  }
}

/** Returns the input again, from the file that it was copied to. */
function replay(input: Input, spill: SpillFile): Input {
  let offset = 0;
  async function* chunks(): AsyncGenerator<Uint8Array> {
    for (; offset < spill.sizeBytes; offset += CHUNK_BYTES)
      yield spill.read(offset, Math.min(CHUNK_BYTES, spill.sizeBytes - offset));
  }
  return { ...input, chunks: chunks(), fractionRead: () => offset / spill.sizeBytes };
}

async function runScript(shell: Shell, chunks: TextChunks): Promise<void> {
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
