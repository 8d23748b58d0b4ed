#!/usr/bin/env node
// The `ferrisdb` executable. In a clone, run: node cli/main.ts DIR COMMAND

import { DONE, explain } from './call.ts';
import { reraiseSignal } from './interrupt.ts';
import { run } from './run.ts';

// A reader such as `head` closes the pipe early, which is not an error. A full disk is.
process.stdout.on('error', (error: NodeJS.ErrnoException) =>
  process.exit(error.code === 'EPIPE' ? DONE : explain(error)),
);

process.exitCode = await run(process.argv.slice(2));
reraiseSignal();
