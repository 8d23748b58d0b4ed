// A cluster as a `Database`, with the methods that administer the cluster itself.

import { FerrisError } from '../../base/errors.ts';
import type { AdminCall, AdminResult } from '../../distributed/client/admin.ts';
import type { NodeId } from '../../env/program.ts';
import { optionsOf } from '../arguments.ts';
import type { Backend } from '../backend.ts';
import { Database } from '../database.ts';
import type { Encoding, EncodingChoice, KeyEncoding, ValueEncoding } from '../encoding.ts';
import type { ByteStream } from '../streams.ts';
import { ClusterBackend } from './cluster-backend.ts';
import { type ClusterClient, type JsonTransport, jsonClient } from './cluster-client.ts';
import { noLeader } from './cluster-errors.ts';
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
import {
  type ClusterVerifyOptions,
  type ClusterVerifyReport,
  verifyCluster,
} from './cluster-verify.ts';

/** Expiry times are relative to the commit, so a transaction's clock always reads 0. */
export const COMMIT_RELATIVE_CLOCK = { nowMs: () => 0 };

export type { AddressLookup, ClusterStatus };

/** `connect` passes this function in, which keeps its code out of browser bundles. */
export type Restorer = typeof restoreCluster;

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
    const backend = new ClusterBackend('a cluster', typed, end).asBackend();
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
   * is `sound` only if every replica was read and none differs from another.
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
    const result = await this.self().#administer({ admin: 'coordinate', nodes: [...nodes] });
    if (result === 'done') return;
    const message = `cannot make ${nodes.join(', ')} the voters: a majority of them must be running as coordinators`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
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
