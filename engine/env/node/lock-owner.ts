// Identifies the owner of a lock file and determines whether it is still alive.
//
//     same PID namespace      the process is running, has the same start time and is not a
//                             zombie, and its descriptor still refers to the directory
//     other PID namespace     the file has a kernel lock (kernel-lock.ts)
//
// 1. A process ID alone is not enough, because the system reuses IDs. On Linux, the start time in
//    ticks since boot distinguishes the processes. Without /proc, the lock file contains the
//    owner's wall-clock start time, and a process that started later cannot be the owner.
// 2. A thread has no ID that others can query, but Node closes a thread's descriptors when it
//    exits, so the lock names a descriptor that was opened for this purpose. In a copy of the
//    directory, that descriptor refers to a different directory, so the copy is not locked. Without
//    /proc, only the owner's own process can examine the descriptor.
// 3. Containers cannot see each other's processes. Each has its own process IDs, starting at 1.
// 4. If in doubt, the owner is assumed to be alive. The exception is a process in another container
//    that has no kernel lock, because a killed container would lock its database forever.

import {
  type BigIntStats,
  closeSync,
  fstatSync,
  openSync,
  readFileSync,
  readlinkSync,
  statSync,
} from 'node:fs';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks'; // fake timers replace the global one
import { isLocked } from './kernel-lock.ts';
import { processStartMs } from './process-start.ts';

export interface LockOwner {
  readonly pid: number;
  /** The process's start time in ticks since boot, or 0 if unknown. */
  readonly startTicks: number;
  /** Distinguishes the locks of one process. */
  readonly token: string;
  /** A descriptor for the directory, which the owning thread keeps open. */
  readonly descriptor: number | undefined;
  /** The PID namespace of `pid`, or undefined without /proc. */
  readonly namespace: string | undefined;
  /** Whether the file also has a kernel lock. */
  readonly hasKernelLock: boolean;
}

const LOCK = /^=lock\.(\d+)\.(\d+)\.([a-z0-9]+)(?:_(\d*)_(\d*)_([01]))?$/;

/** Describes the current thread, which has opened the directory as `descriptor`. */
export function thisOwner(descriptor: number | undefined): LockOwner {
  const { pid } = process;
  const token = crypto.randomUUID().slice(0, 8);
  const ticks = stateOf(pid)?.startTicks ?? 0;
  return {
    pid,
    startTicks: ticks,
    token,
    descriptor,
    namespace: currentNamespace(),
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

/** Parses the name of a lock file. Returns undefined for any other name. */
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

/** Reports whether `owner`, whose lock file in `directory` is `name`, still holds the lock. */
export function isAlive(
  owner: LockOwner,
  self: LockOwner,
  directory: string,
  name: string,
): boolean {
  const { pid, namespace, descriptor } = owner;
  if (owner.hasKernelLock && namespace !== undefined && namespace !== self.namespace)
    return isLocked(join(directory, name));
  if (!isRunning(owner)) return false;
  if (owner.startTicks === 0 && isPidReused(pid, join(directory, name))) return false;
  if (descriptor === undefined) return true;
  if (pid === self.pid)
    return descriptor !== self.descriptor && refersTo(directory, () => fstatSync(descriptor, BIG));
  if (stateOf(pid) === undefined) return true;
  return refersTo(directory, () => statSync(`/proc/${pid}/fd/${descriptor}`, BIG));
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

/** Undefined if the lock file is unreadable, incomplete, or from a release that left it empty. */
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

/** Reports whether the descriptor that `stat` examines refers, or may refer, to the directory. */
function refersTo(directory: string, stat: () => BigIntStats): boolean {
  try {
    const open = stat();
    const { dev, ino } = statOfOpened(directory);
    return open.dev === dev && open.ino === ino;
  } catch (error) {
    return !['EBADF', 'ENOENT'].includes((error as NodeJS.ErrnoException).code ?? '');
  }
}

/** Uses a descriptor, because on Windows stat and fstat can report different device numbers. */
function statOfOpened(path: string): BigIntStats {
  const descriptor = openSync(path, 'r');
  try {
    return fstatSync(descriptor, BIG);
  } finally {
    closeSync(descriptor);
  }
}

/** Reports whether the process with this ID and start time is, or may be, still running. */
function isRunning({ pid, startTicks }: LockOwner): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    // EPERM means that it is running as another user.
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false;
  }
  const now = stateOf(pid);
  if (now === undefined) return true;
  return !now.hasEnded && (startTicks === 0 || startTicks === now.startTicks);
}

/** Reads a process's state from /proc. Returns undefined if that is not possible. */
function stateOf(pid: number): { startTicks: number; hasEnded: boolean } | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    // The second field is the program name in parentheses, and can contain any character.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const startTicks = Number(fields[19]);
    if (!Number.isSafeInteger(startTicks) || startTicks <= 0) return undefined;
    // Z is a zombie, which has exited but has not been reaped. X is a dead process.
    return { startTicks, hasEnded: fields[0] === 'Z' || fields[0] === 'X' };
  } catch {
    return undefined;
  }
}

/** Returns the ID of this process's PID namespace. */
function currentNamespace(): string | undefined {
  try {
    return /\d+/.exec(readlinkSync('/proc/self/ns/pid'))?.[0];
  } catch {
    return undefined;
  }
}
