// The backend for a store that runs in a worker or in another tab.
//
// The calls of one event-loop tick are sent in order in a single message (`MessageBatcher`).
// Consecutive writes with the same sync mode are merged into one call, as are consecutive gets. Any
// other request first sends the pending writes or gets, which preserves the order.
//
// Arguments are copied immediately, because the caller may reuse its buffers before the tick ends.

import { copyOf } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { viewOf } from '../../base/layout.ts';
import { entryCountOf } from '../../lsm/batch.ts';
import type { SyncMode } from '../../lsm/options.ts';
import {
  type Administration,
  type Backend,
  type BackendFacts,
  buildAdmin,
  type CommitRequest,
  type CommitResult,
  copyArgument,
  type SnapshotId,
  type Ticket,
  type WatchId,
} from '../backend.ts';
import { soon } from '../scheduling.ts';
import { LastWrites, openWithNotes, type PendingWrite } from './last-writes.ts';
import {
  bodyOf,
  type CallName,
  type Calls,
  joinGroup,
  type MethodName,
  type Methods,
  splitValues,
} from './protocol.ts';
import type { WorkerClient } from './worker-client.ts';

/** Writes that will be sent together at the end of the tick. */
interface PendingWrites {
  readonly sync: SyncMode | undefined;
  readonly payloads: Uint8Array[];
  readonly openEnded: readonly number[] | undefined;
  tickets?: Ticket[];
  readonly done: Promise<void>;
  readonly settle: (result: Promise<void>) => void;
}

export class RemoteBackend implements Backend {
  readonly facts: BackendFacts;
  readonly #client: WorkerClient;
  readonly #gets: GetBatcher;
  /** Undefined if the store runs in another tab, which outlives this page. */
  readonly #lastWrites: LastWrites | undefined;
  #pending: PendingWrites | undefined;
  #lastOwnSnapshot = 0;
  #closing: Promise<void> | undefined;

  /** Opens a database in a worker, which it ends on failure. @throws as `open` does */
  static async open(
    client: WorkerClient,
    request: Calls['open']['request'],
  ): Promise<RemoteBackend> {
    try {
      const { sequence, ...facts } = await openWithNotes(client, request);
      return new RemoteBackend(
        client,
        facts,
        new LastWrites(request.name, sequence, client.signal),
      );
    } catch (error) {
      client.end();
      throw error;
    }
  }

  constructor(client: WorkerClient, facts: BackendFacts, lastWrites?: LastWrites) {
    this.#lastWrites = lastWrites;
    this.facts = facts;
    this.#client = client;
    this.#gets = new GetBatcher(client);
    client.onRemoved = (failure) => this.#closeRemoved(failure);
  }

  /** Calls `listener` if the worker dies or stops responding. */
  onWorkerFailure(listener: () => void): void {
    this.#client.onFailure = listener;
  }

  readonly getMany = this.#stub('getMany');
  readonly has = this.#stub('has');
  readonly scanPage = this.#stub('scanPage');
  readonly openScan = this.#stub('openScan');
  readonly nextPage = this.#stub('nextPage');
  readonly watch = this.#stub('watch');
  readonly watchRange = this.#stub('watchRange');
  readonly snapshot = this.#stub('snapshot');
  readonly positionOf = this.#stub('positionOf');
  readonly receiptsOf = this.#stub('receiptsOf');
  readonly closeScan = this.#releaseStub('closeScan');
  readonly releaseSnapshot = this.#releaseStub('releaseSnapshot');

