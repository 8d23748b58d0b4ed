// Fits the build and the tests into the machine's memory. The sizes below are the resident memory
// at its peak in the default tier, on x64 Linux.

import { availableParallelism, totalmem } from 'node:os';

/** For the system, and for a development server that runs at the same time. */
const RESERVED_MIB = 2000;
const BUILD_MIB = 3400;
const VITEST_MIB = 600;
const WORKER_MIB = 800;

export interface MemoryPlan {
  /** Whether the build and the tests must run in turn, with small heaps. */
  readonly isShort: boolean;
  /** The number of Vitest's workers while nothing else runs. */
  readonly workers: number;
  readonly workersBesideBuild: number;
}

/** A container's limit can be lower than the physical memory. It is 0 or huge if there is none. */
function limitMiB(): number {
  return Math.min(totalmem(), process.constrainedMemory() || Infinity) / 2 ** 20;
}

export function memoryPlan(memoryMiB = limitMiB(), cores = availableParallelism()): MemoryPlan {
  const aloneMiB = memoryMiB - RESERVED_MIB - VITEST_MIB;
  const besideBuildMiB = aloneMiB - BUILD_MIB;
  // No core is reserved for the build, because that core would be idle once the build has ended.
  const workersIn = (freeMiB: number): number =>
    Math.max(1, Math.min(cores, Math.floor(freeMiB / WORKER_MIB)));
  return {
    isShort: besideBuildMiB < WORKER_MIB,
    workers: workersIn(aloneMiB),
    workersBesideBuild: workersIn(besideBuildMiB),
  };
}

/**
 * Returns Node's options for a process that allocates heavily. A large initial heap avoids most
 * garbage collections, whereas a low limit makes V8 collect before it grows the heap.
 */
export function heapOptions(semiSpaceMiB: number): string[] {
  if (memoryPlan().isShort) return ['--max-semi-space-size=16', '--max-old-space-size=1536'];
  return [
    `--min-semi-space-size=${semiSpaceMiB}`,
    `--max-semi-space-size=${semiSpaceMiB}`,
    '--initial-old-space-size=1024',
  ];
}

/** Makes the native allocators of child processes return freed memory, if memory is short. */
export function limitNativeHeaps(): void {
  if (!memoryPlan().isShort) return;
  process.env['MIMALLOC_PURGE_DELAY'] ??= '0'; // Rolldown's allocator
  process.env['MALLOC_ARENA_MAX'] ??= '2'; // glibc's, which otherwise has eight arenas per core
}
