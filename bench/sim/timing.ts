// Timing for the simulator's benchmarks. It uses CPU time, including garbage collection threads,
// and takes the best of several rounds, which discounts other load and JIT compilation.

/** Returns the CPU seconds that `work` takes. */
export function secondsOf(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

export function leastOf(rounds: number, measure: () => number): number {
  return Math.min(...Array.from({ length: rounds }, measure));
}
