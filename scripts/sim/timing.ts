// Times are of the processor, its threads that collect garbage included, and the best of several
// rounds: what else the machine does counts little, nor do the first rounds, in which code is compiled.

/** Seconds of the processor. */
export function secondsOf(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

export function leastOf(rounds: number, measure: () => number): number {
  return Math.min(...Array.from({ length: rounds }, measure));
}
