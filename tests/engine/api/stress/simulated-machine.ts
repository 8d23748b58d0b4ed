// The targets that run on virtual time: a simulated disk, and a worker on a simulated OPFS.

import type { DiskCall } from '../../../../engine/env/simulated/faults.ts';
import { FerrisError, faultyFiles, open, type Random } from '../../../../engine/index.ts';
import { Disk } from '../../env/opfs-disk.ts';
import { openOnOpfs } from '../simulated-opfs.ts';
import { count } from './coverage.ts';
import { check, type Hardware, sleep, type Target } from './session.ts';
import { loop } from './virtual-time.ts';

const MINUTE_MS = 60_000;
/** The maintenance and the change log each look at the clock now and then. */
const QUIET_TASKS_MAX = 12;

/** An application's long job, which yields to the event loop between slices. */
export class Job {
  #timer: unknown;
  readonly #random: Random;
  readonly #sliceMs: number;

  constructor(random: Random) {
    this.#random = random;
    this.#sliceMs = random.pick([0, 0, 8, 30]);
  }

  /** The delay varies its position among the database's tasks. */
  start(): void {
    const slice = (): void => {
      if (this.#timer !== timer || this.#sliceMs === 0) return;
      loop.nowMs += this.#sliceMs;
      setImmediate(slice);
    };
    const timer = setTimeout(slice, this.#random.below(30));
    this.#timer = timer;
  }

  stop(): void {
    this.#timer = undefined;
  }
}

export function simulatedWorker(random: Random, job: Job): Target {
  const disk = new Disk();
  disk.openingMs = random.pick([1, 20]);
  return {
    kind: 'worker',
    isVirtualTime: true,
    open(options) {
      job.start();
      return openOnOpfs('worker', disk, options);
    },
  };
}

export class SimulatedMachine implements Target, Hardware {
  readonly kind = 'local';
  readonly isVirtualTime = true;
  readonly hardware = this;
  cutAtMs: number | undefined;
  ioErrorAtMs: number | undefined;
  mayHaveNoise = false;
  readonly #files: ReturnType<typeof faultyFiles>;
  readonly #job: Job;
  /** If not 0, syncs complete asynchronously, as they do on IndexedDB. */
  readonly #syncMs: number;

  constructor(random: Random, job: Job) {
    this.#job = job;
    this.#syncMs = random.pick([0, 0, 1, 15]);
    this.#files = faultyFiles('stress', {
      random,
      reserves: random.chance(1, 2),
      durability: this.#syncMs === 0 ? 'at-once' : 'manual',
      trace: (event) => {
        if (event.type === 'power.cut') this.#onPowerCut();
        if (event.type !== 'disk.error' || event.code !== 'FERRIS_IO') return;
        this.ioErrorAtMs ??= Date.now();
        count(`I/O error: ${event.call}`);
      },
    });
  }

  async open(options: Parameters<Target['open']>[0]) {
    const files = this.#files;
    if (files.disk.isDead) files.restart();
    this.cutAtMs = undefined;
    this.ioErrorAtMs = undefined;
    this.#job.start();
    const db = await open({ ...options, files });
    files.disk.completeSync();
    if (this.#syncMs > 0) this.#completeSyncsLater();
    return db;
  }

  #completeSyncsLater(): void {
    const { disk } = this.#files;
    const begin = disk.begin.bind(disk);
    const complete = (): void => {
      try {
        if (disk === this.#files.disk) disk.completeSync(1);
      } catch (error) {
        if (!disk.isDead) throw error;
      }
    };
    disk.begin = (call, ...rest) => {
      if (call.startsWith('sync')) setTimeout(complete, this.#syncMs);
      begin(call, ...rest);
    };
  }

  /** The process outlives its disk, and learns that the pending syncs have failed. */
  #onPowerCut(): void {
    const { disk } = this.#files;
    this.cutAtMs = Date.now();
    this.mayHaveNoise = this.#syncMs > 0;
    setImmediate(() => {
      const failure = new FerrisError('FERRIS_IO', 'the disk has no power');
      Object.assign(disk, { failure });
      disk.usable = () => {
        throw failure;
      };
      disk.onDurable?.();
    });
  }

  cutPower(calls: number): void {
    if (calls === 0) this.#files.disk.powerCut();
    else this.#files.disk.cutAtCall(calls);
  }

  failNext(call: DiskCall, skip: number): void {
    this.#files.disk.failNext(call, 'FERRIS_IO', skip);
  }

  leaveFree(bytes: number | undefined): void {
    const { disk } = this.#files;
    disk.limit(bytes === undefined ? bytes : disk.usedBytes + bytes);
  }

  holds(text: string): boolean {
    const { disk } = this.#files;
    return disk.namesNow.some((name) => Buffer.from(disk.bytesOf(name)).includes(text));
  }

  async expectQuiet(): Promise<void> {
    const diskCalls = () => Object.values(this.#files.disk.calls).reduce((sum, n) => sum + n);
    this.#job.stop();
    for (let minutes = 1; ; minutes++) {
      const before = { calls: diskCalls(), tasks: loop.tasks };
      await sleep(MINUTE_MS);
      const [calls, tasks] = [diskCalls() - before.calls, loop.tasks - before.tasks];
      if (calls === 0 && tasks <= QUIET_TASKS_MAX) break;
      check(
        minutes < 4,
        `an idle database must become quiet: ${tasks} tasks and ${calls} disk calls in a minute`,
      );
    }
    this.#job.start();
  }
}
