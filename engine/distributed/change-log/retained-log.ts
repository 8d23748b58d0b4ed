// The coordinators' record of the change log: its limits, and enough about its contents to discard
// the oldest commits without reading them.
//
//     oldest
//       │ segment │ segment │ segment │ open segment       each with its size and its last commit
//
// 1. A segment is closed at 1/32 of either limit, so there are a few dozen of them.
// 2. The oldest segment is discarded when the log is too large, or when its last commit is too old.

import { Batch } from '../../lsm/batch.ts';
import { exceedsSize, type Position, type Retention } from '../../lsm/change-log.ts';
import { ByteWriter } from '../../wire/byte-cursor.ts';
import { converted, type Field, list, struct, u64, type ValueOf } from '../../wire/fields.ts';
import { retention, type Version } from '../records.ts';
import { logHeader, position } from './entries.ts';
import { HEADER_KEY, LOG_SPAN, partKey } from './keys.ts';

const SEGMENTS_PER_LIMIT = 32;
/** The approximate size of a version's key and summary. */
const VERSION_BYTES = 48;

type Segment = ValueOf<typeof segment>;
const segment = struct({ firstMs: u64(), last: position, bytes: u64() });

export class RetainedLog {
  retention: Retention;
  /** The version that last set the limits. */
  changed: Version;
  oldest: Position;
  readonly segments: Segment[];

  constructor(
    retention: Retention,
    changed: Version,
    oldest: Position,
    segments: readonly Segment[] = [],
  ) {
    this.retention = retention;
    this.changed = changed;
    this.oldest = oldest;
    this.segments = [...segments];
  }

  get bytes(): number {
    return this.segments.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** Records a version whose commits have this size. `index` is that of its last commit. */
  append(version: Version, index: number, timeMs: number, sizeBytes: number): void {
    const { bytesMax, ageMsMax } = this.retention;
    const newest = this.segments.at(-1);
    const isOpen =
      newest !== undefined &&
      (newest.bytes + sizeBytes) * SEGMENTS_PER_LIMIT <= bytesMax &&
      (timeMs - newest.firstMs) * SEGMENTS_PER_LIMIT <= ageMsMax;
    if (isOpen) this.segments.pop();
    const { firstMs, bytes } = isOpen ? newest : { firstMs: timeMs, bytes: 0 };
    const last = { log: this.oldest.log, version, index, timeMs };
    this.segments.push({ firstMs, last, bytes: bytes + sizeBytes + VERSION_BYTES });
  }

  /** Reports whether the oldest segment exceeds a limit at this cluster time. */
  isOverLimit(timeMs: number): boolean {
    const [first] = this.segments;
    if (first === undefined) return false;
    const isTooOld = timeMs - first.last.timeMs > this.retention.ageMsMax;
    return isTooOld || exceedsSize(this.retention, this.bytes, first.bytes);
  }

  /** Discards the segments that exceed a limit, and returns the writes that update the stored log. */
  enforce(timeMs: number): Batch {
    const start = partKey(this.oldest.version + 1);
    while (this.isOverLimit(timeMs)) this.oldest = (this.segments.shift() as Segment).last;
    const header = new ByteWriter(64);
    logHeader.write(header, this);
    const end = partKey(this.oldest.version + 1);
    return new Batch().deleteRange(start, end).put(HEADER_KEY, header.written);
  }
}

/** Returns the writes that delete a whole log. */
export function clearLog(): Batch {
  return new Batch().deleteRange(LOG_SPAN.start, LOG_SPAN.end);
}

/** The encoding of a log in a coordinator's snapshot. */
export const retainedLog: Field<RetainedLog> = converted(
  struct({ retention, changed: u64(), oldest: position, segments: list(segment) }),
  (log: RetainedLog) => log,
  (log) => new RetainedLog(log.retention, log.changed, log.oldest, log.segments),
);
