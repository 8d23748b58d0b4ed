// The contents of a simulated disk, including which parts are durable. Programs cannot observe the
// difference until the power is cut.
//
//     names now       a -> body 1      b -> body 3           what programs see
//     operations         ^ create b (body 2), delete b, create b (body 3)
//     names durable   a -> body 1                            guaranteed to survive
//
// 1. A body holds a file's bytes. The first `durableBytes` survive a power cut, and the rest may
//    not.
// 2. Creating or deleting a file changes the current names immediately. The operation is also
//    queued until a directory sync applies it to the durable names.
// 3. Recreating a deleted name creates a new body, so after a power cut the name may refer to the
//    old file.
// 4. A body that was synced with `growing` may have preallocated space, which programs cannot see.

import { GrowingBytes } from '../growing-bytes.ts';

/** The bytes of one file and its actual durability watermark. */
export class Body {
  readonly bytes: GrowingBytes;
  durableBytes: number;
  /** True if zeros may follow the end of the file; see rule 9 in env/files.ts. */
  hasReserve = false;

  constructor(bytes = new GrowingBytes(), durableBytes = 0) {
    this.bytes = bytes;
    this.durableBytes = durableBytes;
  }
}

/** A creation (with a body) or deletion (without one) that is not yet durable. */
interface Operation {
  readonly name: string;
  readonly body: Body | undefined;
}

/** The contents of a simulated disk. */
export class DiskImage {
  readonly names = new Map<string, Body>();
  readonly durableNames = new Map<string, Body>();
  #operations: Operation[] = [];
  #settled = 0;

  /** Returns a disk on which these files are durable. */
  static of(contents: ReadonlyMap<string, Uint8Array>): DiskImage {
    const image = new DiskImage();
    for (const [name, bytes] of contents)
      image.link(name, new Body(new GrowingBytes(bytes), bytes.length));
    image.settle(image.operationCount);
    return image;
  }

  /** The files that programs see, by name. */
  get contents(): ReadonlyMap<string, Uint8Array> {
    return new Map([...this.names].map(([name, { bytes }]) => [name, bytes.view()]));
  }

  /** The total number of operations so far, which can be passed to `settle`. */
  get operationCount(): number {
    return this.#settled + this.#operations.length;
  }

  /** Points `name` at `body`, or removes the name if `body` is undefined. */
  link(name: string, body: Body | undefined): void {
    this.#operations.push({ name, body });
    setName(this.names, name, body);
  }

  /** Makes the first `count` operations durable, counting from the disk's creation. */
  settle(count: number): void {
    while (this.#settled < count) {
      const operation = this.#operations.shift();
      if (operation === undefined) return;
      setName(this.durableNames, operation.name, operation.body);
      this.#settled++;
    }
  }

  /** Every name that exists now or may exist after a power cut, sorted. */
  get namesPossible(): string[] {
    const names = new Set([...this.names.keys(), ...this.durableNames.keys()]);
    for (const { name } of this.#operations) names.add(name);
    return [...names].sort();
  }

  /** Returns the bodies that `name` may refer to after a power cut, from durable to newest. */
  states(name: string): (Body | undefined)[] {
    const states = [this.durableNames.get(name)];
    for (const operation of this.#operations) {
      if (operation.name === name) states.push(operation.body);
    }
    return states;
  }

  get usedBytes(): number {
    let used = 0;
    for (const body of this.names.values()) used += body.bytes.size;
    return used;
  }
}

function setName(names: Map<string, Body>, name: string, body: Body | undefined): void {
  if (body === undefined) names.delete(name);
  else names.set(name, body);
}
