// Runs the simulator off the main thread, so that no statement can freeze the page.

import type { SqliteSource } from '../../../../engine/sql/transfer/load/source.ts';
import { FerrisError } from '../../../kit/engine.ts';
import { progressPoster, serveCalls } from '../../../kit/play/worker-calls.ts';
import type { LabAction } from '../actions.ts';
import { bytesOf, type FileContents } from '../files.ts';
import { openDatabaseFile } from './database-file.ts';
import { withoutCode } from './outcome.ts';
import { Simulator } from './simulator.ts';

interface Request {
  readonly actions: readonly LabAction[];
  readonly files: ReadonlyMap<number, FileContents>;
}

const opened = new Map<number, Uint8Array | SqliteSource>();
const simulator = new Simulator(opened, progressPoster<string>());

async function open(contents: FileContents): Promise<Uint8Array | SqliteSource> {
  if (contents instanceof Uint8Array) return contents;
  const { database, wal } = contents;
  return openDatabaseFile(await bytesOf(database), wal && (await bytesOf(wal)));
}

const calls = {
  async run({ actions, files }: Request) {
    for (const { checksum } of actions.filter((action) => 'checksum' in action)) {
      const contents = files.get(checksum);
      if (contents !== undefined && !opened.has(checksum))
        opened.set(checksum, await open(contents));
    }
    return simulator.run(actions);
  },
};
export type Calls = typeof calls;

// The error of a statement becomes an event, so a `FerrisError` that arrives here is a file's.
serveCalls(calls, (error) =>
  error instanceof FerrisError
    ? `The file was not opened: ${withoutCode(error)}.`
    : `The simulation failed: ${(error as Error).message}.`,
);
