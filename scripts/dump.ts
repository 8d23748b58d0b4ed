// npm run dump -- FILE [--blocks] [--json] [--max LINES]
//
//   FILE          a log, table, manifest, superblock, Raft log or snapshot, even if it is renamed or
//                 damaged; or a directory, to list its files
//   --blocks      one line for each block, record or other part, without the bytes
//   --json        one line of JSON for each part: its tree of named byte ranges
//   --max LINES   the maximum number of lines
//
// In an installed package, use `ferrisdb DIR dump FILE`.

import { parseArgs } from 'node:util';
import { type DumpOptions, dump } from '../cli/dump.ts';

const USAGE = 'Usage: npm run dump -- FILE [--blocks] [--json] [--max LINES]';

/** Prints the message and exits. */
function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

function wanted(): { file: string; options: DumpOptions } {
  try {
    const { positionals, values } = parseArgs({
      allowPositionals: true,
      options: {
        blocks: { type: 'boolean', default: false },
        json: { type: 'boolean', default: false },
        max: { type: 'string', default: 'Infinity' },
      },
    });
    const [file] = positionals;
    const max = Number(values.max);
    if (file === undefined || positionals.length > 1 || !(max > 0)) return refuse(USAGE);
    return { file, options: { ...values, max } };
  } catch (error) {
    return refuse(`${(error as Error).message}\n${USAGE}`);
  }
}

const { file, options } = wanted();
// A reader such as `head` closes the pipe early, which is not an error.
process.stdout.on('error', () => process.exit(0));
await dump(file, undefined, options).catch((error) => refuse(error.message));
