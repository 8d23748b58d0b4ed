// The record of one database handle, from `open` to its end: the history of its calls, and what they
// have promised about the next recovery.

import type { DiskCall } from '../../../../engine/env/simulated/faults.ts';
import {
  type Database,
  isFerrisError,
  type OpenOptions,
  type Random,
} from '../../../../engine/index.ts';
import type { SyncMode } from '../../../../engine/lsm/options.ts';
import type { Step } from './history.ts';
import { DAY_MS, type Inputs } from './inputs.ts';
import type { Contents, Period, Put, Range, Read, Seen, Write } from './model.ts';

/** A place in which a database can be opened repeatedly. It is empty at first. */
export interface Target {
  /** Selects the differences that the "Run a cluster" page documents. */
  readonly kind: 'local' | 'worker' | 'cluster';
  readonly isVirtualTime?: boolean;
  /** The tolerance for the time at which a value expires. */
  readonly expirySlackMs?: number;
  readonly hardware?: Hardware;
  open(options: Omit<OpenOptions<'bytes'>, 'files'>): Promise<Database>;
}

/** The controls of a simulated machine. */
export interface Hardware {
  /** The time at which the power failed, until the next `open`. */
  readonly cutAtMs: number | undefined;
  /** The time of the first I/O error since the last `open`. */
  readonly ioErrorAtMs: number | undefined;
  /** True once a power cut with delayed syncs may have left a file that the store cannot read. */
  readonly mayHaveNoise: boolean;
  /** Makes one call to the disk fail, after `skip` calls of that kind. */
  failNext(call: DiskCall, skip: number): void;
  /** Cuts the power during a later call to the disk, or now if `calls` is 0. */
  cutPower(calls: number): void;
  /** Sets the free space. Undefined removes the limit. */
  leaveFree(bytes: number | undefined): void;
  /** Reports whether any file contains this text. */
  holds(text: string): boolean;
  /** Fails unless the database stops using the disk and the event loop. */
  expectQuiet(): Promise<void>;
}

/** A copy of a range that a change stream keeps up to date. */
export interface Replica {
  readonly range: Range;
  readonly contents: Contents;
  position?: string;
}

/** The state that outlasts a session. */
export interface Run {
  readonly target: Target;
  readonly random: Random;
  readonly inputs: Inputs;
  readonly sync: SyncMode;
  readonly losesPower: boolean;
  /** Undefined if each round chooses its own. */
  readonly concurrency: number | undefined;
  /** The names of the operations that the seed has chosen. */
  readonly operations: readonly string[];
  readonly pauses: readonly (number | 'microtask' | 'none')[];
  readonly expiring: Put[];
  /** The replicas that no stream is updating. */
  readonly replicas: Replica[];
  log(line: string): void;
}

/** The manual promises a sync within about a second. */
const NORMAL_SYNC_MS = 1500;
/** Shortens the pauses of a run on real time. */
const REAL_TIME_DIVISOR = 20;

export function check(fact: unknown, message: string): asserts fact {
  if (!fact) throw new Error(message);
}

export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

export class Session {
  readonly db: Database;
  readonly run: Run;
  readonly random: Random;
  readonly inputs: Inputs;
  readonly isCluster: boolean;
  readonly steps: Step[] = [];
  /** The read of the next session, which must follow every durable step. */
  readonly recovery: Step;
  /** The last write that takes effect in call order. */
  lastWrite: Step | undefined;
  /** Checks to run once the current calls have settled, before any new ones start. */
  readonly whenSettled: (() => Promise<void>)[] = [];
  /** Checks to run on the complete history. */
  readonly whenEnded: (() => void)[] = [];
  /** The ranges that transactions have declared as written. */
  readonly writeConflicts = new Map<Step, Range[]>();
  ending: 'close' | 'crash' | undefined;
  mayBeFull = false;
  /** Callbacks to run when another operation starts. */
  readonly whenStarted: (() => void)[] = [];
  readonly #syncDeadlines = new Map<Step, number>();
  #ticks = 0;
  /** The tick at which the database reported that an I/O error had made it read-only. */
  #readOnlyAt = Number.POSITIVE_INFINITY;

  constructor(run: Run, db: Database) {
    this.db = db;
    this.run = run;
    this.random = run.random;
    this.inputs = run.inputs;
    this.isCluster = run.target.kind === 'cluster';
    this.recovery = this.begin('recovery');
  }

  tick(): number {
    return ++this.#ticks;
  }

  /** Adds a step, which constrains nothing until `end`. */
  begin(label: string, ...after: (Step | undefined)[]): Step {
    const [invoked, returned] = [this.tick(), Number.MAX_SAFE_INTEGER];
    const step = { label, invoked, returned, after, items: [], commits: false, isOptional: true };
    this.steps.push(step);
    this.run.log(`tick ${invoked}: ${label}`);
    return step;
  }

  end(step: Step, ...items: Step['items']): Step {
    step.items.push(...items);
    step.returned = this.tick();
    step.isOptional = false;
    this.run.log(`tick ${step.returned}: end of ${step.invoked}`);
    return step;
  }

