// The worker's side of the workbench: a database, a workload, and readings of both several times a
// second. The workload runs on the store's thread, as an application in a worker would.

import {
  type Database,
  type FilesSource,
  idbFiles,
  isFerrisError,
  open,
  type TuningOptions,
} from '../../kit/engine.ts';
import { LoadGenerator } from './generator.ts';
import { Held } from './held.ts';
import type { LoadSettings } from './load.ts';
import { Meters } from './meters.ts';
import type { Crashed, Message, Opened, OpeningOptions, OpenRequest, Reading } from './protocol.ts';
import { blobOf } from './to-blob.ts';

/** The workload pauses when the tables exceed this size, because it uses the reader's disk. */
const TABLE_BYTES_MAX = 768 << 20;

export class Host {
  readonly #filesOf: (name: string) => FilesSource;
  readonly #send: (message: Message) => void;
  #opening: OpenRequest | undefined;
  #db: Database | undefined;
  #held = new Held();
  #generator: LoadGenerator | undefined;
  #load: LoadSettings | undefined;
  #meters = new Meters();
  #paused = false;
  #hidden = false;
  #timer: ReturnType<typeof setInterval> | undefined;
  #readMs = 0;

  constructor(filesOf: (name: string) => FilesSource, send: (message: Message) => void) {
    this.#filesOf = filesOf;
    this.#send = send;
  }

  readonly calls = {
    open: (opening: OpenRequest) => this.#open(opening),
    /** Sends one reading, and closes the database again so that any tab can open it. */
    preview: (opening: OpenRequest) => this.#preview(opening),
    close: () => this.#close(),
    /** Closes the database and deletes its files. */
    destroy: () => this.#destroy(),
    crash: () => this.#crash(),
    reopen: (options: OpeningOptions) => this.#reopen(options),
    startLoad: async (load: LoadSettings) => this.#startLoad(load),
    changeLoad: async (load: LoadSettings) => this.#changeLoad(load),
    pauseLoad: async () => this.#pause(true),
    resumeLoad: async () => this.#pause(false),
    endLoad: async () => this.#endLoad(),
    /** Suspends the workload and the readings while the page is hidden. */
    hide: async (hidden: boolean) => this.#hide(hidden),
    setOptions: (options: TuningOptions) => this.#setOptions(options),
    flush: async () => this.#use().flush(),
    compact: async () => this.#use().compact(),
    verify: async () => this.#use().verify(),
    backup: async () => blobOf(this.#use().backup()),
    export: async () => blobOf(this.#use().export()),
    takeSnapshot: async () => this.#held.takeSnapshot(this.#use()),
    releaseSnapshots: () => this.#held.releaseSnapshots(),
    holdScan: async () => this.#held.holdScan(this.#use()),
    releaseScans: () => this.#held.releaseScans(),
  };

  async #open(opening: OpenRequest): Promise<Opened> {
    this.#opening = opening;
    const { name: asked, opening: options, tuning: knobs } = opening;
    this.#meters = new Meters();
    const beganMs = performance.now();
    const files = this.#filesOf(asked);
    const db = await open({ files, fallback: 'memory', ...options, ...knobs }).catch(
      (error: unknown) => {
        if (!isFerrisError(error, 'FERRIS_LOCKED')) throw error;
        throw new Error(
          'The workbench is open in another tab. Press Stop there, or close that tab.',
        );
      },
    );
    const openMs = performance.now() - beganMs;
    this.#db = db;
    this.#watch();
    const { kind, name, report } = db;
    const tuning = await db.setOptions({});
    return {
      kind,
      name,
      records: report.records,
      openMs,
      clockStepUs: clockStepUs(),
      tuning,
    };
  }

  async #preview(opening: OpenRequest): Promise<Opened> {
    const opened = await this.#open(opening);
    await this.#read();
    await this.#close();
    return opened;
  }

  async #close(): Promise<void> {
    this.#endLoad();
    clearInterval(this.#timer);
    const db = this.#db;
    this.#db = undefined;
    await this.#held.releaseAll();
    await db?.close();
  }

  async #destroy(): Promise<void> {
    const { name, kind } = this.#use();
    await this.#close();
    const places = [this.#filesOf(name), idbFiles(name)];
    await places.find((place) => place.kind === kind)?.destroy();
  }

