// The state that the operators of one statement share: parameters, tables and the memory budget.

import type { SqlContext } from '../context.ts';
import type { Counters } from '../counters.ts';
import type { Environment } from '../expression/scope.ts';
import { memoryError, PLAN_BYTES_FREE } from '../limits.ts';
import type { Steps } from '../requests.ts';
import type { Descriptor, Table, View } from '../storage/schema.ts';
import type { ColumnReference, CommonTable } from '../syntax/ast.ts';
import type { Row, SqlValue } from '../values/value.ts';

const ROOM_FACTOR = 8;

/** A read of the catalog, and its result. */
export interface DescriptorRead {
  readonly name: string;
  readonly descriptor: Descriptor | undefined;
}

/** The state of a running statement. A cached plan uses it again, with new parameters. */
export class Execution implements Environment {
  context: SqlContext;
  /** True for EXPLAIN ANALYZE, whose plan includes what each operator counted. */
  readonly analyze: boolean;
  /** True for any EXPLAIN, which shows estimates even if the plan did not depend on them. */
  isExplained = false;
  /** True for INSERT, UPDATE and DELETE. */
  isChange = false;
  /** The planning of the subqueries that have been resolved, innermost first. */
  readonly unplanned: Steps<void>[] = [];
  /** The tables and views whose descriptors the planner has read, by folded name. */
  readonly tables = new Map<string, Table | View>();
  /** The reads of the catalog on which the plan depends, in order. */
  readonly descriptorReads: DescriptorRead[] = [];
  /** The estimated size of the rows that all operators are holding. */
  memoryBytes = 0;
  /** The operators that hold rows only to save reads, and the size of those rows. */
  readonly caches: { evict(): void }[] = [];
  cachedBytes = 0;
  /** The accounts of the recursive queries. */
  readonly recursions: MemoryAccount[] = [];
  /** True while a race is running one of its plans, which it can suspend at a `PAUSE`. */
  isRacing = false;
  /** The number of calls of `shared` that are in progress. */
  sharedDepth = 0;
  /** The memory of the syntax tree and the plan. */
  readonly planMemory: MemoryAccount = new MemoryAccount(
    this,
    'planning',
    'simplify or split the statement',
    PLAN_BYTES_FREE,
  );
  /** The views and common tables whose queries are being planned, outermost first. */
  readonly expanding: (View | CommonTable)[] = [];
  /** The number of FROM items in the query that is being resolved and in those that enclose it. */
  nestedTables = 0;
  /** The numbers of recursive queries, and of expressions such as `random()`, resolved so far. */
  readonly resolved = { recursions: 0, volatile: 0 };
  /** The number of windows planned so far. */
  windowCount = 0;
  /** The number of subqueries planned so far. EXPLAIN labels them in this order. */
  subplanCount = 0;
  /** If this is true when planning ends, the plan is valid only for the current parameters. */
  hasReadParameters = false;
  /** Called for each name that resolves to a column of a table. RENAME COLUMN edits those names. */
  onColumn: ((reference: ColumnReference, table: Table) => void) | undefined;
  /** True once a function such as `last_insert_rowid()` has been called. */
  hasReadSession = false;
  #parameters: readonly SqlValue[];
  #nowMs: number | undefined;
  readonly #resets: (() => void)[] = [];
  #rowCount = 0;

  constructor(context: SqlContext, parameters: readonly SqlValue[], analyze = false) {
    this.context = context;
    this.#parameters = parameters;
    this.analyze = analyze;
  }

  /** The values of the parameters, by `Parameter.index`. */
  get parameters(): readonly SqlValue[] {
    this.hasReadParameters = true;
    return this.#parameters;
  }

  /** False for a SELECT that runs on a snapshot, and therefore cannot conflict. */
  get hasReadSet(): boolean {
    return this.isChange || this.context.inTransaction;
  }

  get isOverLimit(): boolean {
    return this.memoryBytes + this.cachedBytes > this.context.limits.memoryBytesMax;
  }

  /**
   * Runs steps whose state or result can serve more than one run of a plan. A race (race.ts) neither
   * suspends them nor keeps their reads out of the read set.
   */
  *shared<T>(steps: Steps<T>): Steps<T> {
    this.sharedDepth++;
    try {
      return yield* steps;
    } finally {
      this.sharedDepth--;
    }
  }

