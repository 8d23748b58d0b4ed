// An exclusive lock on a directory that becomes free when its owner exits.
//
// Each opener creates its own lock file, whose name identifies the owner, and then checks for
// others:
//
//     =lock.<process id>.<when it started>.<token>_<descriptor>_<pid namespace>_<0 or 1>
//
// 1. An opener creates its file before it checks. If two race, at least one sees the other, so
//    there are never two holders. Both may fail, in which case they can retry.
// 2. Any opener removes a lock file whose owner has exited. Names are never reused, so this cannot
//    remove a new lock by mistake.
// 3. A lock file must therefore show that its owner is alive from the moment it appears. A file
//    with a kernel lock is created as `=opening.<token>`, locked, and then renamed. The next holder
//    removes leftover `=opening.` files, and an opener that was about to rename one fails.
// 4. lock-owner.ts determines whether an owner has exited.
// 5. A lock file that the first build of 0.1.0 has left ends after the token.

import { closeSync, openSync, readdirSync, renameSync, unlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { FerrisError } from '../../base/errors.ts';
import { KernelLock } from './kernel-lock.ts';
import {
  isAlive,
  type LockOwner,
  lockContent,
  lockName,
  lockOwner,
  thisOwner,
} from './lock-owner.ts';

/** The name prefix of a lock file that does not have its kernel lock yet. */
const OPENING = '=opening.';

/** A lock that is held until `release` is called or the thread exits. */
export class DirectoryLock {
  readonly #directory: string;
  #name = '';
  #kernelLock: KernelLock | undefined;
  readonly #descriptor: number;

  /** @throws FERRIS_LOCKED if a running thread, including this one, holds the lock */
  constructor(directory: string) {
    this.#directory = directory;
    this.#descriptor = openSync(directory, 'r');
    try {
      this.#checkOtherLocks(this.#make());
    } catch (error) {
      this.release();
      throw error;
    }
  }

  /** The path of the lock file. */
  get path(): string {
    return join(this.#directory, this.#name);
  }

  /** @param hasMoved leaves the file, because its path now leads into another directory */
  release(hasMoved = false): void {
    this.#kernelLock?.release();
    closeSync(this.#descriptor);
    if (this.#name !== '' && !hasMoved) removeIfExists(this.path);
  }

  #make(): LockOwner {
    const owner = thisOwner(this.#descriptor);
    // The kernel lock is only ever checked on systems that have PID namespaces.
    if (owner.namespace !== undefined) this.#makeLocked(owner);
    if (this.#kernelLock === undefined) {
      this.#name = lockName(owner);
      writeFileSync(join(this.#directory, this.#name), lockContent(owner), { flag: 'wx' });
    }
    return owner;
  }

  /** Takes the kernel lock before the file gets its final name; see (3). */
  #makeLocked(owner: LockOwner): void {
    this.#name = `${OPENING}${owner.token}`;
    const path = join(this.#directory, this.#name);
    this.#kernelLock = KernelLock.take(path);
    if (this.#kernelLock === undefined) {
      removeIfExists(path);
      return;
    }
    const name = lockName({ ...owner, hasKernelLock: true });
    try {
      renameSync(path, join(this.#directory, name));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
      const message = `the database in ${this.#directory} was just opened by another process or thread; try again when it is closed`;
      throw new FerrisError('FERRIS_LOCKED', message, {}, error);
    }
    this.#name = name;
  }

  #checkOtherLocks(self: LockOwner): void {
    const directory = this.#directory;
    for (const [name, owner] of locksIn(directory)) {
      if (name === this.#name) continue;
      if (isAlive(owner, self, directory, name)) throw locked(directory, name, owner, self);
      removeIfExists(join(directory, name));
    }
    for (const name of readdirSync(directory))
      if (name.startsWith(OPENING)) removeIfExists(join(directory, name));
  }
}

/** Checks the lock without writing anything. @throws FERRIS_LOCKED as `DirectoryLock` does */
export function throwIfLocked(directory: string): void {
  const self = thisOwner(undefined);
  for (const [name, owner] of locksIn(directory))
    if (isAlive(owner, self, directory, name)) throw locked(directory, name, owner, self);
}

function* locksIn(directory: string): Generator<[name: string, owner: LockOwner]> {
  for (const name of readdirSync(directory)) {
    const owner = lockOwner(name);
    if (owner !== undefined) yield [name, owner];
  }
}

function locked(directory: string, name: string, owner: LockOwner, self: LockOwner): FerrisError {
  let message = `the database in ${directory} is open in ${nameOf(owner, self)}; close it there first (the lock is ${name})`;
  if (nameOf(owner, self) === 'this process')
    message += '; to open it repeatedly in one thread, pass { shared: true } to every open';
  if (owner.startTicks === 0 && owner.pid !== self.pid)
    message += '; if that process is an unrelated program that reused the ID, delete the lock file';
  return new FerrisError('FERRIS_LOCKED', message, { file: name });
}

function nameOf({ pid, namespace }: LockOwner, self: LockOwner): string {
  if (namespace !== undefined && namespace !== self.namespace)
    return `another container, by process ${pid}`;
  return pid === self.pid ? 'this process' : `process ${pid}`;
}

function removeIfExists(path: string): void {
  try {
    unlinkSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
