// A cluster as a `Database`, with the methods that administer the cluster itself. `joinCluster`
// opens one by running a client in this thread on the real clock.
//
//     drive(coordinator(...)), drive(storageServer(...))     elsewhere, each with its files
//     const db = await joinCluster({ id: 100, coordinators: [1, 2, 3], channels });
//     await db.transact(async (tx) => ...);
//
// The simulator runs the same client; here drivers/driver.ts supplies its clock and network.

import { FerrisError } from '../../base/errors.ts';
import { optionsOf } from '../../base/options.ts';
import type { AdminCall, AdminResult } from '../../distributed/client/admin.ts';
import { type ClientCommand, ClientProgram } from '../../distributed/client/client-program.ts';
import { COMMIT_PATHS, type CommitPath } from '../../distributed/records.ts';
import { type Connected, type Driven, drive } from '../../drivers/driver.ts';
import { memoryFiles } from '../../env/files-memory.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { Backend } from '../backend.ts';
import { Database } from '../database.ts';
import {
  checkEncoding,
  type Encoding,
  type EncodingChoice,
  type KeyEncoding,
  type ValueEncoding,
} from '../encoding.ts';
import type { ByteStream } from '../streams.ts';
import {
  type ClusterVerifyOptions,
  type ClusterVerifyReport,
  verifyCluster,
} from './cluster-admin.ts';
import { ClusterBackend, COMMIT_RELATIVE_CLOCK } from './cluster-backend.ts';
import {
  type ClusterClient,
  closed,
  type JsonTransport,
  jsonClient,
  noLeader,
  PendingRequests,
  refused,
  replaced,
  unknownOutcome,
} from './cluster-client.ts';
import type {
  ClusterRestoreOptions,
  ClusterRestoreReport,
  restoreCluster,
} from './cluster-restore.ts';
import {
  type AddressLookup,
  type ClusterStatus,
  type ClusterStatusOptions,
  clusterStatus,
} from './cluster-status.ts';

export type { ClusterStatus, CommitPath };

/** `connect` passes this function in, which keeps its code out of browser bundles. */
type Restorer = typeof restoreCluster;

export class ClusterDatabase<
  K extends KeyEncoding = 'bytes',
  V extends ValueEncoding = K,
