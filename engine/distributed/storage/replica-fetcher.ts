// Copies a range from other replicas while the server continues to follow the log.
//
//     range      |#######|........... |         # copied        . remaining
//     1  request the next page at the newest locally applied version
//     2  buffer the writes that are applied while the request is in flight
//     3  write the page, and then the buffered writes, in one batch
//
// 1. Each page ends up as if it had been on this server all along. Reading it at any other version
//    would lose writes or apply them twice.
// 2. The replica can serve reads only from the version at which its last page arrived.
// 3. The server proposes `serve` once the whole replica is durable. The record names the version of
//    the join, so a delayed proposal cannot apply to a later replica.
// 4. On a slow link, pages are limited to what arrives in about a second, which bounds the buffer.

import { equalBytes } from '../../base/bytes.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { Batch } from '../../lsm/batch.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import type { DatabaseClient } from '../client/database-client.ts';
import { NO_LIMIT, unreadPart } from '../client/range-read.ts';
import { LARGE_PAGE_BYTES } from '../client/transfers.ts';
import type { TailWrites } from '../coordinator/tail.ts';
import type { ReadPoint } from '../messages.ts';
import type { ServerId } from '../records.ts';
import { applyWrites } from './apply-writes.ts';
import type { RangeReplicas, StoredReplica } from './range-replicas.ts';

/** The storage server, as the fetcher sees it. */
interface Host {
  readonly node: NodeId;
  id(): ServerId | undefined;
  /** Returns the newest applied version. */
  readPoint(): ReadPoint;
  /** Reports whether the writes up to this sequence number are durable. */
  isDurable(sequence: number): boolean;
  /** Writes a batch, and returns its last sequence number. */
  write(fill: (batch: Batch) => void): number;
}

/** The intended duration of a page (rule 4). */
const PAGE_TICKS = 1_000 * TICKS_PER_MS;

export class ReplicaFetcher {
  readonly #client: DatabaseClient;
  readonly #replicas: RangeReplicas;
  readonly #host: Host;
  /** The writes applied since the pending request was sent. Undefined if none is in flight. */
  #since: TailWrites[] | undefined;
  #isClaiming = false;
  /** The maximum number of entries in the next page. */
  #limit = NO_LIMIT;
  /** The last sequence number of the most recently written page. */
  #writtenTo: number;

  /** @param writtenTo the store's last sequence number at startup */
  constructor(client: DatabaseClient, replicas: RangeReplicas, host: Host, writtenTo: number) {
    this.#writtenTo = writtenTo;
    this.#client = client;
    this.#replicas = replicas;
    this.#host = host;
  }

  /** Buffers the writes of an applied version if a request is in flight. */
  buffer(writes: TailWrites): void {
    this.#since?.push(writes);
  }

  /** Requests the next page, and proposes `serve` for a replica that is complete and durable. */
  advance(): void {
    const replica = this.#replicas.incomplete;
    if (replica !== undefined && this.#since === undefined) this.#requestPage(replica);
    const complete = this.#replicas.unclaimed;
    if (complete !== undefined && !this.#isClaiming && this.#host.isDurable(this.#writtenTo))
      this.#claim(complete);
  }

  #requestPage(replica: StoredReplica): void {
    this.#since = [];
    const { start, copiedTo = start, end } = replica;
    const range = { start: copiedTo, end, reverse: false, limit: this.#limit };
    const sentAtTicks = this.#client.nowTicks;
    const options = { form: 'stored', without: this.#host.node } as const;
    this.#client.read({ ...range, ...options }, this.#host.readPoint(), (result) => {
      const since = this.#since as TailWrites[];
      this.#since = undefined;
      if (result.outcome !== 'ok') return;
      const { count, span: rest } = unreadPart(range, result);
      this.#adjustLimit(count, result.entries.length, this.#client.nowTicks - sentAtTicks);
      const now = this.#replicas.incomplete;
      // The range map may have changed while the request was in flight.
      const isWanted =
        now?.joined === replica.joined &&
        equalBytes(now.start, start) &&
        equalBytes(now.copiedTo as Uint8Array, copiedTo);
      if (isWanted) this.#writePage(now, result.entries, rest, since);
    });
  }

  /** The duration of a small page is mostly latency, so it says nothing about the bandwidth. */
  #adjustLimit(count: number, sizeBytes: number, ticks: number): void {
    const fitting = Math.ceil((count * PAGE_TICKS) / Math.max(1, ticks));
    this.#limit = Math.min(sizeBytes < LARGE_PAGE_BYTES ? 2 * this.#limit : fitting, NO_LIMIT);
  }

  #writePage(
    replica: StoredReplica,
    entries: Uint8Array,
    rest: KeySpan | undefined,
    since: readonly TailWrites[],
  ): void {
    const part = { start: replica.copiedTo as Uint8Array, end: rest?.start ?? replica.end };
    this.#writtenTo = this.#host.write((batch) => {
      applyWrites({ batch: entries, openEnded: [] }, [part], batch);
      for (const writes of since) applyWrites(writes, [part], batch);
      this.#replicas.advance(replica, rest?.start, this.#host.readPoint().version, batch);
    });
  }

  #claim({ start, joined }: StoredReplica): void {
    this.#isClaiming = true;
    const server = this.#host.id() as ServerId;
    this.#client.propose({ type: 'serve', start, server, joined }, () => {
      // Pause before another proposal, so that the log can deliver the result of this one.
      this.#client.calls.later(this.#client.nowTicks, () => {
        this.#isClaiming = false;
      });
    });
  }
}
