// The clock for timed loops: wall time by default or, with `--cpu` in Node.js, the CPU time of the
// calling thread.
//
// On a busy machine, wall time mostly measures scheduling. Thread CPU time avoids that, but omits
// I/O waits and background threads. Use it for rough comparisons only, never for published results.

export const CPU_CLOCK = 'BENCH_CPU_CLOCK';

interface Timed {
  env?: Record<string, string | undefined>;
  cpuUsage?: () => { user: number; system: number };
  threadCpuUsage?: () => { user: number; system: number };
}

const timed = (globalThis as { process?: Timed }).process;
const usage = timed?.env?.[CPU_CLOCK] ? timed.threadCpuUsage : undefined;

/** Returns the CPU time of all threads in milliseconds, or 0 in a browser. */
export function allThreadsMs(): number {
  const { user = 0, system = 0 } = timed?.cpuUsage?.() ?? {};
  return (user + system) / 1000;
}

/** Returns milliseconds since an arbitrary origin. */
export const clockMs: () => number = usage
  ? () => {
      const { user, system } = usage();
      return (user + system) / 1000;
    }
  : () => performance.now();
