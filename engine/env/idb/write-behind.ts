// The write-behind queue between synchronous files and an asynchronous database.
//
//     append, create, delete, sync  -->  pending changes  -->  one transaction at a time
//                                             ^                          |
//                                             '--- watermarks advance <--'
//
// 1. A transaction includes all changes pending at its start, and the next one starts after it
//    completes. Syncs therefore take effect in order, and those requested in the meantime share one
//    transaction (group commit). Only a page that may be about to end skips the wait; see `leave`.
// 2. A watermark advances only after its transaction has completed.
// 3. If a transaction fails, the queue stops permanently and records the error, because later
//    changes may depend on the lost ones.
// 4. Firefox can interrupt a script at any point when its page is closed or navigates, and then
//    still runs the `pagehide` listeners. An interrupted job counts as a failed one.

import type { FerrisError } from '../../base/errors.ts';
import type { ChunkPlan } from './chunks.ts';

/** Appends are delayed this long so that they can be batched. A sync is not delayed. */
const WRITE_BEHIND_MS = 10;
/** Above this backlog, writers should wait for the queue to drain. */
const BACKLOG_BYTES_MAX = 8 * 1024 * 1024;

/** The part of a file that the queue uses. */
export interface QueuedFile {
  readonly id: number;
  readonly name: string;
  readonly size: number;
  /** The number of bytes not yet included in a transaction. */
  readonly unwrittenBytes: number;
  durableBytes: number;
  /** Plans the records that store the unwritten bytes. */
  plan(): ChunkPlan;
  /** Returns a copy of the bytes in `[from, to)`. */
  copy(from: number, to: number): Uint8Array;
}

/** The changes that one transaction writes. */
export interface Job {
  readonly created: readonly QueuedFile[];
  readonly deleted: readonly number[];
  readonly written: readonly QueuedFile[];
  /** True if a sync is waiting for this transaction to be durable. */
  readonly strict: boolean;
}

interface SyncRequest {
  /** Undefined for a directory sync. */
  readonly file: QueuedFile | undefined;
  readonly upTo: number;
}

/** Writes changes to a database asynchronously and in order. */
export class WriteBehind {
  failure: FerrisError | undefined;
  onProgress: () => void = () => {};
  /** True from `leave` until the next task. */
  isLeaving = false;
  readonly #write: (job: Job) => Promise<void>;
  readonly #toError: (error: unknown) => FerrisError;
  readonly #jobsMax: number;
  #jobsInFlight = 0;
  #isStartingJob = false;
  #created = new Set<QueuedFile>();
  #deleted: number[] = [];
  #dirty = new Set<QueuedFile>();
  #requests: SyncRequest[] = [];
  #directoryRequests = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #running: Promise<void> | undefined;
  /** The overlapping transactions that `#hurry` started. */
  #overlapping: Promise<unknown> | undefined;

  /** @param jobsMax the number of transactions that may overlap */
  constructor(
    write: (job: Job) => Promise<void>,
    toError: (error: unknown) => FerrisError,
    jobsMax = 2,
  ) {
    this.#jobsMax = jobsMax;
    this.#write = write;
    this.#toError = toError;
  }

  create(file: QueuedFile): void {
    this.#created.add(file);
    this.#later();
  }

  delete(file: QueuedFile): void {
    this.#dirty.delete(file);
    if (!this.#created.delete(file)) this.#deleted.push(file.id);
    this.#later();
  }

  append(file: QueuedFile): void {
    this.#dirty.add(file);
    this.#later();
  }

  sync(file: QueuedFile): void {
    this.#requests.push({ file, upTo: file.size });
    this.#soon();
  }

  syncDirectory(): void {
    this.#requests.push({ file: undefined, upTo: 0 });
    this.#directoryRequests++;
    this.#soon();
  }

  get directoryDurable(): boolean {
    return this.#directoryRequests === 0;
  }

  get isWriting(): boolean {
    return this.#jobsInFlight > 0;
  }

  get isBacklogged(): boolean {
    let bytes = 0;
    for (const file of this.#dirty) bytes += file.unwrittenBytes;
    return bytes > BACKLOG_BYTES_MAX;
  }

  /** Resolves when the queue is empty or has failed. */
  async drain(): Promise<void> {
    while (this.failure === undefined && (this.#running !== undefined || this.#hasWork)) {
      await this.#run();
    }
    await this.#overlapping;
  }

  /** Writes the pending changes, and those that the current task still makes, without waiting. */
  leave(): void {
    this.isLeaving = true;
    setTimeout(() => {
      this.isLeaving = false;
    });
    this.#hurry();
  }

  /** Stops the queue permanently, for example because the database was deleted. */
  fail(error: unknown): void {
    this.failure ??= this.#toError(error);
    this.onProgress();
  }

  get #hasWork(): boolean {
    return this.#created.size + this.#deleted.length + this.#dirty.size + this.#requests.length > 0;
  }

  /**
   * Starts writing all pending changes before it returns, even if a transaction is in flight. The
   * writer must ensure that the new transaction fails if an earlier one does.
   */
  #hurry(): void {
    if (this.failure !== undefined || !this.#hasWork) return;
    if (this.#running === undefined) void this.#run();
    else if (this.#jobsInFlight < this.#jobsMax)
      this.#overlapping = Promise.all([this.#overlapping, this.#transact()]);
  }

  #later(): void {
    if (this.isLeaving) queueMicrotask(() => this.#hurry());
    if (this.#running !== undefined) return;
    this.#timer ??= setTimeout(() => this.#run(), WRITE_BEHIND_MS);
  }

  /** Starts writing in a microtask, so that all syncs of the current tick share a transaction. */
  #soon(): void {
    if (this.#running === undefined) queueMicrotask(() => this.#run());
  }

  /** Writes until the queue is empty. Only one such loop runs at a time. */
  #run(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#running ??= this.#work().finally(() => {
      this.#running = undefined;
      // A change that arrived after the loop's last check did not schedule another run.
      if (this.#hasWork && this.failure === undefined) this.#soon();
    });
    return this.#running;
  }

  async #work(): Promise<void> {
    while (this.#hasWork && this.failure === undefined) await this.#transact();
  }

  async #transact(): Promise<void> {
    const requests = this.#requests;
    this.#jobsInFlight++;
    try {
      if (this.#isStartingJob) throw new Error('the browser interrupted an earlier write');
      this.#isStartingJob = true;
      const written = this.#write(this.#takeJob());
      this.#isStartingJob = false;
      await written;
    } catch (error) {
      this.fail(error);
      return;
    } finally {
      this.#jobsInFlight--;
    }
    for (const request of requests) this.#complete(request);
    if (requests.length > 0) this.onProgress();
  }

  #takeJob(): Job {
    const job = {
      created: [...this.#created],
      deleted: this.#deleted,
      written: [...this.#dirty],
      strict: this.#requests.length > 0,
    };
    this.#created = new Set();
    this.#deleted = [];
    this.#dirty = new Set();
    this.#requests = [];
    return job;
  }

  #complete({ file, upTo }: SyncRequest): void {
    if (file === undefined) this.#directoryRequests--;
    else file.durableBytes = Math.max(file.durableBytes, upTo);
  }
}
