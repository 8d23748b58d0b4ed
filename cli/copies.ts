// The backup and restore commands, which copy an entire database to and from one file.

import { FerrisError, restore } from '../package/node.ts';
import { type Input, withInput } from './input.ts';
import { interruptible } from './interrupt.ts';
import { isStandardOutput, writeOutput } from './output.ts';
import type { Session } from './session.ts';
import { counted, Progress, report } from './terminal.ts';

interface CopyOptions {
  readonly force?: boolean;
  readonly json?: boolean;
}

export async function backUp(session: Session, file: string, options: CopyOptions): Promise<void> {
  await session.reading(); // fails on a mistyped directory, which `writing` would create
  if (!session.mayWrite) {
    const message = `a backup flushes the database first, but ${session.directory} is read-only; use export, or back up a copy of the directory`;
    throw new FerrisError('FERRIS_READ_ONLY', message);
  }
  const database = await session.writing();
  const bytes = await writeOutput(file, withProgress(database.backup(), 'backup'), options.force);
  if (isStandardOutput(file)) return;
  await report(options, { bytes }, `${counted(bytes, 'byte')} in ${file}`);
}

export async function restoreInto(
  session: Session,
  file: string,
  options: CopyOptions,
): Promise<void> {
  const restored = await interruptible(() =>
    withInput(file, session.isPrompt, async (input) =>
      restore(withProgress(input.chunks, 'restore', input), await session.place()),
    ),
  );
  const summary = `restored ${counted(restored.bytes, 'byte')} to ${session.directory}`;
  await report(options, restored, summary);
}

async function* withProgress(
  chunks: AsyncIterable<Uint8Array>,
  label: string,
  input?: Input,
): AsyncGenerator<Uint8Array> {
  const progress = new Progress(label, 'byte');
  let bytes = 0;
  try {
    for await (const chunk of chunks) {
      bytes += chunk.length;
      progress.show(bytes, input?.fractionRead());
      yield chunk;
    }
  } finally {
    progress.end();
  }
}
