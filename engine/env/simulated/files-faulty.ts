// A simulated disk that provides the guarantees in files.ts and no others. It can fill up, fail,
// flip bits, delay or fake syncs, and lose power.
//
//     const disk = new FaultyFiles({ random: new Random(7) });
//     ...an engine runs on it...
//     disk.powerCut();                  every call from now on throws FERRIS_POWER_CUT
//     const after = disk.restart();     the same disk, with what survived, all durable
//
// 1. Unless `rot` flips a bit, programs read what they appended. Only a power cut loses data.
// 2. crash.ts determines what survives a power cut, from a policy or a seed.
// 3. The same seed and calls produce the same bytes, faults and events.
// 4. A disk object is unusable after a power cut, so code that unwinds afterward cannot modify it.
//
// The design follows Pebble's `errorfs` and TigerBeetle's simulated storage.

import { assert } from '../../base/assert.ts';
import { type ErrorCode, FerrisError } from '../../base/errors.ts';
import { Random } from '../../base/random.ts';
import type { Trace } from '../../trace/events.ts';
import { Directory, type StoredFile } from '../directory.ts';
import { SECTOR_BYTES } from '../files.ts';
import { type CrashPolicy, crash, keepAll, loseAll, randomPolicy } from './crash.ts';
import { Body, DiskImage } from './disk-image.ts';
import { type DiskCall, Faults } from './faults.ts';

/** The behavior of a simulated disk. */
export interface FaultyOptions {
  /** Determines the effects of interrupted calls and what survives a power cut. Default: seed 0. */
  readonly random?: Random;
  /** Receives disk.* and power.* events. */
  readonly trace?: Trace | undefined;
  /** With 'manual', syncs are queued until `completeSync`. By default they complete immediately. */
  readonly durability?: 'at-once' | 'manual';
  /** Makes syncs report success without persisting anything, as some real disks do. */
  readonly syncLies?: boolean;
  /** Simulates preallocated zeros after the end of growing files; see rule 9 in files.ts. */
  readonly reserves?: boolean;
  /** The maximum total size of all files. Unlimited by default. */
  readonly capacityBytes?: number;
}

/** Options for restarting a machine after a power cut. */
export interface RestartOptions {
  /** Default: a stream forked from the old disk's. */
  readonly random?: Random;
  /** Default 'random'. Methods that a partial policy omits behave as in 'keep-all'. */
  readonly policy?: 'random' | 'lose-all' | 'keep-all' | Partial<CrashPolicy>;
}

/** A pending sync. `upTo` is a file size, or an operation count for a directory sync. */
interface SyncRequest {
  readonly file: FaultyFile | undefined;
  readonly upTo: number;
}

/** A file system on a simulated disk. */
export class FaultyFiles extends Directory<FaultyFile> {
  readonly #image: DiskImage;
  readonly #random: Random;
  readonly #options: FaultyOptions;
  readonly #requests: SyncRequest[] = [];
  readonly #faults = new Faults();
  #lies: boolean;
  #capacityBytes: number | undefined;
  #dead = false;

  /** @param image the disk's existing contents, which `restart` and `reopen` pass in */
  constructor(options: FaultyOptions = {}, image = new DiskImage()) {
    super();
    this.#options = options;
    this.#lies = options.syncLies === true;
    this.#capacityBytes = options.capacityBytes;
    this.#random = options.random ?? new Random(0);
    this.#image = image;
    for (const [name, body] of image.names) this.stored.set(name, new FaultyFile(name, body, this));
  }

  // Faults.

