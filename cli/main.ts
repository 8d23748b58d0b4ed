#!/usr/bin/env node
// The `ferrisdb` executable. In a clone, run: node cli/main.ts DIR COMMAND

import { explain } from './call.ts';
import { reraiseSignal } from './interrupt.ts';
import { run } from './run.ts';
import { onOutputClosed } from './terminal.ts';

// A reader such as `head` closes the pipe early, which is not an error. A full disk is.
process.stdout.on('error', (error: NodeJS.ErrnoException) =>
  error.code === 'EPIPE' ? onOutputClosed() : process.exit(explain(error)),
);
// A message that cannot be delivered changes neither the work nor the exit code.
process.stderr.on('error', () => {});

process.exitCode = await run(process.argv.slice(2));
reraiseSignal();
