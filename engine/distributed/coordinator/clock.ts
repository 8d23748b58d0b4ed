// Cluster time: the time that the leader stamps on log records. TTLs are measured in it.
//
//     wall clock      10  11  12   3   4   5  40  41       steps back, later jumps forward
//     cluster time    10  11  12  13  14  15  40  41
//
// Cluster time is the monotonic clock plus an offset that only grows, so that:
//
// 1. It is never behind the wall clock. Sleep and downtime count toward a TTL, although the
//    monotonic clock does not measure them.
// 2. It is never behind the log, which an earlier leader may have stamped with a faster clock.
// 3. It keeps running while the wall clock is behind, so values still expire.

import { type NodeEnvironment, TICKS_PER_MS } from '../../env/program.ts';

/** Smaller differences between clocks are attributed to drift and scheduling delays. */
const STEP_MS_MIN = 5_000;

type ClockEnvironment = Pick<NodeEnvironment, 'wallClockMs' | 'trace'>;

export class ClusterClock {
  /** Cluster time minus the wall clock at the last reading. */
  aheadMs = 0;
  readonly #environment: ClockEnvironment;
  #offsetTicks = Number.NEGATIVE_INFINITY;
  /** The wall clock minus the monotonic clock at the last reading. */
  #skewMs: number | undefined;
  #jumps: { readonly atTicks: number; readonly byMs: number }[] = [];

  constructor(environment: ClockEnvironment) {
    this.#environment = environment;
  }

  /** Returns cluster time in ticks. `logMs` is the time of the newest applied record. */
  read(nowTicks: number, logMs: number): number {
    const wallMs = this.#environment.wallClockMs?.() ?? nowTicks / TICKS_PER_MS;
    const steadyTicks = Math.max(nowTicks + this.#offsetTicks, logMs * TICKS_PER_MS);
    const clusterTicks = Math.max(steadyTicks, Math.round(wallMs * TICKS_PER_MS));
    this.#offsetTicks = clusterTicks - nowTicks;
    const byMs = Math.round((clusterTicks - steadyTicks) / TICKS_PER_MS);
    if (byMs >= STEP_MS_MIN && logMs > 0) this.#jumps.push({ atTicks: nowTicks, byMs });
    this.#traceSteps(wallMs - nowTicks / TICKS_PER_MS, clusterTicks / TICKS_PER_MS - wallMs);
    return clusterTicks;
  }

  /** Returns how much cluster time was skipped by jumps after `ticks`, and forgets older jumps. */
  skippedMsSince(ticks: number): number {
    this.#jumps = this.#jumps.filter(({ atTicks }) => atTicks > ticks);
    return this.#jumps.reduce((sum, { byMs }) => sum + byMs, 0);
  }

  #traceSteps(skewMs: number, aheadMs: number): void {
    const trace = (change: 'jumped forward' | 'behind', byMs: number) =>
      this.#environment.trace?.({ type: 'coordinator.clock', change, byMs });
    const byMs = Math.round(skewMs - (this.#skewMs ?? skewMs));
    if (byMs >= STEP_MS_MIN) trace('jumped forward', byMs);
    if (aheadMs - this.aheadMs >= STEP_MS_MIN) trace('behind', Math.round(aheadMs));
    this.#skewMs = skewMs;
    this.aheadMs = Math.max(0, Math.round(aheadMs));
  }
}