  /** Cuts the power. Every later call on this object or its handles throws FERRIS_POWER_CUT. */
  powerCut(): void {
    if (this.#dead) return;
    this.#dead = true;
    this.#options.trace?.({ type: 'power.cut' });
  }

  get isDead(): boolean {
    return this.#dead;
  }

  /** Cuts the power partway through the `n`th modifying call from now, where 1 is the next. */
  cutAtCall(n: number): void {
    this.#faults.cutAtCall(n);
  }

  /** Makes one call of this kind throw `code`, after letting `skip` such calls succeed. */
  failNext(call: DiskCall, code: 'FERRIS_IO' | 'FERRIS_NO_SPACE', skip = 0): void {
    this.#faults.failNext(call, code, skip);
  }

  /** Turns fake syncs on or off; see `syncLies`. */
  lie(lies: boolean): void {
    this.#lies = lies;
  }

  /** Sets the maximum total size of all files. Undefined removes the limit. */
  limit(capacityBytes: number | undefined): void {
    this.#capacityBytes = capacityBytes;
  }

  /** The total size of the files that currently exist. */
  get usedBytes(): number {
    return this.#image.usedBytes;
  }

  /**
   * Flips one bit (0 to 7) of a stored byte, whether or not the byte is durable.
   * @throws FERRIS_NOT_FOUND, FERRIS_INVALID_ARGUMENT
   */
  rot(file: string, offset: number, bit: number): void {
    const bytes = this.#body(file).bytes.view();
    const before = bytes[offset];
    if (before === undefined) {
      const message = `"${file}" has ${bytes.length} bytes; offset ${offset} is out of range`;
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', message, { file, offsetBytes: offset });
    }
    const after = before ^ (1 << (bit & 7));
    bytes[offset] = after;
    this.#options.trace?.({ type: 'disk.rot', file, offset, before, after });
  }

  // Restarting.

  /**
   * Returns a new disk with the data that survived `powerCut`, all of it durable. This object
   * remains unusable, and calling `restart` again may produce a different outcome.
   */
  restart(options: RestartOptions = {}): FaultyFiles {
    assert(this.#dead, 'restart must be called only after a power cut');
    const random = options.random ?? this.#random.fork('restart');
    const outcome = crash(this.#image, policyOf(options, random, this.#image));
    const { trace } = this.#options;
    for (const file of outcome.files) trace?.({ type: 'power.file', ...file });
    trace?.({ type: 'power.restored' });
    return this.#successor(random.fork('disk'), outcome.image);
  }

  /**
   * Simulates a process crash without a power cut. Closes this object and returns the disk as the
   * next process finds it: no data is lost, volatile data is still volatile, and preallocated zeros
   * are visible.
   * @throws FERRIS_POWER_CUT after a power cut, which requires `restart` instead
   */
  reopen(): FaultyFiles {
    if (this.#dead) throw powerCutError();
    this.shut();
    for (const body of this.#image.names.values()) {
      if (body.hasReserve) body.bytes.append(new Uint8Array(SECTOR_BYTES));
      body.hasReserve = false;
    }
    return this.#successor(this.#random.fork('reopen'), this.#image);
  }

  /** Returns a disk image that contains only the data that is currently durable. */
  durableCopy(): DiskImage {
    return crash(this.#image, loseAll).image;
  }

  /** Closes this object and returns a replacement disk with the given contents. */
  replaced(image: DiskImage): FaultyFiles {
    this.shut();
    return this.#successor(this.#random.fork('replaced'), image);
  }

  /** Creates a disk with the same settings. */
  #successor(random: Random, image: DiskImage): FaultyFiles {
    const settings = { ...this.#options, syncLies: this.#lies, random };
    const successor = new FaultyFiles(settings, image);
    successor.limit(this.#capacityBytes);
    return successor;
  }

  // Durability.

  /** The number of syncs requested but not completed. Always 0 unless durability is 'manual'. */
  get syncsPending(): number {
    return this.#requests.length;
  }

  /** Completes the oldest `count` pending syncs (by default all), then calls `onDurable`. */
  completeSync(count = this.#requests.length): void {
    if (this.#dead) throw powerCutError();
    const done = this.#requests.splice(0, count);
    for (const request of done) this.#complete(request);
    if (done.length > 0) this.onDurable?.();
  }

  syncDirectory(): void {
    this.usable();
    const request = { file: undefined, upTo: this.#image.operationCount };
    this.begin('syncDirectory', '', () => this.#maybeComplete(request));
    this.#requestSync(request);
  }

  get directoryDurable(): boolean {
    return this.#requests.every((request) => request.file !== undefined);
  }

  get syncIsBarrier(): boolean {
    return this.#options.durability !== 'manual' && !this.#lies;
  }

  // Inspection, for figures and tests. These members also work after a power cut.

  /** Returns a copy of a file's contents as programs see them. @throws FERRIS_NOT_FOUND */
  bytesOf(name: string): Uint8Array {
    return this.#body(name).bytes.view().slice();
  }

  /** Returns a file's actual durable size, even if syncs were faked. @throws FERRIS_NOT_FOUND */
  durableBytesOf(name: string): number {
    return this.#body(name).durableBytes;
  }

  /** The sorted names of the files that programs see. */
  get namesNow(): string[] {
    return [...this.#image.names.keys()].sort();
  }

  /** The sorted names in the durable state of the directory. */
  get durableNames(): string[] {
    return [...this.#image.durableNames.keys()].sort();
  }

  /** The number of calls of each kind, including failed ones. */
  get calls(): Readonly<Record<DiskCall, number>> {
    return this.#faults.calls;
  }

  // Internal methods for `Directory` and `FaultyFile`.

  override usable(): void {
    if (this.#dead) throw powerCutError();
    super.usable();
  }

  protected make(name: string): FaultyFile {
    const body = new Body();
    this.begin('create', name, () => {
      if (this.#random.chance(1, 2)) this.#image.link(name, body);
    });
    this.#image.link(name, body);
    return new FaultyFile(name, body, this);
  }

  protected discard(file: FaultyFile): void {
    this.begin('delete', file.name, () => {
      if (this.#random.chance(1, 2)) this.#image.link(file.name, undefined);
    });
    this.#image.link(file.name, undefined);
  }

  /**
   * Counts a call and injects any scheduled fault. Before a power cut, `half` does partial work.
   */
  begin(call: DiskCall, file: string, half: () => void): void {
    const fault = this.#faults.next(call);
    if (fault === undefined) return;
    if (fault !== 'power cut') this.fail(call, file, fault, 'injected fault on the simulated disk');
    half();
    this.powerCut();
    throw powerCutError();
  }

  /** Emits a `disk.error` event and throws the error. */
  fail(call: DiskCall, file: string, code: ErrorCode, message: string): never {
    this.#options.trace?.({ type: 'disk.error', file, call, code });
    throw new FerrisError(code, `${message} (${call} of "${file}")`, { file });
  }

  appendTo(file: FaultyFile, bytes: Uint8Array): void {
    const { body, name } = file;
    this.begin('append', name, () => {
      body.bytes.append(bytes.subarray(0, this.#random.between(0, bytes.length)));
    });
    this.#throwIfFull(name, bytes.length);
    body.bytes.append(bytes);
  }

  syncFile(file: FaultyFile, growing: boolean): void {
    if (growing && this.#options.reserves) file.body.hasReserve = true;
    const request = { file, upTo: file.size };
    this.begin('sync', file.name, () => this.#maybeComplete(request));
    this.#requestSync(request);
  }

  #throwIfFull(name: string, moreBytes: number): void {
    const capacityBytes = this.#capacityBytes;
    if (capacityBytes === undefined) return;
    const { usedBytes } = this;
    if (usedBytes + moreBytes <= capacityBytes) return;
    const message = `not enough disk space (${usedBytes} of ${capacityBytes} bytes used); delete some data first`;
    this.fail('append', name, 'FERRIS_NO_SPACE', message);
  }

  #requestSync(request: SyncRequest): void {
    if (this.#options.durability === 'manual') this.#requests.push(request);
    else this.#complete(request);
  }

  #maybeComplete(request: SyncRequest): void {
    // A sync must not overtake an earlier one that is still pending.
    if (this.#requests.length === 0 && this.#random.chance(1, 2)) this.#complete(request);
  }

  #complete({ file, upTo }: SyncRequest): void {
    if (file === undefined) {
      if (!this.#lies) this.#image.settle(upTo);
      return;
    }
    if (!this.#lies) file.body.durableBytes = Math.max(file.body.durableBytes, upTo);
    file.durableBytes = Math.max(file.durableBytes, upTo);
  }

  #body(name: string): Body {
    const body = this.#image.names.get(name);
    if (body !== undefined) return body;
    throw new FerrisError('FERRIS_NOT_FOUND', `there is no file "${name}" on the disk`, {
      file: name,
    });
  }
}

/**
 * A file within one mount. `durableBytes` is the reported watermark, and `body` has the real one.
 */
class FaultyFile implements StoredFile {
  readonly name: string;
  readonly body: Body;
  durableBytes = 0;
  readonly #disk: FaultyFiles;

  constructor(name: string, body: Body, disk: FaultyFiles) {
    this.name = name;
    this.body = body;
    this.#disk = disk;
  }

  get size(): number {
    return this.body.bytes.size;
  }

  append(bytes: Uint8Array): void {
    this.#disk.appendTo(this, bytes);
  }

  read(offset: number, into: Uint8Array): number {
    this.#disk.begin('read', this.name, () => {});
    return this.body.bytes.read(offset, into);
  }

  sync(growing = false): void {
    this.#disk.syncFile(this, growing);
  }
}

function policyOf(options: RestartOptions, random: Random, image: DiskImage): CrashPolicy {
  const policy = options.policy ?? 'random';
  if (policy === 'random') return randomPolicy(random, image);
  if (policy === 'lose-all') return loseAll;
  return policy === 'keep-all' ? keepAll : { ...keepAll, ...policy };
}

function powerCutError(): FerrisError {
  const message = 'the simulated machine has no power; restart it to see what survived';
  return new FerrisError('FERRIS_POWER_CUT', message);
}
