// `db.retainChanges` and `db.changeLog`, which control and describe the change log.

import { FerrisError } from '../base/errors.ts';
import { describeType, optionsOf } from '../base/options.ts';
import { formatPosition, type Retention } from '../lsm/change-log.ts';
import type { Administration } from './backend.ts';
import { TaskQueue } from './scheduling.ts';

/** The limits of the change log. An omitted limit keeps its current value, if there is one. */
export interface RetentionOptions {
  /** The size above which the oldest commits are discarded, at least 64 KiB. Default: 1 GiB. */
  readonly bytesMax?: number | undefined;
  /** The age at which a commit is discarded, at least one second. Default: 24 hours. */
  readonly ageMsMax?: number | undefined;
}

/** The extent of the change log. */
export interface ChangeLog {
  readonly retention: Retention;
  /** The earliest position that `changes` accepts. */
  readonly oldest: string;
  /** The position of the last durable commit. */
  readonly newest: string;
  /** The approximate size of the retained commits. */
  readonly bytes: number;
}

const DEFAULT_RETENTION: Retention = { bytesMax: 2 ** 30, ageMsMax: 86_400_000 };

/** A smaller limit was probably meant in another unit, such as megabytes or hours. */
const RETENTION_MIN: Retention = { bytesMax: 65_536, ageMsMax: 1000 };

/** A call reads the current limits before it sets them, so overlapping calls must take turns. */
const queues = new WeakMap<Administration, TaskQueue>();

/** See `Database.retainChanges`. */
export async function retainChanges(
  admin: Administration,
  options: RetentionOptions | false = {},
): Promise<void> {
  const queue = queues.get(admin) ?? new TaskQueue();
  queues.set(admin, queue);
  if (options === false) return queue.run(async () => admin.retainChanges(undefined));
  if (typeof options !== 'object' || options === null)
    throw invalid(`retainChanges accepts limits or false, not ${describeType(options)}`);
  const given = optionsOf('retainChanges', options, { bytesMax: true, ageMsMax: true });
  const bytesMax = checkLimit('bytesMax', given);
  const ageMsMax = checkLimit('ageMsMax', given);
  await queue.run(async () => {
    const current = (await admin.changeLog())?.retention ?? DEFAULT_RETENTION;
    await admin.retainChanges({
      bytesMax: bytesMax ?? current.bytesMax,
      ageMsMax: ageMsMax ?? current.ageMsMax,
    });
  });
}

/** See `Database.changeLog`. */
export async function changeLog(admin: Administration): Promise<ChangeLog | undefined> {
  const status = await admin.changeLog();
  if (status === undefined) return undefined;
  const { retention, oldest, newest, bytes } = status;
  return {
    retention: { ...retention },
    oldest: formatPosition(oldest),
    newest: formatPosition(newest),
    bytes,
  };
}

function checkLimit(name: keyof Retention, given: RetentionOptions): number | undefined {
  const limit = given[name];
  const min = RETENTION_MIN[name];
  if (limit === undefined || (Number.isSafeInteger(limit) && limit >= min)) return limit;
  throw invalid(`${name} must be an integer of at least ${min}, not ${String(limit)}`);
}

function invalid(message: string): FerrisError {
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
