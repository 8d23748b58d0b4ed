// A disk that records every change to its files, so that the power can be cut afterward at any call.
// Unlike the engine's disks, it allows overwrites. A power cut follows these rules:
//
// 1. A write or a truncation is durable once its file has been synced.
// 2. The creation or deletion of a file is durable once the directory has been synced.
// 3. Any other call may be kept or lost, whatever happens to the rest, and a write may be torn.
// 4. Bytes outside a write never change. SQLite calls this property "powersafe overwrite".

export const DATABASE = 'data.db';

export type Change =
  | { readonly op: 'write'; readonly offset: number; readonly bytes: Uint8Array }
  | { readonly op: 'truncate'; readonly offset: number }
  | { readonly op: 'create' | 'delete' | 'sync' | 'sync-directory' };

/** `inode` distinguishes a file from an earlier one that had the same name. */
export type Call = Change & { readonly file: string; readonly inode: number };

/** Of a torn write, only the first half reaches the disk. */
export type Fate = 'kept' | 'lost' | 'torn';

const EMPTY: Uint8Array = new Uint8Array();

export class RecordingDisk {
  readonly calls: Call[] = [];
  /** The calls that a power cut could lose, in order. */
  unsynced: readonly Call[] = [];
  readonly #initial: ReadonlyMap<string, Uint8Array>;
  readonly #inodes: Map<string, number>;
  /** By inode. A change replaces the array, so disks can share their contents. */
  readonly #contents: Uint8Array[];

  /** @param files the durable files, by name */
  constructor(files: ReadonlyMap<string, Uint8Array>) {
    this.#initial = files;
    this.#inodes = new Map([...files.keys()].map((name, inode) => [name, inode]));
    this.#contents = [...files.values()];
  }

  /** Returns a file as a program reads it, including its unsynced writes. */
  read(file: string): Uint8Array | undefined {
    const inode = this.#inodes.get(file);
    return inode === undefined ? undefined : (this.#contents[inode] ?? EMPTY);
  }

  change(file: string, change: Change): void {
    const inode = this.#inodes.get(file) ?? this.#initial.size + this.calls.length;
    this.#apply({ ...change, file, inode });
  }

  /** Returns the disk as it was after its first `count` calls. */
  rewoundTo(count: number): RecordingDisk {
    const disk = new RecordingDisk(this.#initial);
    for (const call of this.calls.slice(0, count)) disk.#apply(call);
    return disk;
  }

  /** Returns the disk that a power cut leaves. `fateOf` decides for each unsynced call. */
  afterPowerCut(fateOf: (call: Call) => Fate): RecordingDisk {
    const { unsynced } = this;
    const disk = new RecordingDisk(this.#initial);
    for (const call of this.calls) {
      const fate = unsynced.includes(call) ? fateOf(call) : 'kept';
      if (fate === 'torn' && call.op === 'write')
        disk.#apply({ ...call, bytes: call.bytes.subarray(0, call.bytes.length / 2) });
      else if (fate !== 'lost') disk.#apply(call);
    }
    const names = [...disk.#inodes.keys()];
    return new RecordingDisk(new Map(names.map((name) => [name, disk.read(name) ?? EMPTY])));
  }

  #apply(call: Call): void {
    this.calls.push(call);
    this.unsynced = unsyncedAfter(this.unsynced, call);
    if (call.op === 'create') this.#inodes.set(call.file, call.inode);
    if (call.op === 'delete') this.#inodes.delete(call.file);
    if (call.op !== 'write' && call.op !== 'truncate') return;
    const old = this.#contents[call.inode] ?? EMPTY;
    const isWrite = call.op === 'write';
    const size = isWrite ? Math.max(old.length, call.offset + call.bytes.length) : call.offset;
    const next = new Uint8Array(size);
    next.set(old.subarray(0, size));
    if (isWrite) next.set(call.bytes, call.offset);
    this.#contents[call.inode] = next;
  }
}

function unsyncedAfter(pending: readonly Call[], call: Call): Call[] {
  if (call.op === 'sync-directory') return pending.filter((one) => !changesName(one));
  if (call.op === 'sync')
    return pending.filter((one) => changesName(one) || one.inode !== call.inode);
  return [...pending, call];
}

function changesName({ op }: Call): boolean {
  return op === 'create' || op === 'delete';
}
