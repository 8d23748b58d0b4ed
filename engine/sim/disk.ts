// A simulated node's disk, on which syncs complete after a delay.
//
//     program   sync a   sync b        sync c
//     disk      |=== flush (a) ===|=== flush (b, c) ===|
//                                 └ durable            └ durable
//
// 1. A flush completes the syncs that were requested before it started. Later syncs wait for the
//    next flush, so a busy disk batches them.
// 2. Flush latency is drawn from the node's own random stream.
// 3. A crash cancels the flush in progress, and a restart sees what the crash model of engine/env
//    has left. A process that exits without a power cut loses nothing.
// 4. Reads and appends take no time. Only syncs do, because they determine the order of events.

import { isFerrisError } from '../base/errors.ts';
import type { Random } from '../base/random.ts';
import type { Files } from '../env/files.ts';
import { tracedFiles } from '../env/files-traced.ts';
import type { NodeId } from '../env/program.ts';
import { DiskImage } from '../env/simulated/disk-image.ts';
import { withDamage } from '../env/simulated/file-damage.ts';
import { FaultyFiles, type RestartOptions } from '../env/simulated/files-faulty.ts';
import type { DiskFault, Survival } from './actions.ts';
import { EVENT_DISK, type Kernel } from './kernel.ts';
import { LATENCY_SYNC, Latency, type LatencyTable } from './latency.ts';

/** The properties of a node's disk. */
export interface DiskOptions {
  /** The latency of a flush. */
  readonly latency?: LatencyTable;
  /** No limit by default. */
  readonly capacityBytes?: number;
  /** If true, syncs report success without persisting anything. */
  readonly syncLies?: boolean;
  /** If true, the file system preallocates zeros at the end of growing files. */
  readonly reserves?: boolean;
  /** Supplies the same node's disk from another cluster, for the `foreign` fault. */
  readonly foreign?: (node: NodeId) => DiskImage;
}

const NOT_SCHEDULED = -1;

export class NodeDisk {
  /** The number of completed flushes, and their total duration. */
  flushes = 0;
  flushTicks = 0;
  readonly #kernel: Kernel;
  readonly #index: number;
  readonly #id: NodeId;
  readonly #random: Random;
  readonly #latency: Latency;
  readonly #isTraced: boolean;
  readonly #options: DiskOptions;
  #files: FaultyFiles;
  #restarts = 0;
  /** The heap slot of the flush in progress. */
  #slot = NOT_SCHEDULED;
  #flushing = 0;
  #flushingSinceTicks = 0;
  #syncTicks = 0;
  #isStuck = false;
  #lies = false;
  /** The durable state saved by the `copy` fault. */
  #copy: DiskImage | undefined;

