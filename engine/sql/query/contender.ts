// One run of a plan in a race (race.ts). It stands between the plan and the driver, so that it can
// suspend the plan at a budget of keys, hold back its rows, and keep its reads out of the read set.

import type { PlanActual } from '../plan/explain/plan-node.ts';
import {
  type Entry,
  isTracked,
  observable,
  PAUSE,
  rangeAfter,
  type ScanRequest,
  type SqlRequest,
  type Steps,
  scannedRange,
} from '../requests.ts';
import type { Row } from '../values/value.ts';
import { type Execution, rowBytes } from './execution.ts';
import type { Operator } from './operator.ts';
import type { Footprint } from './race-history.ts';

type ReadRequest = Extract<SqlRequest, { kind: 'get' | 'scan' }>;
type Output = (rows: Row[]) => Steps<boolean>;

/** A plan wins once its rows take this share of the memory limit, and streams the others. */
const ROWS_SHARE_MAX = 1 / 8;

export class Contender {
  readonly plan: Operator;
  /** True while its reads stay out of the read set. */
  isProbing: boolean;
  /** The keys that it has read outside its subqueries. */
  ownKeys = 0;
  readonly footprint: Footprint = { keyCount: 0, reads: [] };
  readonly #execution: Execution;
  readonly #overhead: PlanActual;
  readonly #steps: Steps<void>;
  /** The request that the plan is waiting for, and the entries so far if it is a scan. */
  #step: IteratorResult<SqlRequest, void> | undefined;
  #entries: Entry[] = [];
  /** The reads that must join the read set if the plan wins. */
  #reads: ReadRequest[] = [];
  #batches: Row[][] = [];
  #batchBytes = 0;
  /** The memory of the suspended plan, which must not cause an error in the other plan. */
  #suspendedBytes = 0;
  /** It is set once the plan has won. */
  #output: Output | undefined;

  /** @param overhead receives the counts of the reads that the plan's operators do not count */
  constructor(plan: Operator, wanted: number, execution: Execution, overhead: PlanActual) {
    this.plan = plan;
    this.isProbing = execution.hasReadSet;
    this.#execution = execution;
    this.#overhead = overhead;
    this.#steps = plan.run((rows) => this.#output?.(rows) ?? this.#hold(rows), wanted);
  }

  /** Runs the plan until it has read a total of `keysMax` keys. Returns true if it has won. */
  *advance(keysMax: number): Steps<boolean> {
    const execution = this.#execution;
    const { memoryBytes, sharedDepth } = execution;
    this.#restoreMemory();
    try {
      this.#step ??= this.#resume();
      while (!this.#step.done && !this.#isFull) {
        const request = this.#step.value;
        let response: unknown;
        const isShared = execution.sharedDepth > sharedDepth;
        // Besides reads, a plan yields only `PAUSE`.
        if (request.kind !== 'get' && request.kind !== 'scan') {
          if (!isShared && this.footprint.keyCount > keysMax) return false;
          if (execution.context.isInterruptible) yield PAUSE;
        } else if (isShared || !isTracked(request.source))
          response = yield* this.#count(observable(request));
        else {
          response = yield* this.#readWithin(request, keysMax);
          if (response === undefined) return false;
        }
        this.#step = this.#resume(response);
      }
      return true;
    } finally {
      this.#suspendedBytes = execution.memoryBytes - memoryBytes;
      execution.memoryBytes = memoryBytes;
    }
  }

  /** Adds the plan's reads to the read set, and sends all of its rows to `output`. */
  *finish(output: Output): Steps<void> {
    this.#restoreMemory();
    for (const request of this.#reads.splice(0)) {
      const { length } = (yield request) as unknown[];
      this.#overhead.keys += length;
      this.#overhead.roundTrips++;
    }
    for (const rows of this.#batches.splice(0)) if (!(yield* output(rows))) return;
    this.#output = output;
    let step = this.#step ?? this.#steps.next();
    // The pause at which the plan was suspended is not meant for the driver.
    if (step.value === PAUSE) step = this.#steps.next();
    while (!step.done) step = this.#steps.next(yield step.value);
  }

  /** Ends the run, which releases the memory of its operators. */
  abandon(): void {
    this.#restoreMemory();
    this.#steps.return();
    this.#overhead.keys += this.#entries.length;
    this.#entries = [];
    this.#reads = [];
    this.#batches = [];
  }

  #resume(response?: unknown): IteratorResult<SqlRequest, void> {
    const { isRacing } = this.#execution;
    this.#execution.isRacing = true;
    try {
      return this.#steps.next(response);
    } finally {
      this.#execution.isRacing = isRacing;
    }
  }

  *#hold(rows: Row[]): Steps<boolean> {
    this.#batches.push(rows);
    for (const row of rows) this.#batchBytes += rowBytes(row);
    if (this.#isFull) yield PAUSE;
    return true;
  }

  get #isFull(): boolean {
    return this.#batchBytes > ROWS_SHARE_MAX * this.#execution.context.limits.memoryBytesMax;
  }

  #restoreMemory(): void {
    this.#execution.memoryBytes += this.#suspendedBytes;
    this.#suspendedBytes = 0;
  }

  /** Returns the response to a request, or undefined if the budget does not allow all of it yet. */
  *#readWithin(request: ReadRequest, keysMax: number): Steps<unknown[] | undefined> {
    const available = keysMax - this.footprint.keyCount;
    if (available < (request.kind === 'get' ? request.keys.length : 1)) return undefined;
    // The earlier pages of a scan may have been probes.
    const mustRepeat = this.isProbing || (this.#execution.hasReadSet && this.#entries.length > 0);
    const response = yield* request.kind === 'get'
      ? this.#read(request)
      : this.#continueScan(observable(request), available);
    this.ownKeys += response?.length ?? 0;
    if (response && mustRepeat) this.#reads.push(observable(request));
    return response;
  }

  *#continueScan(request: ScanRequest, available: number): Steps<Entry[] | undefined> {
    const last = this.#entries.at(-1);
    const range = last ? rangeAfter(request, last[0], request.reverse) : request;
    const limit = Math.min(available, request.limit - this.#entries.length);
    const page = (yield* this.#read({ ...request, ...range, limit })) as Entry[];
    this.#entries.push(...page);
    if (page.length < limit || this.#entries.length === request.limit)
      return this.#entries.splice(0);
    this.#overhead.roundTrips++;
    return undefined;
  }

  #read(request: ReadRequest): Steps<unknown[]> {
    if (!this.isProbing) return this.#count(request);
    return this.#count({ ...request, source: { ...request.source, kind: 'statistics' } });
  }

  /** A scan that finds nothing also takes time, so it counts as one key. */
  *#count(request: ReadRequest): Steps<unknown[]> {
    const response = (yield request) as unknown[];
    this.footprint.keyCount += Math.max(1, response.length);
    if (!this.#execution.hasReadSet) return response;
    const { reads } = this.footprint;
    if (request.kind === 'get') reads.push(request.keys);
    else reads.push(scannedRange(request, (response as Entry[])[request.limit - 1]));
    return response;
  }
}
