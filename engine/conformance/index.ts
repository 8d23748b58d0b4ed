// `ferrisdb/conformance`, which checks a storage backend against the rules in env/files.ts. A case
// is a name and a function, so it runs under any test runner or none, in Node, a page or a worker.

import { FerrisError } from '../base/errors.ts';
import type { FilesSource } from '../env/files.ts';
import { access } from './access.ts';
import { database, keepsAcknowledgedWrites, keepsDirectory, survivesCrashes } from './database.ts';
import { durability } from './durability.ts';
import { survivesFullDisk } from './full-disk.ts';
import { large } from './large.ts';
import { type Case, mounted } from './suite.ts';

export interface ConformanceOptions<Source> {
  /** The capacity of a small disk, of at least 1 MiB. One case fills it, and larger ones are omitted. */
  readonly capacityBytes?: number | undefined;
  /**
   * Simulates a power cut while `source` is mounted: discards the data that is not durable, and
   * releases the lock. Without it, no case can detect a sync that persists nothing.
   */
  readonly crash?: ((source: Source) => unknown) | undefined;
}

export interface ConformanceCase {
  readonly name: string;
  /** Rejects with an error that describes the violation. */
  run(): Promise<void>;
}

const CAPACITY_BYTES_MIN = 1 << 20;
const CAPACITY_BYTES_MAX = 1 << 28;
const TIMEOUT_SECONDS = 90;

/**
 * Returns the cases that a storage backend must pass. Run them one at a time.
 * @param create returns an empty backend. Each case calls it once, and destroys the result.
 * @throws FERRIS_INVALID_ARGUMENT
 */
export function filesConformance<Source extends FilesSource<string>>(
  create: () => Source | Promise<Source>,
  { capacityBytes, crash }: ConformanceOptions<Source> = {},
): ConformanceCase[] {
  if (typeof create !== 'function')
    throw invalid('takes a function that returns a backend, such as () => memoryFiles()');
  const cases: Case<Source>[] = [access, durability, large, database]
    .flatMap((suite) => suite.cases)
    .filter(({ neededBytes = 0 }) => neededBytes <= (capacityBytes ?? neededBytes));
  if (capacityBytes !== undefined) {
    if (!(capacityBytes >= CAPACITY_BYTES_MIN && capacityBytes <= CAPACITY_BYTES_MAX))
      throw invalid('takes a capacityBytes from 1 MiB to 256 MiB; omit it for a larger disk');
    cases.push({
      name: 'a full disk rejects whole appends and keeps the durable data',
      run: (source) => survivesFullDisk(source, capacityBytes),
    });
  }
  if (crash !== undefined)
    cases.push(
      {
        name: 'durable data survives a power cut',
        run: (source) => survivesCrashes(source, () => crash(source)),
      },
      {
        name: 'a directory sync survives a power cut',
        run: (source) => keepsDirectory(source, () => crash(source)),
      },
      {
        name: 'a database keeps its acknowledged writes through power cuts',
        run: (source) => keepsAcknowledgedWrites(source, () => crash(source)),
      },
    );
  return cases.map(({ name, run }) => ({
    name,
    run: async () => withTimeout(onEmpty(await create(), run)),
  }));
}

async function onEmpty<Source extends FilesSource<string>>(
  source: Source,
  run: Case<Source>['run'],
): Promise<void> {
  if ((await mounted(source, (files) => files.list())).length > 0)
    throw invalid(`deletes its files, but "${source.name}" is not empty; use a new location`);
  try {
    await run(source);
  } catch (error) {
    await empty(source).catch(() => {}); // report the original error
    throw error;
  }
  await empty(source);
}

/** `destroy` may keep the files whose names a database does not use, as `nodeFiles` does. */
async function empty(source: FilesSource<string>): Promise<void> {
  await source.destroy();
  await mounted(source, (files) => {
    for (const name of files.list()) files.delete(name);
  });
  await source.destroy();
}

function withTimeout(running: Promise<void>): Promise<void> {
  return new Promise((resolve, reject) => {
    const message = `no result after ${TIMEOUT_SECONDS} seconds; check that every promise settles and that onDurable is called`;
    const timer = setTimeout(() => reject(new Error(message)), TIMEOUT_SECONDS * 1000);
    running.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

function invalid(problem: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', `filesConformance ${problem}`);
}