  /** Simulates a crash. Operations in flight fail, and the workload resumes after recovery. */
  async #crash(): Promise<Crashed> {
    const db = this.#use();
    const load = this.#load;
    this.#generator?.end();
    const { lastSequence: written } = await db.stats();
    await db.crash();
    this.#held = new Held();
    const opened = await this.#open(this.#opening as OpenRequest);
    const { lastSequence: recovered } = await this.#use().stats();
    if (load !== undefined) this.#startLoad(load);
    return { ...opened, written, recovered, logs: this.#use().report.logs };
  }

  async #reopen(opening: OpeningOptions): Promise<Opened> {
    const load = this.#load;
    const before = this.#opening as OpenRequest;
    await this.#close();
    const opened = await this.#open({ ...before, opening });
    if (load !== undefined) this.#startLoad(load);
    return opened;
  }

  async #setOptions(options: TuningOptions) {
    const tuning = await this.#use().setOptions(options);
    this.#opening = { ...(this.#opening as OpenRequest), tuning };
    return tuning;
  }

  #startLoad(load: LoadSettings): void {
    this.#generator?.end();
    this.#load = load;
    this.#generator = new LoadGenerator(this.#use(), load, this.#meters, (error) => {
      this.#endLoad();
      this.#send({ loadEnded: String((error as Error).message) });
    });
    this.#holdOrGo();
  }

  #changeLoad(load: LoadSettings): void {
    if (this.#load === undefined) return;
    this.#load = load;
    this.#generator?.set(load);
  }

  #endLoad(): void {
    this.#generator?.end();
    this.#generator = undefined;
    this.#load = undefined;
    this.#paused = false;
  }

  #pause(paused: boolean): void {
    this.#paused = paused;
    this.#holdOrGo();
  }

  #hide(hidden: boolean): void {
    this.#hidden = hidden;
    this.#readMs = performance.now();
    this.#holdOrGo();
  }

  #holdOrGo(): void {
    if (this.#paused || this.#hidden) this.#generator?.pause();
    else this.#generator?.resume();
  }

  #watch(): void {
    clearInterval(this.#timer);
    this.#readMs = performance.now();
    const { readingMs } = this.#opening as OpenRequest;
    this.#timer = setInterval(() => void this.#read(), readingMs);
  }

  async #read(): Promise<void> {
    const db = this.#db;
    if (this.#hidden || db === undefined) return;
    const properties = await db.properties().catch(() => undefined);
    if (properties === undefined || this.#db !== db) return; // closed in the meantime
    const atMs = performance.now();
    const intervalMs = atMs - this.#readMs;
    this.#readMs = atMs;
    this.#send({ reading: this.#readingOf(properties, atMs, intervalMs) });
    const bytes = properties.levels.reduce((sum, level) => sum + level.bytes, 0);
    if (bytes > TABLE_BYTES_MAX && this.#load !== undefined) this.#stopFull();
  }

  #readingOf(properties: Reading['properties'], atMs: number, intervalMs: number): Reading {
    const { found, missing, wrongAnswers } = this.#meters;
    return {
      atMs,
      intervalMs,
      state: this.#generator === undefined ? 'none' : this.#paused ? 'paused' : 'running',
      interval: this.#meters.interval(),
      totals: this.#meters.totals(),
      properties,
      behind: this.#generator?.behind ?? 0,
      found,
      missing,
      wrongAnswers,
      heldScans: this.#held.scans,
    };
  }

  #stopFull(): void {
    this.#endLoad();
    const loadEnded = `The tables take more than ${TABLE_BYTES_MAX >> 20} MiB of your disk. Compact everything, or delete the database, and start again.`;
    this.#send({ loadEnded });
  }

  #use(): Database {
    if (this.#db !== undefined) return this.#db;
    throw new Error('The database is closed. Open it first.');
  }
}

/** Measures the clock's resolution, which browsers coarsen to between 5 and 100,000 us. */
function clockStepUs(): number {
  let least = Number.POSITIVE_INFINITY;
  let lastMs = performance.now();
  for (let steps = 0; steps < 4;) {
    const nowMs = performance.now();
    if (nowMs === lastMs) continue;
    if (steps++ > 0) least = Math.min(least, nowMs - lastMs);
    lastMs = nowMs;
  }
  return Math.round(least * 1000);
}
