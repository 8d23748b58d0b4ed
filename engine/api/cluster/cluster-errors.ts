// The errors of a cluster client. Each message names the cause and the remedy.
//
// FERRIS_NO_QUORUM covers every case in which the cluster is unavailable and nothing was written,
// because programs retry on that code. The message tells the cases apart.

import { FerrisError } from '../../base/errors.ts';
import { majorityOf } from '../../distributed/client/fault-tolerance.ts';
import type { Rejection } from '../../distributed/client/leader.ts';
import { isRejected, type Rejected } from '../../distributed/client/requests.ts';
import { COMMIT_BYTES_MAX } from '../../distributed/records.ts';
import type { NodeId } from '../../env/program.ts';

const REJECTIONS: Record<Rejection, string> = {
  starting:
    'the cluster is still starting: it has a leader, but too few storage servers have joined; nothing was written; start the remaining servers and retry',
  busy: 'the leader is running but too busy to accept the request; nothing was written; reduce the load, check status for lagging servers, and retry',
  'back-pressure':
    'the leader is running but rejects writes until the storage servers catch up; nothing was written; check status for a server that is down or lagging, restart or replace it, and retry',
};

/** Returns a response, or throws if the leader rejected the request or the request timed out. */
export function accepted<T extends object>(
  response: T | Rejected | undefined,
  timeoutError: () => FerrisError,
): T {
  if (response === undefined) throw timeoutError();
  if (isRejected(response))
    throw new FerrisError('FERRIS_NO_QUORUM', REJECTIONS[response.rejection]);
  return response;
}

export function tooLarge(sizeBytes: number): FerrisError {
  const message = `a commit of ${sizeBytes} bytes is over the limit of ${COMMIT_BYTES_MAX} of a cluster; split it`;
  return new FerrisError('FERRIS_TOO_LARGE', message);
}

export function closed(): FerrisError {
  return new FerrisError('FERRIS_CLOSED', 'this database is closed; reopen it to continue');
}

export function noResponse(): FerrisError {
  const message =
    'the cluster did not respond in time; nothing was written; check that a majority of its servers are running and reachable, and retry';
  return new FerrisError('FERRIS_NO_QUORUM', message);
}

export interface ProbedVoter {
  readonly node: NodeId;
  readonly address: string | undefined;
  readonly isUp: boolean;
}

/** No leader responded to an administrative request. `voters` is empty if they were not probed. */
export function noLeader(voters: readonly ProbedVoter[] = []): FerrisError {
  const error = (message: string): FerrisError => new FerrisError('FERRIS_NO_QUORUM', message);
  if (voters.length === 0)
    return error(
      'no leader completed the request in time; check that a majority of the coordinators are running, and retry',
    );
  const [up, down] = [true, false].map((isUp) =>
    voters
      .filter((voter) => voter.isUp === isUp)
      .map(({ node, address }) => (address ? `node ${node} at ${address}` : `node ${node}`)),
  ) as [string[], string[]];
  const missing = majorityOf(voters.length) - up.length;
  const remedy =
    missing > 0
      ? `a majority needs ${missing} more, so restart the servers that are down or restore the network; if their directories are lost, see "ferrisdb recover --help"`
      : 'a majority responds to this client, so check the network between the servers, their disks and their logs';
  return error(
    `no leader responds (voters that respond: ${up.join(', ') || 'none'}; voters that do not: ${down.join(', ') || 'none'}); ${remedy}`,
  );
}

/** A request timed out, and a server had refused the client's connection for `reason`. */
export function refused(reason: string, mayBeCommitted: boolean): FerrisError {
  const outcome = mayBeCommitted ? 'the transaction may be committed' : 'nothing was written';
  const message = `the cluster did not respond in time, and a server refused this client (${reason}); ${outcome}; if the cluster was restored or replaced, connect again`;
  return new FerrisError(mayBeCommitted ? 'FERRIS_UNKNOWN_OUTCOME' : 'FERRIS_NO_QUORUM', message);
}

export function noReplica(nodes: readonly NodeId[]): FerrisError {
  const message = `no replica of the key range served the read (storage servers ${nodes.join(', ')}); check status, restart one of them, and retry`;
  return new FerrisError('FERRIS_NO_QUORUM', message);
}

export function unsupported(method: string): FerrisError {
  const message = `${method} is not available on a cluster, whose storage servers flush and compact their own files; use status to see sizes and health`;
  return new FerrisError('FERRIS_UNSUPPORTED', message);
}

export function tooOld(): FerrisError {
  const message = 'the cluster no longer keeps the read version; retry with a shorter transaction';
  return new FerrisError('FERRIS_TOO_OLD', message);
}

export function holdLost(): FerrisError {
  const message =
    'the cluster no longer holds this version (its servers restarted or hold too many versions, or it was not read for a day); start the read again';
  return new FerrisError('FERRIS_TOO_OLD', message);
}

export function unknownOutcome(cause?: unknown): FerrisError {
  const message =
    'the transaction may be committed, now or later, but the cluster did not confirm it in time; check for its writes before you retry';
  return new FerrisError('FERRIS_UNKNOWN_OUTCOME', message, {}, cause);
}

export function released(): FerrisError {
  return new FerrisError('FERRIS_CLOSED', 'this snapshot was released; take a new one');
}
