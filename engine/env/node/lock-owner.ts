// Who made a lock file, and whether it is still there.
//
//     same pid namespace      the process runs, since the same moment, and is no zombie;
//                             and the descriptor is still one of the directory
//     another one             the kernel's lock on the file (kernel-lock.ts)
//
// 1. A process id alone would lie when the system gives it to another process. On Linux the start
//    time, in ticks since boot, tells the two apart. Without /proc, the lock file contains the
//    owner's wall-clock start time, and a process that started later cannot be the owner.
// 2. A thread has no such number that others could ask for. But Node closes its descriptors when it
//    ends, and the one named here was opened for the lock. In a copy of the directory it is one of
//    another directory, so the copy is free.
// 3. Containers don't see each other's processes: each has ids of its own, from 1 up.
// 4. What can't be found out counts as present, but for a process of another container without a
//    kernel's lock: a container that was killed would keep its database shut for ever.

import { type BigIntStats, fstatSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks'; // fake timers replace the global one
import { isLocked } from './kernel-lock.ts';
import { processStartMs } from './process-start.ts';

export interface LockOwner {
  readonly pid: number;
  /** When the process started, in ticks since boot; 0: not known. */
  readonly startTicks: number;
  /** Tells the locks of one process apart. */
  readonly token: string;
  /** The directory, open in the thread that has the lock. */
  readonly descriptor: number | undefined;
  /** Where the process id counts; undefined where there is no /proc. */
  readonly namespace: string | undefined;
  /** Whether the kernel keeps a lock on the file, too. */
  readonly hasKernelLock: boolean;
}

const LOCK = /^=lock\.(\d+)\.(\d+)\.([a-z0-9]+)(?:_(\d*)_(\d*)_([01]))?$/;

/** This thread, which has opened the directory as `descriptor`. */
export function thisOwner(descriptor: number | undefined): LockOwner {
  const { pid } = process;
  const token = crypto.randomUUID().slice(0, 8);
  const ticks = stateOf(pid)?.startTicks ?? 0;
  return {
    pid,
    startTicks: ticks,
    token,
    descriptor,
    namespace: namespaceHere(),
    hasKernelLock: false,
  };
}

export function lockName(owner: LockOwner): string {
  const { pid, startTicks, token, descriptor = '', namespace = '', hasKernelLock } = owner;
  return `=lock.${pid}.${startTicks}.${token}_${descriptor}_${namespace}_${Number(hasKernelLock)}`;
}

/** The content of this process's lock file. It is empty if the name already has the start time. */
export function lockContent(self: LockOwner): string {
  return self.startTicks === 0 ? `${Math.floor(performance.timeOrigin)}\n` : '';
}

/** Reads a lock file's name; undefined for any other file's. */
export function lockOwner(name: string): LockOwner | undefined {
  const match = LOCK.exec(name);
  if (match === null) return undefined;
  const [, pid, startTicks, token = '', descriptor, namespace, kernel] = match;
  return {
    pid: Number(pid),
    startTicks: Number(startTicks),
    token,
    descriptor: descriptor ? Number(descriptor) : undefined,
    namespace: namespace || undefined,
    hasKernelLock: kernel === '1',
  };
}

/** Whether `owner`, whose lock file `name` is in `directory`, has it open still. */
export function isPresent(
  owner: LockOwner,
  self: LockOwner,
  directory: string,
  name: string,
): boolean {
  const { pid, namespace, descriptor } = owner;
  if (owner.hasKernelLock && namespace !== undefined && namespace !== self.namespace) {
    const locked = isLocked(join(directory, name));
    if (locked !== undefined) return locked;
  }
  if (!isRunning(owner)) return false;
  if (owner.startTicks === 0 && isPidReused(pid, join(directory, name))) return false;
  if (descriptor === undefined) return true;
  if (pid === self.pid)
    return descriptor !== self.descriptor && isOf(directory, () => fstatSync(descriptor, BIG));
  if (stateOf(pid) === undefined) return true;
  return isOf(directory, () => statSync(`/proc/${pid}/fd/${descriptor}`, BIG));
}

/** Allows for the different resolutions of Node's clock and the operating system's. */
const START_TOLERANCE_MS = 2_000;

/** True only if the process with this ID is known to have started after the lock's owner did. */
function isPidReused(pid: number, lockPath: string): boolean {
  const ownerStartMs = recordedStartMs(lockPath);
  if (ownerStartMs === undefined) return false;
  const startMs = processStartMs(pid);
  return startMs !== undefined && startMs > ownerStartMs + START_TOLERANCE_MS;
}

/** Undefined if the lock file is unreadable, partly written, or from a release that left it empty. */
function recordedStartMs(lockPath: string): number | undefined {
  try {
    // Closing a file releases this process's kernel lock on it, and such files are always empty.
    if (statSync(lockPath).size === 0) return undefined;
    const content = readFileSync(lockPath, 'latin1');
    return /^\d+\n$/.test(content) ? Number(content) : undefined;
  } catch {
    return undefined;
  }
}

/** Inode numbers may be too large for doubles. */
const BIG = { bigint: true } as const;

/** True when a descriptor, as `stat` finds it, is one of the directory, or nobody may know. */
function isOf(directory: string, stat: () => BigIntStats): boolean {
  try {
    const open = stat();
    const { dev, ino } = statSync(directory, BIG);
    return open.dev === dev && open.ino === ino;
  } catch (error) {
    return !['EBADF', 'ENOENT'].includes((error as NodeJS.ErrnoException).code ?? '');
  }
}

/** True when the process that had this id and start time still runs, as far as can be known. */
function isRunning({ pid, startTicks }: LockOwner): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    // EPERM: it runs, under another user.
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false;
  }
  const now = stateOf(pid);
  if (now === undefined) return true;
  return !now.hasEnded && (startTicks === 0 || startTicks === now.startTicks);
}

/** What Linux says of a process; undefined where there is no /proc. */
function stateOf(pid: number): { startTicks: number; hasEnded: boolean } | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    // The second field is the program's name in parentheses, which may hold anything.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const startTicks = Number(fields[19]);
    if (!Number.isSafeInteger(startTicks) || startTicks <= 0) return undefined;
    // Z: a zombie has ended, and whoever started it has not asked how.
    return { startTicks, hasEnded: fields[0] === 'Z' || fields[0] === 'X' };
  } catch {
    return undefined;
  }
}

/** The number of the pid namespace that this process is in. */
function namespaceHere(): string | undefined {
  try {
    return /\d+/.exec(readlinkSync('/proc/self/ns/pid'))?.[0];
  } catch {
    return undefined;
  }
}