> extends Database<K, V> {
  readonly #client: ClusterClient;
  readonly #backend: Backend;
  readonly #addressOf: AddressLookup | undefined;
  readonly #restore: Restorer | undefined;

  /**
   * Use `connect` or `joinCluster` rather than this constructor.
   * @param client the client, or a function that performs requests in their JSON form
   * @param end stops the client when the database is closed
   */
  constructor(
    encoding: (K & Encoding) | EncodingChoice<K, V>,
    client: ClusterClient | JsonTransport,
    end: () => Promise<void>,
    addressOf?: AddressLookup,
    restore?: Restorer,
  ) {
    const typed = typeof client === 'function' ? jsonClient(client) : client;
    const backend = new ClusterBackend('a cluster', typed, end);
    super(backend, encoding, undefined, COMMIT_RELATIVE_CLOCK);
    this.#client = typed;
    this.#backend = backend;
    this.#addressOf = addressOf;
    this.#restore = restore;
  }

  /**
   * Loads a backup into this cluster, which must be empty. The backup is verified first and then
   * committed in key order. If that stops partway, the error has a `progress` property, and
   * `{ resume: true }` finishes the restore. Available on databases returned by `connect`.
   * @throws FERRIS_EXISTS if the cluster is not empty; FERRIS_CORRUPTION; FERRIS_TOO_LARGE or
   *   FERRIS_UNSUPPORTED for an entry that a cluster cannot store; FERRIS_NO_QUORUM
   * @example
   * await db.restore(createReadStream('shop.backup'), { staging: nodeFiles('staging') });
   */
  async restore(stream: ByteStream, options: ClusterRestoreOptions): Promise<ClusterRestoreReport> {
    const self = this.self();
    if (self.#restore) return self.#restore(self.#backend, self.#client, stream, options);
    throw new FerrisError('FERRIS_UNSUPPORTED', 'restore requires connect(); use import instead');
  }

  /**
   * Returns the ranges and servers as the leader sees them, and the cluster's fault tolerance.
   * @throws FERRIS_NO_QUORUM, with a message that lists the voters that respond
   */
  async status(options?: ClusterStatusOptions): Promise<ClusterStatus> {
    const self = this.self();
    return clusterStatus(self.#client, self.#addressOf, options);
  }

  /**
   * Compares the replicas of each range at one version, while reads and writes continue. The report
   * is `valid` only if every replica was read and none differs from another.
   * @throws FERRIS_NO_QUORUM if no leader responds
   */
  override async verify(options?: ClusterVerifyOptions): Promise<ClusterVerifyReport> {
    const self = this.self();
    const known = optionsOf('verify', options, { onProgress: true });
    return verifyCluster(self.#client, self.#addressOf, known);
  }

  /**
   * Starts moving all replicas off a storage server; `status` shows the progress. With `isWanted`
   * false, the server accepts replicas again.
   * @throws FERRIS_NOT_FOUND, FERRIS_NO_QUORUM
   */
  async drain(node: NodeId, isWanted = true): Promise<void> {
    await this.self().#administer({ admin: 'drain', node, isWanted });
  }

  /**
   * Removes a storage server from the cluster. Drain it and stop it first.
   * @throws FERRIS_INVALID_ARGUMENT, FERRIS_NOT_FOUND, FERRIS_NO_QUORUM
   */
  async removeServer(node: NodeId): Promise<void> {
    if ((await this.self().#administer({ admin: 'remove', node })) === 'done') return;
    const message = `storage server ${node} was not removed; drain it and stop it first`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }

  /**
   * Makes exactly these nodes the voting coordinators. `status` lists the node IDs. New coordinators
   * must be running.
   * @throws FERRIS_INVALID_ARGUMENT, FERRIS_NO_QUORUM
   */
  async coordinate(nodes: readonly NodeId[]): Promise<void> {
    const voters = [...nodes];
    const result = await this.self().#administer({ admin: 'coordinate', nodes: voters });
    if (result === 'done') return;
    const message = `cannot make ${voters.join(', ')} the voters: a majority of them must be running as coordinators`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }

  /**
   * Sets the route of all commits. With `log-servers`, write throughput grows with the number of
   * servers, at about twice the latency. Leaving `direct` for the first time requires every server
   * to be running.
   * @throws FERRIS_INVALID_ARGUMENT, FERRIS_NO_QUORUM
   * @example
   * await db.setCommitPath('log-servers');
   */
  async setCommitPath(path: CommitPath): Promise<void> {
    if (!COMMIT_PATHS.includes(path)) {
      const message = `the commit path must be one of: ${COMMIT_PATHS.join(', ')}`;
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
    }
    await this.self().#administer({ admin: 'path', path });
  }

  async #administer(call: AdminCall): Promise<AdminResult> {
    const result = await this.#client.request({ type: 'administer', call });
    if (result === 'no answer') throw noLeader();
    if (result === 'no such server')
      throw new FerrisError(
        'FERRIS_NOT_FOUND',
        'no such storage server; status lists their node IDs',
      );
    if (typeof result === 'object')
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', result.rejected);
    return result;
  }
}

export type ClusterMembership<
  K extends KeyEncoding,
  V extends ValueEncoding = K & Encoding,
> = Connected & {
  /** The client's node ID, which no other client or server may have. */
  readonly id: NodeId;
  /** The voters. The caller may update the array in place when they change. */
  readonly coordinators: readonly NodeId[];
  /** The encoding of keys and values, as for `open`, or `{ keyEncoding, valueEncoding }`. */
  readonly encoding: (K & Encoding) | EncodingChoice<K, V>;
  /** A call that gets no response for this long fails with FERRIS_NO_QUORUM. Default 10 s. */
  readonly timeoutMs?: number | undefined;
  /** Supplies the addresses that `status` reports. */
  readonly addressOf?: AddressLookup | undefined;
  /** Returns the nodes that have addresses. `status` looks for non-voters among them. */
  readonly knownNodes?: (() => readonly NodeId[]) | undefined;
  /** Returns the latest reason for which a server refused this client. Timeouts then quote it. */
  readonly rejection?: (() => string | undefined) | undefined;
  /** Reports whether another cluster has taken this one's addresses, which ends every wait. */
  readonly isReplaced?: (() => boolean) | undefined;
  /** Adapts commits to servers of an earlier version. @internal */
  readonly olderServers?: ClusterClient['olderServers'];
  /** Implements `ClusterDatabase.restore`. */
  readonly restore?: Restorer | undefined;
};

const DEFAULT_TIMEOUT_MS = 10_000;
/** A watch has no deadline, so it checks at this interval whether the cluster has been replaced. */
const WATCH_CHECK_MS = 2000;

/** @throws FERRIS_INVALID_ARGUMENT unless `timeoutMs` is a positive number or undefined */
export function checkTimeout(timeoutMs: unknown): void {
  if (timeoutMs === undefined || (typeof timeoutMs === 'number' && timeoutMs > 0)) return;
  const message = 'timeoutMs must be a positive number of milliseconds, such as 10000';
  throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}

/** Returns the database that the servers store. Closing it closes the network. */
export async function joinCluster<K extends KeyEncoding, V extends ValueEncoding = K & Encoding>(
  membership: ClusterMembership<K, V>,
): Promise<ClusterDatabase<K, V>> {
  const { coordinators, network, addressOf, knownNodes, rejection, isReplaced, restore } =
    membership;
  checkTimeout(membership.timeoutMs);
  const timeoutMs = membership.timeoutMs ?? DEFAULT_TIMEOUT_MS;
  const encoding = checkEncoding(membership.encoding);
  const options = {
    coordinators,
    totalTimeoutTicks: timeoutMs * TICKS_PER_MS,
    // Message channels never duplicate a message.
    deliversAtMostOnce: network === undefined || network.deliversAtMostOnce === true,
  };
  const driven = drive((environment) => new ClientProgram(options, environment), {
    ...membership,
    volume: await memoryFiles().mount(),
  });
  const { olderServers } = membership;
  const client = {
    ...clientOf(driven, rejection, isReplaced),
    coordinators,
    knownNodes,
    olderServers,
  };
  return new ClusterDatabase(encoding, client, () => driven.stop(), addressOf, restore);
}

/** Returns the promise interface of a running `ClientProgram`. */
function clientOf(
  driven: Driven,
  rejection: (() => string | undefined) | undefined,
  isReplaced: (() => boolean) | undefined,
): ClusterClient {
  const send = (command: ClientCommand) => driven.command(command);
  const pending: PendingRequests = new PendingRequests({
    send: (id, request) => send({ id, request, respond: (value) => pending.resolve(id, value) }),
    cancel: (id) => send({ cancel: id }),
  });
  let hasEnded = false;
  driven.ended.then((error) => {
    hasEnded = true;
    pending.failAll(error ?? closed());
  });
  return {
    async request(request, signal) {
      if (hasEnded) throw closed();
      const isCommit = request.type === 'commit';
      const started = pending.start(request, signal);
      if (request.type === 'watch' && isReplaced !== undefined) {
        const timer = setInterval(() => {
          if (isReplaced() && pending.fail(started.id, replaced())) send({ cancel: started.id });
        }, WATCH_CHECK_MS);
        const stop = (): void => clearInterval(timer);
        started.response.then(stop, stop);
      }
      const response = await started.response.catch((cause: unknown) => {
        // The client may have sent the commit before it stopped.
        throw isCommit ? unknownOutcome(cause) : cause;
      });
      const reason = isTimeout(response) ? rejection?.() : undefined;
      if (reason === undefined) return response;
      const mayBeCommitted = isCommit && response === undefined;
      throw isReplaced?.() && !mayBeCommitted ? replaced() : refused(reason, mayBeCommitted);
    },
  };
}

/** Reports whether a response (requests.ts) means that the request reached its deadline. */
function isTimeout(response: unknown): boolean {
  const outcome = (response as { readonly outcome?: string } | undefined)?.outcome;
  if (outcome !== undefined) return outcome === 'no answer' || outcome === 'no effect';
  return response === undefined || response === 'no answer';
}
