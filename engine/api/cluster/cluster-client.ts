// The promise interface through which a database handle sends requests to its client, and the
// errors with which those requests fail.
//
// FERRIS_NO_QUORUM covers every case in which the cluster is unavailable and nothing was written,
// because programs retry on that code. The message names the cause and the remedy.

import { FerrisError } from '../../base/errors.ts';
import { majorityOf } from '../../distributed/client/fault-tolerance.ts';
import { type JsonRequest, toJsonRequest } from '../../distributed/client/json-requests.ts';
import type { Rejection } from '../../distributed/client/leader.ts';
import type { Page, PageResult } from '../../distributed/client/range-read.ts';
import {
  type ClientRequest,
  isRejected,
  type Rejected,
  type ResponseTo,
} from '../../distributed/client/requests.ts';
import type { NodeId } from '../../env/program.ts';
import type { OlderServers } from './older-servers.ts';

export interface ClusterClient {
  /** The voters, as far as the client knows without asking the leader. */
  readonly coordinators?: readonly NodeId[];
  /** Returns the nodes in the client's address book, some of which may have left the cluster. */
  readonly knownNodes?: (() => readonly NodeId[]) | undefined;
  /** Absent if every server runs the client's own code, as in a simulation. */
  readonly olderServers?: OlderServers | undefined;
  /**
   * Performs a request. The client keeps the request's buffers, so the caller must not reuse them.
   * @param signal rejects the promise, and cancels the request if it is a watch
   */
  request<R extends ClientRequest>(request: R, signal?: AbortSignal): Promise<ResponseTo<R>>;
}

/** A function that performs requests in their JSON form. `new ClusterDatabase` accepts one. */
export type JsonTransport = (request: JsonRequest, signal?: AbortSignal) => Promise<unknown>;

export function jsonClient(transport: JsonTransport): ClusterClient {
  return {
    request: <R extends ClientRequest>(request: R, signal?: AbortSignal) =>
      transport(toJsonRequest(request), signal) as Promise<ResponseTo<R>>,
  };
}

/** Delivers requests to a client. */
interface RequestSender {
  send(id: number, request: ClientRequest): void;
  cancel(id: number): void;
}

interface Resolvers {
  resolve(response: unknown): void;
  reject(error: unknown): void;
}

/**
 * The requests that were sent to a client and have no response yet. Each has an ID and a promise.
 *
 *     start ──> send ──> ... ──> resolve: the promise resolves with the response
 *       └────── the signal aborts: the promise rejects, and the request is canceled
 */
export class PendingRequests {
  readonly #sender: RequestSender;
  readonly #pending = new Map<number, Resolvers>();
  #lastId = 0;

  constructor(sender: RequestSender) {
    this.#sender = sender;
  }

  get count(): number {
    return this.#pending.size;
  }

  has(id: number): boolean {
    return this.#pending.has(id);
  }

  /** Sends a request. Its promise settles when `resolve` or `fail` is called with its ID. */
  start<R extends ClientRequest>(
    request: R,
    signal?: AbortSignal,
  ): { id: number; response: Promise<ResponseTo<R>> } {
    const id = ++this.#lastId;
    const response = new Promise<ResponseTo<R>>((resolve, reject) => {
      signal?.throwIfAborted();
      this.#pending.set(id, { resolve, reject });
      signal?.addEventListener('abort', () => {
        if (this.fail(id, signal.reason)) this.#sender.cancel(id);
      });
      this.#sender.send(id, request);
    });
    return { id, response };
  }

  resolve(id: number, response: unknown): void {
    this.#pending.get(id)?.resolve(response);
    this.#pending.delete(id);
  }

  /** Rejects a request. Returns false if it has already ended. */
  fail(id: number, error: unknown): boolean {
    this.#pending.get(id)?.reject(error);
    return this.#pending.delete(id);
  }

  failAll(error: unknown): void {
    for (const id of [...this.#pending.keys()]) this.fail(id, error);
  }
}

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

export function tooLarge(what: string, sizeBytes: number, bytesMax: number): FerrisError {
  const message = `a ${what} of ${sizeBytes} bytes is over the limit of ${bytesMax} of a cluster; split it`;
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

export function replaced(): FerrisError {
  const message =
    'the cluster has been restored or replaced since this client connected; nothing was written; connect again';
  return new FerrisError('FERRIS_NO_QUORUM', message, { replaced: true });
}

/** Returns the error for a read that failed. `hold` is set if its version was held. */
export function readFailed(
  { outcome, replicas }: Exclude<PageResult, Page>,
  hold: number | undefined,
): FerrisError {
  if (outcome === 'too old') return hold === undefined ? tooOld() : holdLost();
  return replicas ? noReplica(replicas) : noResponse();
}

function noReplica(nodes: readonly NodeId[]): FerrisError {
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

function holdLost(): FerrisError {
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