  readonly admin: Administration = {
    ...buildAdmin((name) => this.#stub(name)),
    setOptions: (options) => this.#call('setOptions', { ...options }),
    endImport: (id) => this.#call('endImport', id).then(() => this.#refreshSequence()),
    cancelImport: this.#releaseStub('cancelImport'),
    closeBackup: this.#releaseStub('closeBackup'),
    checkpoint: async () => {
      const message =
        'checkpoint is not supported for a store that runs in a worker; use backup and restore';
      throw new FerrisError('FERRIS_UNSUPPORTED', message);
    },
  };

  write(
    payload: Uint8Array,
    sync: SyncMode | undefined,
    openEnded?: readonly number[],
    ticket?: Ticket,
  ): Promise<void> {
    this.#gets.send();
    if (this.#pending?.sync !== sync || openEnded !== undefined) this.#sendWrites();
    const pending = (this.#pending ??= this.#startGroup(sync, openEnded));
    if (ticket !== undefined) (pending.tickets ??= [])[pending.payloads.length] = ticket;
    pending.payloads.push(payload);
    if (openEnded !== undefined) this.#sendWrites();
    return pending.done;
  }

  get(key: Uint8Array, snapshot: SnapshotId | undefined): Promise<Uint8Array | undefined> {
    this.#sendWrites();
    return this.#gets.add(key, snapshot);
  }

  commit(request: CommitRequest, sync: SyncMode | undefined): Promise<CommitResult> {
    const { writes, reads, touched } = request;
    const bytes = {
      writes: copyOf(writes),
      reads: copyOf(reads),
      touched: touched && copyOf(touched),
    };
    const copy = { ...request, ...bytes };
    const result = this.#call('commit', bodyOf('commit', [copy, sync]));
    return this.#track([copy], result, ({ versionstamp }) => {
      if (versionstamp === undefined || copy.openEnded !== undefined) return undefined;
      return Number(viewOf(versionstamp).getBigUint64(0)) + entryCountOf(copy.writes) - 1;
    });
  }

  cancelWatch(id: WatchId): void {
    if (!this.#client.ended) this.#call('cancelWatch', id).catch(() => {});
  }

  /** Uses negative IDs, because the IDs that the worker assigns are positive. */
  snapshotNow(): SnapshotId {
    const id = --this.#lastOwnSnapshot;
    // If this call fails, the reads that use the snapshot fail too.
    this.#call('snapshotNow', id).catch(() => {});
    return id;
  }

  reopenIfFailed(): void {
    this.#call('reopenIfFailed', undefined).catch(() => {});
  }

  close(): Promise<void> {
    this.#client.refuseWith(undefined);
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async crash(): Promise<void> {
    this.#client.refuseWith(undefined);
    this.#client.end();
  }

  /**
   * Ends the worker of a deleted database without waiting for the application. If the worker ended
   * after the site had new files, Chromium could delete those too (docs/decisions/0043).
   */
  #closeRemoved(failure: Error): void {
    if (this.#closing !== undefined) return;
    this.close().catch(() => {}); // the application's own `close` gets the same error
    this.#client.refuseWith(failure);
  }

  async #close(): Promise<void> {
    if (this.#client.ended) return;
    try {
      await this.#call('close', undefined);
    } finally {
      this.#client.end();
    }
  }

  #startGroup(sync: SyncMode | undefined, openEnded: readonly number[] | undefined): PendingWrites {
    const { promise: done, resolve: settle } = Promise.withResolvers<void>();
    const pending = { sync, payloads: [], openEnded, done, settle };
    soon(() => {
      if (this.#pending === pending) this.#sendWrites();
    });
    return pending;
  }

  #sendWrites(): void {
    const pending = this.#pending;
    if (pending === undefined) return;
    this.#pending = undefined;
    pending.settle(this.#sendGroup(pending));
  }

  async #sendGroup({ payloads, sync, openEnded, tickets }: PendingWrites): Promise<void> {
    const group = joinGroup(payloads);
    const result = this.#call('write', { group, sync, openEnded, tickets }, [group.buffer]);
    const request = payloads.map((writes, i) => ({ writes, openEnded, ticket: tickets?.[i] }));
    await this.#track(request, result, (sequence) => sequence);
  }

  /** Keeps the writes of a request in `#lastWrites` until its response arrives. */
  async #track<T>(
    request: readonly PendingWrite[],
    response: Promise<T>,
    sequenceOf: (result: T) => number | undefined,
  ): Promise<T> {
    this.#lastWrites?.sent(request);
    let sequence: number | undefined;
    try {
      const result = await response;
      sequence = sequenceOf(result);
      return result;
    } finally {
      this.#lastWrites?.answered(request, sequence);
      if (request[0]?.openEnded !== undefined) await this.#refreshSequence();
    }
  }

  /** Follows a change whose response has no sequence number, unless a pending write will get one. */
  async #refreshSequence(): Promise<void> {
    this.#sendWrites();
    if (!this.#lastWrites?.isEmpty) return;
    const response = this.#call('lastSequence', undefined);
    await this.#track([], response, (sequence) => sequence).catch(() => {});
  }

  /** Returns a function that calls a method of the backend on the other side. */
  #stub<N extends MethodName>(
    name: N,
  ): (...args: Parameters<Methods[N]>) => Promise<Calls[N]['response']> {
    return (...args) => this.#call(name, bodyOf(name, args.map(copyArgument) as typeof args));
  }

