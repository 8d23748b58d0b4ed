// Runs one seed, and summarizes its outcome as plain data that a worker thread can send.

import { isFailure, type RunSwarmOptions } from '../../engine/sim/run-swarm.ts';
import { swarmRun } from '../../engine/sim/swarms.ts';

/** The result of one seed. */
export interface SeedReport {
  readonly scenario: string;
  readonly seed: number;
  readonly kind: string;
  readonly failed: boolean;
  /** The violated invariant, if any. */
  readonly invariant: string;
  readonly message: string;
  /** Virtual time. */
  readonly ticks: number;
  readonly events: number;
  readonly operations: number;
}

/** Runs one seed. An exception in the simulator itself also counts as a failure. */
export function reportOf(name: string, seed: number, options?: RunSwarmOptions): SeedReport {
  try {
    const outcome = swarmRun(name, seed).run(options);
    const { verdict, ticks, events, operations } = outcome;
    const { kind } = verdict;
    const invariant = kind === 'violation' ? verdict.violation.invariant : '';
    const message = kind === 'ok' ? '' : verdict.message;
    const failed = isFailure(verdict);
    return { scenario: name, seed, kind, failed, invariant, message, ticks, events, operations };
  } catch (error) {
    const message = (error as Error).stack ?? String(error);
    const nothing = { invariant: '', ticks: 0, events: 0, operations: 0 };
    return { scenario: name, seed, kind: 'threw', failed: true, message, ...nothing };
  }
}
