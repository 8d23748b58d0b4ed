// What can go wrong with a cluster as a database, each with what to do about it.

import { FerrisError } from '../base/errors.ts';
import { COMMIT_BYTES_MAX } from '../distributed/records.ts';

export function tooLarge(sizeBytes: number): FerrisError {
  const message = `a commit of ${sizeBytes} bytes is over the limit of ${COMMIT_BYTES_MAX} of a cluster; split it`;
  return new FerrisError('FERRIS_TOO_LARGE', message);
}

export function closed(): FerrisError {
  return new FerrisError('FERRIS_CLOSED', 'this database is closed; open it again to go on');
}

export function noAnswer(): FerrisError {
  const message = 'the cluster has not answered; nothing was written, try again when it is well';
  return new FerrisError('FERRIS_NO_QUORUM', message);
}

export function tooOld(): FerrisError {
  const message = 'what it read is older than the cluster remembers; begin again, and be quicker';
  return new FerrisError('FERRIS_TOO_OLD', message);
}

export function heldNoMore(): FerrisError {
  const message =
    'the cluster doesn’t have this version any more; begin again (its servers have started anew, or hold too many versions, or nobody has read from it for a day)';
  return new FerrisError('FERRIS_TOO_OLD', message);
}

export function unknownOutcome(cause?: unknown): FerrisError {
  const message =
    'the transaction may be committed, or may yet be: the cluster stopped answering; look for what it wrote before you try again';
  return new FerrisError('FERRIS_UNKNOWN_OUTCOME', message, {}, cause);
}

export function released(): FerrisError {
  return new FerrisError('FERRIS_CLOSED', 'this snapshot was released; take a new one');
}
