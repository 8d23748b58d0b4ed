// Runs the command in this process, and handles its output errors, exit code and signals.

import { explain } from './call.ts';
import { reraiseSignal } from './interrupt.ts';
import { run } from './run.ts';
import { onOutputClosed } from './terminal.ts';

export async function start(): Promise<void> {
  // A reader such as `head` closes the pipe early, which is not an error. A full disk is.
  process.stdout.on('error', (error: NodeJS.ErrnoException) =>
    error.code === 'EPIPE' ? onOutputClosed() : process.exit(explain(error)),
  );
  // A message that cannot be delivered changes neither the work nor the exit code.
  process.stderr.on('error', () => {});

  process.exitCode = await run(process.argv.slice(2));
  reraiseSignal();
}