  async timed(read: () => Seen | Promise<Seen>, fromMs = Date.now()): Promise<Read> {
    return { type: 'read', seen: await read(), fromMs, toMs: Date.now() };
  }

  async read(label: string, read: () => Seen | Promise<Seen>, after?: Step): Promise<Step> {
    const step = this.begin(label, after);
    return this.end(step, await this.timed(read));
  }

  /** Adds a step that follows the earlier writes of an embedded database, and precedes the later. */
  beginWrite(label: string): Step {
    const step = this.begin(label, this.lastWrite);
    if (!this.isCluster) this.lastWrite = step;
    return step;
  }

  /** Records that a step's items were committed. */
  acknowledge(step: Step, items: Step['items'], sync = this.run.sync): void {
    step.commits = true;
    this.end(step, ...items);
    for (const item of items)
      if (this.isCluster && item.type === 'put' && item.expiry && item.ttlMs)
        item.expiry.toMs = this.expiryAt(Date.now() + item.ttlMs).toMs;
    if (sync === 'full') this.#makeDurable(step);
    if (sync === 'normal') this.#syncDeadlines.set(step, Date.now() + NORMAL_SYNC_MS);
  }

  /** Records a failed commit, which has no effect unless a crash or an I/O error has interrupted it. */
  reject(step: Step, items: Step['items'], error: unknown): void {
    if (step.invoked > this.#readOnlyAt) return;
    if (this.ending !== 'crash' && !this.hasLostPower && !this.hasIoError) return;
    if (this.hasIoError) step.error = error;
    step.commits = true;
    step.items = items;
  }

  #makeDurable(step: Step | undefined): void {
    this.recovery.after.push(step);
  }

  /** Returns a function that records that every write before this call has become durable. */
  barrier(): () => void {
    const [tick, { lastWrite }] = [this.tick(), this];
    return () => {
      this.recovery.invoked = Math.max(this.recovery.invoked, tick);
      this.#makeDurable(lastWrite);
    };
  }

  /** Call it once the session has ended. Only a power cut can lose an acknowledged write. */
  completeDurability(): void {
    const { cutAtMs, ioErrorAtMs } = this.run.target.hardware ?? {};
    if (cutAtMs === undefined) this.recovery.invoked = this.tick();
    else
      for (const [step, atMs] of this.#syncDeadlines)
        if (atMs < (ioErrorAtMs ?? cutAtMs)) this.#makeDurable(step);
  }

  expiryAt(fromMs: number, toMs = fromMs): Period {
    const { expirySlackMs = 0 } = this.run.target;
    return { fromMs: fromMs - expirySlackMs, toMs: toMs + expirySlackMs };
  }

  /** Makes a call with these writes, and notes when their values expire. */
  issue<T>(writes: readonly Write[], call: () => T): T {
    const fromMs = Date.now();
    const result = call();
    for (const write of writes) {
      if (write.type !== 'put' || write.ttlMs === undefined || write.ttlMs === DAY_MS) continue;
      write.expiry = this.expiryAt(fromMs + write.ttlMs, Date.now() + write.ttlMs);
      this.run.expiring.push(write);
    }
    return result;
  }

  get hasLostPower(): boolean {
    return this.run.target.hardware?.cutAtMs !== undefined;
  }

  get hasIoError(): boolean {
    return this.run.target.hardware?.ioErrorAtMs !== undefined;
  }

  /** Rethrows an error unless the test has caused it. */
  readonly excuse = (error: unknown): void => {
    if (!isFerrisError(error)) throw error;
    this.run.log(error.code);
    if (error.code === 'FERRIS_CLOSED' && this.ending !== undefined) return;
    if (error.code === 'FERRIS_NO_SPACE' && this.mayBeFull) return;
    if (/an earlier write failed/.test(error.message))
      this.#readOnlyAt = Math.min(this.#readOnlyAt, this.tick());
    if (error.code === 'FERRIS_IO' && this.hasIoError) return;
    if (this.hasLostPower && ['FERRIS_POWER_CUT', 'FERRIS_IO'].includes(error.code)) return;
    throw error;
  };

  /** Returns undefined if the next call is to follow without any `await`. */
  pause(): Promise<void> | undefined {
    const pause = this.random.pick(this.run.pauses);
    if (pause === 'none') return undefined;
    return pause === 'microtask' ? Promise.resolve() : this.idle(pause);
  }

  idle(ms: number): Promise<void> {
    if (!this.run.target.isVirtualTime) return sleep(ms / REAL_TIME_DIVISOR);
    return ms === 0 ? new Promise((resolve) => setImmediate(resolve)) : sleep(ms);
  }

  /** Fails unless a condition becomes true without further writes. */
  async eventually(message: string, isTrue: () => Promise<boolean>): Promise<void> {
    for (let waitMs = 1; !(await isTrue()); waitMs *= 2) {
      check(waitMs < 30_000, message);
      await sleep(waitMs);
    }
  }
}