  /** Like `#stub`, for a method that frees a resource. The end of the worker frees all of them. */
  #releaseStub(name: MethodName): (id: number) => Promise<void> {
    return async (id) => {
      if (!this.#client.ended) await this.#call(name, id);
    };
  }

  #call<N extends CallName>(
    call: N,
    body: Calls[N]['request'],
    transfer: ArrayBufferLike[] = [],
  ): Promise<Calls[N]['response']> {
    this.#sendWrites();
    this.#gets.send();
    return this.#client.call(call, body, transfer);
  }
}

type Value = Uint8Array | undefined;

interface PendingGets {
  readonly snapshot: SnapshotId | undefined;
  readonly keys: Uint8Array[];
  readonly resolvers: ((value: Value | Promise<Value>) => void)[];
}

/**
 * Batches the gets of one event-loop tick into a single call to the worker. The cost of a message
 * grows with the number of objects in it, and 100 keys in one buffer are one object.
 *
 *     get a --+                                               +--> a
 *     get b --+--> joined keys --> worker --> joined values --+--> b
 *     get c --+                                               +--> c
 *
 * If the call fails, each get is retried separately, so a corrupt block fails only the gets that
 * read it.
 */
export class GetBatcher {
  readonly #client: WorkerClient;
  #pending: PendingGets | undefined;

  constructor(client: WorkerClient) {
    this.#client = client;
  }

  /** Queues a get, which is sent at the end of the tick or before the next other request. */
  add(key: Uint8Array, snapshot: SnapshotId | undefined): Promise<Value> {
    if (this.#pending?.snapshot !== snapshot) this.send();
    const pending = (this.#pending ??= this.#startBatch(snapshot));
    pending.keys.push(copyOf(key));
    return new Promise((resolve) => pending.resolvers.push(resolve));
  }

  /** Sends the queued gets now, so that they precede the next request. */
  send(): void {
    const pending = this.#pending;
    if (pending === undefined) return;
    this.#pending = undefined;
    if (pending.keys.length === 1) this.#sendEach(pending);
    else void this.#sendJoined(pending);
  }

  #startBatch(snapshot: SnapshotId | undefined): PendingGets {
    const pending: PendingGets = { snapshot, keys: [], resolvers: [] };
    soon(() => {
      if (this.#pending === pending) this.send();
    });
    return pending;
  }

  async #sendJoined(pending: PendingGets): Promise<void> {
    const { snapshot, resolvers } = pending;
    const keys = joinGroup(pending.keys);
    try {
      const found = await this.#client.call('getJoined', { keys, snapshot }, [keys.buffer]);
      const values = Array.isArray(found) ? found : splitValues(found);
      for (const [i, settle] of resolvers.entries()) settle(values[i]);
    } catch (error) {
      if (!this.#client.ended) this.#sendEach(pending);
      else for (const settle of resolvers) settle(Promise.reject(error));
    }
  }

  #sendEach({ keys, snapshot, resolvers }: PendingGets): void {
    for (const [i, settle] of resolvers.entries())
      settle(this.#client.call('get', bodyOf('get', [keys[i] as Uint8Array, snapshot])));
  }
}