  constructor(kernel: Kernel, index: number, id: NodeId, isTraced: boolean, options: DiskOptions) {
    this.#kernel = kernel;
    this.#index = index;
    this.#id = id;
    this.#isTraced = isTraced;
    this.#options = options;
    this.#random = kernel.random(`node ${id}: disk`);
    this.#latency = new Latency(options.latency ?? LATENCY_SYNC, kernel.random(`node ${id}: sync`));
    this.#files = new FaultyFiles({
      random: this.#random.fork('first'),
      trace: kernel.trace,
      durability: 'manual',
      ...(options.reserves === undefined ? {} : { reserves: options.reserves }),
      ...(options.syncLies === undefined ? {} : { syncLies: options.syncLies }),
      ...(options.capacityBytes === undefined ? {} : { capacityBytes: options.capacityBytes }),
    });
  }

  /** The current contents, for inspection. */
  get files(): FaultyFiles {
    return this.#files;
  }

  /** True while flushes do not complete. */
  get isStuck(): boolean {
    return this.#isStuck;
  }

  /** The fixed duration of a flush, or 0 if it is drawn from the latency table. */
  get syncTicks(): number {
    return this.#syncTicks;
  }

  /** Returns the files for a booting program. */
  mount(): Files {
    const { trace } = this.#kernel;
    return this.#isTraced && trace !== undefined ? tracedFiles(this.#files, trace) : this.#files;
  }

  /** Starts a flush if a sync is pending and no flush is in progress. */
  poll(): void {
    if (this.#slot !== NOT_SCHEDULED || this.#isStuck || this.#flushing > 0) return;
    this.#flushing = this.#files.syncsPending;
    if (this.#flushing > 0) this.#schedule();
  }

  /** Notes that the flush's time has elapsed. A busy node calls `complete` later. */
  due(): void {
    this.flushes++;
    this.flushTicks += this.#kernel.nowTicks - this.#flushingSinceTicks;
    this.#slot = NOT_SCHEDULED;
  }

  /** Completes the flush. @throws any error from the program's `onDurable` listener */
  complete(): void {
    const count = this.#flushing;
    this.#flushing = 0;
    this.#files.completeSync(count);
  }

  /** Cuts the power. */
  crash(): void {
    this.#files.powerCut();
  }

  /** Restores the power after a crash. */
  restart(survive: Survival): void {
    const random = this.#random.fork(`restart ${++this.#restarts}`);
    this.#files = this.#files.restart({ random, policy: policyOf(survive) });
  }

  /** Reopens the files for a new process, without a power cut. */
  reopen(): void {
    this.#files = this.#files.reopen();
  }

  /** Abandons the flush in progress, because its program has ended. */
  abort(): void {
    this.#cancel();
    this.#flushing = 0;
  }

  /** Injects or clears a fault. */
  injectFault(fault: DiskFault): void {
    if (fault.fault === 'slow') this.#change(fault.syncTicks, this.#isStuck);
    else if (fault.fault === 'stuck') this.#change(this.#syncTicks, true);
    else if (fault.fault === 'well') this.#recover();
    else if (fault.fault === 'full') this.#files.limit(this.#files.usedBytes);
    else if (fault.fault === 'fail') this.#files.failNext('sync', 'FERRIS_IO');
    else if (fault.fault === 'lie') this.#lie();
    else if (fault.fault === 'decay') this.#decay(fault.place, fault.spares);
    else if (fault.fault === 'copy') this.#copy = this.#files.durableCopy();
    else if (fault.fault === 'empty') this.#replace(new DiskImage());
    else if (fault.fault === 'older') this.#replace(this.#copy);
    else if (fault.fault === 'foreign') this.#replace(this.#options.foreign?.(this.#id));
    else if (fault.fault === 'damage') this.#damage(fault);
    else this.#rot(fault.file, fault.offset, fault.bit);
  }

  #lie(): void {
    this.#lies = true;
    this.#files.lie(true);
    this.#change(this.#syncTicks, this.#isStuck);
  }

  #recover(): void {
    this.#files.limit(this.#options.capacityBytes);
    this.#lies = false;
    this.#files.lie(this.#options.syncLies === true);
    this.#change(0, false);
  }

  #change(syncTicks: number, stuck: boolean): void {
    this.#syncTicks = syncTicks;
    this.#isStuck = stuck;
    const lies = this.#lies ? ({ lies: true } as const) : {};
    this.#kernel.trace?.({ type: 'node.disk', syncTicks, stuck, ...lies });
    if (stuck) this.#cancel();
    else if (this.#slot === NOT_SCHEDULED && this.#flushing > 0) this.#schedule();
    else this.poll();
  }

  #replace(by: DiskImage | undefined): void {
    if (by === undefined) return;
    this.#copy = undefined;
    this.#kernel.trace?.({ type: 'node.disk.replace', files: by.names.size });
    this.#files = this.#files.replaced(by);
  }

  #damage({ damage, among, place }: Extract<DiskFault, { fault: 'damage' }>): void {
    const files = this.#files;
    const names = files.namesNow.filter((name) => name.includes(among));
    const file = names[place % names.length] ?? '';
    const current = new Map(files.namesNow.map((name) => [name, files.bytesOf(name)]));
    const damaged = withDamage(current, this.#copy?.contents ?? new Map(), { file, damage, place });
    this.#replace(damaged && DiskImage.of(damaged));
  }

  #rot(file: string, offset: number, bit: number): void {
    try {
      this.#files.rot(file, offset, bit);
    } catch (error) {
      // The fault is a no-op if the file or the offset does not exist.
      if (!isFerrisError(error)) throw error;
    }
  }

  /** Flips one bit, treating the durable bytes of all files that are not spared as one sequence. */
  #decay(place: number, spares: string): void {
    const files = this.#files;
    const names = files.namesNow.filter(
      (name) => !name.endsWith(spares) && !name.startsWith(spares),
    );
    const totalBytes = names.reduce((sum, name) => sum + files.durableBytesOf(name), 0);
    if (totalBytes === 0) return;
    let offset = Math.floor(place / 8) % totalBytes;
    for (const name of names) {
      const durableBytes = files.durableBytesOf(name);
      if (offset < durableBytes) {
        files.rot(name, offset, place % 8);
        return;
      }
      offset -= durableBytes;
    }
  }

  #schedule(): void {
    this.#flushingSinceTicks = this.#kernel.nowTicks;
    const ticks = this.#syncTicks === 0 ? this.#latency.draw() : this.#syncTicks;
    this.#slot = this.#kernel.heap.push(this.#kernel.nowTicks + ticks, EVENT_DISK, this.#index);
  }

  #cancel(): void {
    if (this.#slot !== NOT_SCHEDULED) this.#kernel.heap.cancel(this.#slot);
    this.#slot = NOT_SCHEDULED;
  }
}

/** `torn` keeps the first half of the unsynced bytes, as in a log with a torn tail. */
function policyOf(survive: Survival): NonNullable<RestartOptions['policy']> {
  if (survive === 'chance') return 'random';
  if (survive === 'nothing') return 'lose-all';
  if (survive === 'everything') return 'keep-all';
  return {
    sizeBytes: (_file, durableBytes, size) => durableBytes + ((size - durableBytes + 1) >> 1),
  };
}
