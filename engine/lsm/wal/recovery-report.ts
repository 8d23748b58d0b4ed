// Recovery modes, the recovery report, and the error for a log that cannot be recovered.

import { FerrisError } from '../../base/errors.ts';
import type { LogVerdict } from '../../trace/events.ts';
import type { BadRecord } from './reader.ts';

/** Policies for handling invalid log records, with their descriptions. */
export const RECOVERY_MODES = {
  'tolerate-torn-tail': 'A torn tail ends the log; damage to durable bytes is an error.',
  absolute: 'Any invalid record is an error.',
  'point-in-time': 'Replay stops at the first invalid record; later logs are dropped.',
  'skip-corrupt': 'Invalid records are skipped, and all others are replayed.',
} as const;

export type RecoveryMode = keyof typeof RECOVERY_MODES;

/** The recovery results for one log. */
export interface LogReport {
  readonly log: number;
  readonly fileName: string;
  readonly sizeBytes: number;
  /** Offset after the last replayed record, or 0 if the log was not used at all. */
  readonly endBytes: number;
  /** Number of records replayed. */
  readonly records: number;
  readonly verdict: LogVerdict;
  /** The first invalid record. `corrupt` means that it had been durable or has valid checksums. */
  readonly bad?: Pick<BadRecord, 'offset' | 'reason'> & {
    readonly corrupt: boolean;
  };
  /** Number of valid records that were not replayed because of an earlier invalid one. */
  readonly droppedRecords: number;
  /** Number of bytes not replayed, readable or not. Excludes bytes after the declared end. */
  readonly droppedBytes: number;
}

/** The results of a recovery. */
export interface RecoveryReport {
  readonly mode: RecoveryMode;
  /** Oldest first. */
  readonly logs: readonly LogReport[];
  readonly records: number;
  /** True if this recovery dropped any bytes, whether or not they had been durable. */
  readonly lossy: boolean;
  /** True if data was lost that a power failure cannot explain; see `LogReport.bad`. */
  readonly lostDurableData: boolean;
  /** The last log that was used, or 0. The next log's header links to it and `lastEndBytes`. */
  readonly lastLog: number;
  readonly lastEndBytes: number;
}

const SALVAGE = `Restore a backup, or open with recovery mode 'point-in-time' to keep the earlier records, or 'skip-corrupt' to keep every readable record`;

/** Builds the error for an invalid record that the recovery mode does not tolerate. */
export function recoveryError(
  fileName: string,
  badRecord: BadRecord,
  corrupt: boolean,
): FerrisError {
  const { offset: offsetBytes, reason, cause } = badRecord;
  const what = `${fileName} has an invalid record at byte ${offsetBytes} (${reason})`;
  const message = `${what}, ${adviceOn(badRecord, corrupt)}`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file: fileName, offsetBytes }, cause);
}

function adviceOn({ reason }: BadRecord, corrupt: boolean): string {
  if (reason === 'payload refused') {
    return `although its checksums are valid, so it was written this way. ${SALVAGE}`;
  }
  if (corrupt) return `in data that had been durable. ${SALVAGE}`;
  return `in data that is not known to have been durable. Open with recovery mode 'tolerate-torn-tail' to discard it`;
}
