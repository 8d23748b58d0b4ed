// A lock on a directory that ends with whoever holds it.
//
// Each opener makes a lock file of its own, whose name says who it is, and then
// looks for others:
//
//     =lock.<process id>.<when it started>.<token>_<descriptor>_<pid namespace>_<0 or 1>
//
// 1. Make your own first, look second. Of two who do so at once at least one sees
//    the other, so there are never two holders. (Both may give up: try again.)
// 2. A lock file whose owner is gone is removed by whoever finds it. Its name is
//    never used again, so nobody's new lock can be removed by mistake.
// 3. So a lock file must say that its owner is there from its first moment on. One that the kernel
//    locks is made as `=opening.<token>`, locked, and then given its name. Who ends before that
//    leaves it behind; the next holder removes it, and whoever was about to name it is too late.
// 4. How an owner is known to be gone: lock-owner.ts.
// 5. Version 0.1.0 ends the name after the token. It reads ours by the two numbers in front, and
//    its own are judged by those.

import { closeSync, openSync, readdirSync, renameSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { FerrisError } from '../../base/errors.ts';
import { KernelLock } from './kernel-lock.ts';
import {
  isPresent,
  type LockOwner,
  lockContent,
  lockName,
  lockOwner,
  thisOwner,
} from './lock-owner.ts';

/** What the names of lock files that aren't locked yet begin with. */
const OPENING = '=opening.';

/** A lock that is held until `release`, or the end of the thread. */
export class DirectoryLock {
  readonly #directory: string;
  #name = '';
  #kernelLock: KernelLock | undefined;
  readonly #descriptor: number | undefined;

  /** @throws FERRIS_LOCKED when a living thread (this one included) holds the directory's lock */
  constructor(directory: string) {
    this.#directory = directory;
    // Windows has no descriptors of directories.
    this.#descriptor = process.platform === 'win32' ? undefined : openSync(directory, 'r');
    try {
      this.#refuseOthers(this.#make());
    } catch (error) {
      this.release();
      throw error;
    }
  }

  release(): void {
    this.#kernelLock?.release();
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    if (this.#name !== '') removeIfThere(join(this.#directory, this.#name));
  }

  #make(): LockOwner {
    const owner = thisOwner(this.#descriptor);
    // Only where there are pid namespaces does anybody ask for the kernel's lock.
    if (owner.namespace !== undefined) this.#makeLocked(owner);
    if (this.#kernelLock === undefined) {
      this.#name = lockName(owner);
      writeFileSync(join(this.#directory, this.#name), lockContent(owner), { flag: 'wx' });
    }
    return owner;
  }

  /** A file that the kernel has locked before anybody takes it for a lock: see (3). */
  #makeLocked(owner: LockOwner): void {
    this.#name = `${OPENING}${owner.token}`;
    const path = join(this.#directory, this.#name);
    this.#kernelLock = KernelLock.take(path);
    if (this.#kernelLock === undefined) {
      removeIfThere(path);
      return;
    }
    const name = lockName({ ...owner, hasKernelLock: true });
    try {
      renameSync(path, join(this.#directory, name));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
      const message = `the database in ${this.#directory} was opened by somebody else just now; try again when it is closed`;
      throw new FerrisError('FERRIS_LOCKED', message, {}, error);
    }
    this.#name = name;
  }

  #refuseOthers(self: LockOwner): void {
    const directory = this.#directory;
    for (const [name, owner] of locksIn(directory)) {
      if (name === this.#name) continue;
      if (isPresent(owner, self, directory, name)) throw locked(directory, name, owner, self);
      removeIfThere(join(directory, name));
    }
    for (const name of readdirSync(directory))
      if (name.startsWith(OPENING)) removeIfThere(join(directory, name));
  }
}

/** For who leaves no lock, nor anything else. @throws FERRIS_LOCKED as `DirectoryLock` does */
export function refuseLocked(directory: string): void {
  const self = thisOwner(undefined);
  for (const [name, owner] of locksIn(directory))
    if (isPresent(owner, self, directory, name)) throw locked(directory, name, owner, self);
}

function* locksIn(directory: string): Generator<[name: string, owner: LockOwner]> {
  for (const name of readdirSync(directory)) {
    const owner = lockOwner(name);
    if (owner !== undefined) yield [name, owner];
  }
}

function locked(directory: string, name: string, owner: LockOwner, self: LockOwner): FerrisError {
  let message = `the database in ${directory} is open in ${nameOf(owner, self)}; close it there first (the lock is ${name})`;
  if (owner.startTicks === 0 && owner.pid !== self.pid)
    message += '; if that process is an unrelated program that reused the ID, delete the lock file';
  return new FerrisError('FERRIS_LOCKED', message, { file: name });
}

function nameOf({ pid, namespace }: LockOwner, self: LockOwner): string {
  if (namespace !== undefined && namespace !== self.namespace)
    return `another container, by its process ${pid}`;
  return pid === self.pid ? 'this process' : `process ${pid}`;
}

function removeIfThere(path: string): void {
  try {
    unlinkSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
