// npm run dump -- FILE [--blocks] [--json] [--max LINES]
//
//   FILE          a log, table, manifest, superblock, Raft log or snapshot, even if it is renamed or
//                 damaged; or a directory, to list its files
//   --blocks      one line for each block, record or other part, without the bytes
//   --json        one line of JSON for each part: its tree of named byte ranges
//   --max LINES   the maximum number of lines
//
// In an installed package, use `ferrisdb DIR dump FILE`.

import { dump } from '../cli/dump.ts';
import { parseArguments, usageError } from './arguments.mjs';

const { positionals, values } = parseArguments({
  allowPositionals: true,
  options: {
    blocks: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
    max: { type: 'string', default: 'Infinity' },
  },
});
const [file] = positionals;
if (file === undefined || positionals.length > 1) usageError('Specify one file or directory.');
const max = Number(values.max);
if (!(max > 0)) usageError(`--max must be a positive number, not "${values.max}"`);

// A reader such as `head` closes the pipe early, which is not an error.
process.stdout.on('error', () => process.exit(0));
await dump(file, undefined, { ...values, max }).catch((error) => usageError(error.message));
