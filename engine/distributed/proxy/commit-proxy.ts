// A commit proxy, which turns many requests from clients into few requests to the leader.
//
//     commits ──> queue ──> batch ──> stored on every log server ──> proposed without values
//                             └─────> no log servers, or a failure ──> proposed with values
//
// 1. No timer closes a batch. Commits wait only while the previous batch is in flight, so batches
//    grow with the load. A second batch in flight would halve their size, and gains no throughput.
// 2. The proxy relays decisions and never makes one. It keeps nothing on disk and retries nothing:
//    after a refusal, a client sends its commit to the leader (client/proxy-route.ts).
//
// Unlike FoundationDB's commit proxy, it neither assigns versions nor consults resolvers, and it also
// does the job of a GRV proxy. PROTOCOL.md has the rules (29 to 33).

import { type NodeEnvironment, type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { Sender } from '../../wire/outbox.ts';
import type { Call } from '../client/calls.ts';
import type { Done } from '../client/context.ts';
import type { DatabaseClient } from '../client/database-client.ts';
import { requestOnce } from '../client/request-once.ts';
import { batchName, encodeContents, withoutValues } from '../commit-batch.ts';
import { readRecord } from '../coordinator/read-record.ts';
import { committedAt } from '../coordinator/state.ts';
import type { DatabaseMessage, MessageOf, Refusal } from '../messages.ts';
import { type Commit, encodeRecord, type StoredBatch, type Version } from '../records.ts';
import { ProxyOffers } from './proxy-offers.ts';

interface Request {
  readonly from: NodeId;
  readonly request: number;
}

interface QueuedCommit extends Request {
  readonly commit: Commit;
  readonly sizeBytes: number;
}

const BATCH_BYTES = 512 << 10;
/** The limit on the commits of one batch. A versionstamp has two bytes for the position. */
const BATCH_COMMITS_MAX = 1_000;
/** Commits are refused while this much is queued. */
const QUEUE_BYTES_MAX = 8 << 20;
/** The wait for the leader's decision, in timeouts: 1.5 s by default. */
const PROPOSE_TIMEOUTS = 6;
/** A log server that has failed is avoided until the leader would have noticed: 4 s by default. */
const AVOID_TIMEOUTS = 16;
const ACKNOWLEDGE_TICKS = 100 * TICKS_PER_MS;

export class CommitProxy {
  readonly #client: DatabaseClient;
  readonly #outbox: Sender<DatabaseMessage>;
  readonly #environment: NodeEnvironment;
  readonly #offers: ProxyOffers;
  #proxies: readonly NodeId[] = [];
  #logServers: readonly NodeId[] = [];
  readonly #avoidUntilTicks = new Map<NodeId, number>();
  readonly #queue: QueuedCommit[] = [];
  #queueBytes = 0;
  #isInFlight = false;
  #proposal: { readonly leader: NodeId; abandon(): void } | undefined;
  #epoch: Version | undefined;
  #isOpening = false;
  #acknowledgeAtTicks = 0;
  #batchCount = 0;
  /** The newest version that the proxy has seen. */
  #basis: Version = 0;

  constructor(
    client: DatabaseClient,
    outbox: Sender<DatabaseMessage>,
    environment: NodeEnvironment,
  ) {
    this.#client = client;
    this.#outbox = outbox;
    this.#environment = environment;
    this.#offers = new ProxyOffers(outbox);
  }

  /** True if `startBatch` should be called, after the inputs that have already arrived. */
  get isBatchDue(): boolean {
    return this.#queue.length > 0 && !this.#isInFlight;
  }

  assign({ proxies, logServers, version }: MessageOf<'assigned'>): void {
    this.#proxies = proxies;
    this.#logServers = logServers;
    this.#basis = Math.max(this.#basis, version);
    if (this.#proposal?.leader !== this.#client.leader.node) this.#proposal?.abandon();
    if (logServers.length === 0 || this.#epoch !== undefined || this.#isOpening) return;
    this.#isOpening = true;
    this.#client.propose({ type: 'open' }, (decision) => {
      this.#isOpening = false;
      this.#epoch = decision?.version;
    });
  }

  handle(from: NodeId, message: MessageOf<'begin' | 'propose'>): void {
    const sender = { from, request: message.request };
    this.#offers.offer(this.#client.nowTicks, from, this.#proxies);
    if (this.#proxies.length === 0) this.#refuse(sender, 'busy');
    else if (message.type === 'begin') this.#begin(sender);
    else this.#enqueue(sender, message.record);
  }

  startBatch(): void {
    let count = 0;
    let bytes = 0;
    while (count < Math.min(this.#queue.length, BATCH_COMMITS_MAX) && bytes < BATCH_BYTES)
      bytes += (this.#queue[count++] as QueuedCommit).sizeBytes;
    const requests = this.#queue.splice(0, count);
    this.#queueBytes -= bytes;
    this.#isInFlight = true;
    this.#acknowledgeAtTicks = this.#client.nowTicks + ACKNOWLEDGE_TICKS;
    if (this.#epoch !== undefined && this.#hasLogServers) this.#store(requests, this.#epoch);
    else this.#propose(requests, undefined);
  }

  /** The client library already shares one request among its callers, by rule 31. */
  #begin({ from, request }: Request): void {
    this.#client.begin((readPoint) => {
      if (readPoint === undefined) this.#refuse({ from, request }, 'not leader');
      else this.#outbox.send(from, { type: 'begun', request, ...readPoint });
    });
  }

  #enqueue({ from, request }: Request, bytes: Uint8Array): void {
    this.#environment.meter?.('admit', 1);
    const commit = readRecord(bytes);
    if (commit?.type !== 'commit') this.#refuse({ from, request }, 'unreadable');
    else if (this.#queueBytes > QUEUE_BYTES_MAX) this.#refuse({ from, request }, 'busy');
    else {
      this.#queue.push({ from, request, commit, sizeBytes: bytes.length });
      this.#queueBytes += bytes.length;
    }
  }

  get #hasLogServers(): boolean {
    const isUsable = (node: NodeId): boolean =>
      this.#client.nowTicks >= (this.#avoidUntilTicks.get(node) ?? Number.NEGATIVE_INFINITY);
    return this.#logServers.length > 0 && this.#logServers.every(isUsable);
  }

  /** Sends a batch to every log server, and proposes it once all have responded or failed. */
  #store(requests: readonly QueuedCommit[], epoch: Version): void {
    const client = this.#client;
    const id = { epoch, number: ++this.#batchCount };
    const basis = this.#basis;
    const logServers = this.#logServers;
    const contents = encodeContents(requests.map(({ commit }) => commit));
    let stored: StoredBatch | undefined = { id, basis, logServers, sizeBytes: contents.length };
    let awaited = logServers.length;
    this.#environment.trace?.({ type: 'proxy.store', batch: batchName(id), logServers, contents });
    const message: Call['message'] = (request) => ({ type: 'store', request, id, basis, contents });
    for (const node of logServers)
      this.#request(requests, node, 1, message, (response) => {
        if (response?.type !== 'stored') {
          stored = undefined;
          this.#avoidUntilTicks.set(node, client.nowTicks + AVOID_TIMEOUTS * client.timeoutTicks);
        }
        if (--awaited === 0) this.#propose(requests, stored);
      });
  }

  #propose(
    requests: readonly QueuedCommit[],
    stored: StoredBatch | undefined,
    isResent = false,
  ): void {
    const { leader } = this.#client;
    if (leader.node === 0) {
      this.#fail(requests, isResent ? 'not leader' : 'busy');
      return;
    }
    const commits = requests.map(({ commit }) => (stored ? withoutValues(commit) : commit));
    const record = encodeRecord({ type: 'batch', stored, commits });
    const message: Call['message'] = (request) => ({ type: 'propose', request, record });
    const abandon = this.#request(requests, leader.node, PROPOSE_TIMEOUTS, message, (response) => {
      this.#proposal = undefined;
      if (response?.type === 'batch decided') this.#relay(requests, response);
      // The entry had no effect, because the log servers may have deleted the batch (rule 33).
      else if (response?.type === 'decided' && stored) this.#propose(requests, undefined, true);
      else if (response?.type === 'refused' && !isResent) this.#fail(requests, response.reason);
      else this.#fail(requests, 'not leader');
    });
    this.#proposal = { leader: leader.node, abandon };
  }

  /** While a batch advances over a slow link, the clients are told to keep waiting. */
  #request(
    requests: readonly Request[],
    node: NodeId,
    timeouts: number,
    message: Call['message'],
    done: Done<DatabaseMessage | undefined>,
  ): () => void {
    const client = this.#client;
    return requestOnce(client, node, timeouts * client.timeoutTicks, message, done, () => {
      if (client.nowTicks < this.#acknowledgeAtTicks) return;
      this.#acknowledgeAtTicks = client.nowTicks + ACKNOWLEDGE_TICKS;
      for (const { from, request } of [...requests, ...this.#queue])
        this.#outbox.send(from, { type: 'watching', request });
    });
  }

  #relay(requests: readonly Request[], { version, skipped }: MessageOf<'batch decided'>): void {
    this.#isInFlight = false;
    this.#basis = Math.max(this.#basis, version);
    const others = new Map(skipped);
    for (const [position, { from, request }] of requests.entries()) {
      const decision = others.has(position) ? others.get(position) : committedAt(version, position);
      if (decision !== undefined) this.#outbox.send(from, { type: 'decided', request, decision });
    }
  }

  /** The queued commits would probably fail in the same way, so they are refused at once. */
  #fail(requests: readonly Request[], reason: Refusal): void {
    this.#isInFlight = false;
    for (const request of requests) this.#refuse(request, reason);
    for (const request of this.#queue.splice(0)) this.#refuse(request, 'busy');
    this.#queueBytes = 0;
  }

  #refuse({ from, request }: Request, reason: Refusal): void {
    this.#outbox.send(from, { type: 'refused', request, reason, leader: 0 });
  }
}
