// Recovery modes, the recovery report, and the error for a log that cannot be recovered.

import { FerrisError } from '../../base/errors.ts';
import type { LogVerdict } from '../../trace/events.ts';
import type { BadPlace } from './reader.ts';

/** Policies for handling invalid log records, with their descriptions. */
export const RECOVERY_MODES = {
  'tolerate-torn-tail': 'A torn tail ends the log; damage to durable bytes is an error.',
  absolute: 'Any bytes that are no record are an error.',
  'point-in-time': 'Everything from the first bad place on is dropped, later logs too.',
  'skip-corrupt': 'Damaged records are left out, and all others replayed.',
} as const;

export type RecoveryMode = keyof typeof RECOVERY_MODES;

/** The mode names on their own, so that bundles can omit the descriptions. */
export const RECOVERY_MODE_NAMES: readonly RecoveryMode[] = [
  'tolerate-torn-tail',
  'absolute',
  'point-in-time',
  'skip-corrupt',
];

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
  /** The first invalid record. `vouched` means that it had been durable or has valid checksums. */
  readonly bad?: Pick<BadPlace, 'offset' | 'reason'> & { readonly vouched: boolean };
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
  readonly vouchedLoss: boolean;
  /** The last log that was used, or 0. The next log's header links to it and `lastEndBytes`. */
  readonly lastLog: number;
  readonly lastEndBytes: number;
}

const SALVAGE = `Restore a copy, or open with recovery mode 'point-in-time' to keep what is before it, or 'skip-corrupt' to keep all that can be read`;

/** Builds the error for an invalid record that the recovery mode does not tolerate. */
export function recoveryRefused(fileName: string, place: BadPlace, vouched: boolean): FerrisError {
  const { offset: offsetBytes, reason, cause } = place;
  const what = `${fileName} holds no record at byte ${offsetBytes} (${reason})`;
  const message = `${what}, ${adviceOn(place, vouched)}`;
  return new FerrisError('FERRIS_CORRUPTION', message, { file: fileName, offsetBytes }, cause);
}

function adviceOn({ reason }: BadPlace, vouched: boolean): string {
  if (reason === 'payload refused') {
    return `though its checksums are right: these are the bytes that were written. ${SALVAGE}`;
  }
  if (vouched) return `and what was there had been durable. ${SALVAGE}`;
  return `and nothing says that what was there had ever been durable. Open with recovery mode 'tolerate-torn-tail' to do without it`;
}