  /** Prepares a cached plan for another run, which may be on another connection. */
  bind(context: SqlContext, parameters: readonly SqlValue[]): void {
    this.context = context;
    this.#parameters = parameters;
  }

  /** Registers a function that discards a result that is valid for only one run. */
  onReset(discard: () => void): void {
    this.#resets.push(discard);
  }

  /** Discards everything that belongs to the run that has just finished. */
  reset(): void {
    this.#parameters = [];
    this.#nowMs = undefined;
    this.hasReadSession = false;
    for (const discard of this.#resets) discard();
    this.memoryBytes = 0;
    // The state of a transaction refers to all of its writes.
    if (this.context.transaction) this.context = { ...this.context, transaction: undefined };
  }

  now(): number {
    this.#nowMs ??= this.context.env.now();
    return this.#nowMs;
  }

  random(): number {
    return this.context.env.random();
  }

  utcOffsetMs(timeMs: number): number {
    return this.context.env.utcOffsetMs?.(timeMs) ?? 0;
  }

  /** Call it for each row in an operator that works row by row. */
  isPauseDue(): boolean {
    const { isInterruptible, rowsPerPause = 1 } = this.context;
    return isInterruptible && ++this.#rowCount % rowsPerPause === 0;
  }

  get session(): Counters {
    this.hasReadSession = true;
    return this.context.counters;
  }
}

/**
 * One operator's share of the statement's memory. PostgreSQL spills to disk when an operator
 * exceeds `work_mem`. This layer has no temporary files, so the statement fails instead.
 */
export class MemoryAccount {
  readonly #execution: Execution;
  readonly #purpose: string;
  readonly #remedy: string;
  #bytes = 0;
  #freeBytes: number;
  #addedBytes = 0;

  /** @param freeBytes the amount that can be added before it starts to count */
  constructor(execution: Execution, purpose: string, remedy: string, freeBytes = 0) {
    this.#freeBytes = freeBytes;
    this.#execution = execution;
    this.#purpose = purpose;
    this.#remedy = remedy;
  }

  /** @throws FERRIS_TOO_LARGE if the statement now holds more than `memoryBytesMax` */
  add(bytes: number): void {
    this.#addedBytes += bytes;
    if (bytes <= this.#freeBytes) {
      this.#freeBytes -= bytes;
      return;
    }
    this.#bytes += bytes;
    this.#execution.memoryBytes += bytes;
    if (!this.#execution.isOverLimit) return;
    for (const cache of this.#execution.caches) cache.evict();
    const { memoryBytesMax } = this.#execution.context.limits;
    if (this.#execution.memoryBytes <= memoryBytesMax) return;
    // A large recursion is the likely cause, even if an operator that reads it holds more.
    const isLarge = (account: MemoryAccount): boolean => account.#bytes > memoryBytesMax / 8;
    const cause = this.#execution.recursions.find(isLarge) ?? this;
    throw memoryError(cause.#purpose, memoryBytesMax, cause.#remedy);
  }

  /** True while so little has been added that the same amount could be added several more times. */
  get hasRoom(): boolean {
    return (
      ROOM_FACTOR * this.#addedBytes <
      this.#freeBytes + this.#execution.context.limits.memoryBytesMax
    );
  }

  /** Runs `steps` and releases the account, even if they fail or are abandoned. */
  *releaseAfter(steps: Steps<void>): Steps<void> {
    try {
      yield* steps;
    } finally {
      this.release();
    }
  }

  release(): void {
    this.#execution.memoryBytes -= this.#bytes;
    this.#bytes = 0;
  }
}

/** Estimates the heap size of a row, using V8's object sizes. */
export function rowBytes(row: Row): number {
  let bytes = 56 + 8 * row.length;
  for (const value of row) bytes += valueBytes(value);
  return bytes;
}

export function valueBytes(value: SqlValue): number {
  if (typeof value === 'string') return 24 + value.length;
  if (typeof value !== 'object') return 24;
  return value === null ? 0 : 200 + value.length;
}

/** Estimates the heap size of an entry in a `Map` or `Set`, excluding its value. */
export function hashEntryBytes(key: string | Uint8Array): number {
  return 64 + key.length;
}
