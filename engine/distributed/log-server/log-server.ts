// A log server, which holds the values of recent commits until the storage servers have persisted
// them, so that the coordinators' log needs only their keys.
//
//     store ──> appended ──> synced ──> stored
//     fetch ──> the committed writes to the caller's ranges
//
// 1. A batch is immutable and has no order until the log names it, so log servers need neither
//    consensus nor recovery. FoundationDB's log servers receive ordered commits, and need both.
// 2. All batches stay in memory. The files (batch-files.ts) are read only at startup.
// 3. A file is deleted once the basis of each of its batches is below `sealed` (PROTOCOL.md, 35).

import type { NodeEnvironment, NodeId } from '../../env/program.ts';
import { discard } from '../../env/sync.ts';
import type { KeySpan } from '../../lsm/key-span.ts';
import { SpanIndex } from '../../lsm/span-index.ts';
import type { LogWriter } from '../../lsm/wal/writer.ts';
import { serverFileName } from '../../replication/file-names.ts';
import type { Sender } from '../../wire/outbox.ts';
import { batchName, resolveContents } from '../commit-batch.ts';
import { type KeyFilter, selectWrites } from '../coordinator/own-writes.ts';
import type { TailWrites } from '../coordinator/tail.ts';
import type { DatabaseMessage, MessageOf } from '../messages.ts';
import type { Version } from '../records.ts';
import {
  type BatchRecord,
  createBatchFile,
  encodeBatchRecord,
  readBatchFiles,
} from './batch-files.ts';

interface HeldBatch extends Omit<BatchRecord, 'id'> {
  /** Cached for the next storage server. A batch writes at only one version. */
  resolved?: TailWrites;
}

interface StoreRequest {
  readonly from: NodeId;
  readonly message: MessageOf<'store'>;
}

const FILE_BYTES = 4 << 20;
/** Twice the tail's default limit. It matters only if most batches never enter the tail. */
const HELD_BYTES_MAX = 128 << 20;

export class LogServer {
  readonly #environment: NodeEnvironment;
  readonly #outbox: Sender<DatabaseMessage>;
  readonly #batches = new Map<string, HeldBatch>();
  #heldBytes = 0;
  /** The ranges that each storage server last asked for. */
  readonly #filters = new Map<NodeId, KeyFilter & { readonly spansId: number }>();
  /** The newest basis in each file. */
  readonly #bases = new Map<number, Version>();
  #fileNumber = 0;
  #writer: LogWriter | undefined;
  /** The requests that the sync in progress covers, and those that will share the next one. */
  #syncing: StoreRequest[] = [];
  #waiting: StoreRequest[] = [];

  constructor(environment: NodeEnvironment, outbox: Sender<DatabaseMessage>) {
    this.#environment = environment;
    this.#outbox = outbox;
  }

  recover(): void {
    for (const [number, records] of readBatchFiles(this.#environment.files)) {
      this.#fileNumber = number;
      this.#bases.set(number, 0);
      for (const record of records) this.#hold(record);
    }
  }

  store(from: NodeId, message: MessageOf<'store'>): void {
    const { request } = message;
    const waitingBytes = this.#waiting.reduce((sum, one) => sum + one.message.contents.length, 0);
    if (this.#heldBytes + waitingBytes < HELD_BYTES_MAX) this.#waiting.push({ from, message });
    else this.#outbox.send(from, { type: 'refused', request, reason: 'busy', leader: 0 });
  }

  fetch(from: NodeId, { request, batches, spansId, spans }: MessageOf<'fetch'>): void {
    if (spans !== undefined) this.#filters.set(from, { ...filterOf(spans), spansId });
    const filter = this.#filters.get(from);
    if (filter?.spansId !== spansId) {
      this.#outbox.send(from, { type: 'refused', request, reason: 'starting', leader: 0 });
      return;
    }
    const writes = batches.map((wanted) => {
      const batch = this.#batches.get(batchName(wanted.id));
      if (batch === undefined) return undefined;
      batch.resolved ??= resolveContents(batch.contents, wanted.version, wanted);
      return selectWrites(batch.resolved, filter, wanted.version, this.#environment.meter);
    });
    this.#outbox.send(from, { type: 'fetched', request, writes });
  }

  /** Acknowledges the batches that are durable, and writes the next ones. Call it in every step. */
  work(): void {
    while (this.#writer === undefined || this.#writer.durableBytes >= this.#writer.size) {
      if (this.#syncing.length === 0 && this.#waiting.length === 0) return;
      for (const { from, message } of this.#syncing)
        this.#outbox.send(from, { type: 'stored', request: message.request });
      this.#syncing = this.#waiting;
      this.#waiting = [];
      if (this.#syncing.length > 0) this.#write(this.#syncing.map(({ message }) => message));
    }
  }

  /** @param expectsMore keeps the current file, which would otherwise be recreated constantly */
  deleteBefore(sealed: Version, expectsMore: boolean): void {
    for (const [name, { basis, contents }] of this.#batches) {
      if (basis >= sealed) continue;
      this.#batches.delete(name);
      this.#heldBytes -= contents.length;
    }
    if (!expectsMore && this.#syncing.length === 0) this.close();
    for (const [number, basis] of this.#bases) {
      if (basis >= sealed || (number === this.#fileNumber && this.#writer !== undefined)) continue;
      discard(this.#environment.files, serverFileName('batches', number));
      this.#bases.delete(number);
    }
  }

  close(): void {
    this.#writer?.close();
    this.#writer = undefined;
  }

  #write(records: readonly BatchRecord[]): void {
    if ((this.#writer?.size ?? 0) >= FILE_BYTES) this.close();
    this.#writer ??= createBatchFile(this.#environment.files, ++this.#fileNumber);
    this.#writer.appendAll(records.map(encodeBatchRecord));
    this.#writer.sync();
    for (const record of records) this.#hold(record);
  }

  #hold({ id, basis, contents }: BatchRecord): void {
    const name = batchName(id);
    this.#bases.set(this.#fileNumber, Math.max(basis, this.#bases.get(this.#fileNumber) ?? 0));
    if (this.#batches.has(name)) return;
    this.#batches.set(name, { basis, contents });
    this.#heldBytes += contents.length;
  }
}

function filterOf(spans: readonly KeySpan[]): KeyFilter {
  const index = new SpanIndex();
  for (const span of spans) index.add(span);
  return {
    isTotal: spans.some(({ start, end }) => start.length === 0 && end === undefined),
    hasKey: (key) => index.containing(key).length > 0,
    hasPartOf: (span) => index.overlapping(span).length > 0,
  };
}
