// Runs seeds on a pool of worker threads.
//
// A run depends only on its seed, so the distribution of seeds affects only the order of reports.

import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import type { SeedReport } from './report.ts';
import { linkOf } from './story.ts';

export interface SweepOptions {
  readonly scenario: string;
  readonly from: number;
  readonly seeds: number;
  /** Default: one for each core. */
  readonly threads?: number;
  /** Receives each report. Returning true stops the sweep after the runs in progress. */
  readonly onReport?: (report: SeedReport) => boolean | undefined;
  /** No new seeds start after this `Date.now()` time. */
  readonly deadlineMs?: number;
}

/** Seeds per message to a thread, enough to amortize the cost of the message. */
const SEEDS_AT_ONCE = 5;

/** Runs the seeds of a scenario, and returns their reports in no particular order. */
export async function sweep(options: SweepOptions): Promise<SeedReport[]> {
  const threads = Math.min(options.threads ?? availableParallelism(), options.seeds);
  const sweeping = new Sweeping(options);
  await Promise.all(Array.from({ length: threads }, () => sweeping.work()));
  return sweeping.reports;
}

class Sweeping {
  readonly reports: SeedReport[] = [];
  readonly #options: SweepOptions;
  #next: number;
  #isOver = false;

  constructor(options: SweepOptions) {
    this.#options = options;
    this.#next = options.from;
  }

  /** Runs one thread until no seeds remain. */
  work(): Promise<void> {
    const worker = new Worker(new URL('./worker.ts', import.meta.url));
    return new Promise((resolve, reject) => {
      const goOn = () => {
        const range = this.#take();
        if (range !== undefined) worker.postMessage(range);
        else void worker.terminate().then(() => resolve());
      };
      worker.on('error', reject);
      worker.on('message', (reports: SeedReport[]) => {
        for (const report of reports) this.#hear(report);
        goOn();
      });
      goOn();
    });
  }

  #take(): [string, number, number] | undefined {
    const { scenario, from, seeds, deadlineMs = Number.POSITIVE_INFINITY } = this.#options;
    const count = Math.min(SEEDS_AT_ONCE, from + seeds - this.#next);
    if (this.#isOver || count <= 0 || Date.now() >= deadlineMs) return undefined;
    this.#next += count;
    return [scenario, this.#next - count, count];
  }

  #hear(report: SeedReport): void {
    this.reports.push(report);
    if (this.#options.onReport?.(report) === true) this.#isOver = true;
  }
}

/** Returns the command that reproduces a seed. */
export function commandOf({ scenario, seed }: Pick<SeedReport, 'scenario' | 'seed'>): string {
  return `npm run sim -- --scenario ${scenario} --seeds 1 --from ${seed} --shrink`;
}

/** Formats a failure with its seed and the command that reproduces it. */
export function failureText(report: SeedReport): string {
  const { scenario, seed, kind, invariant, message } = report;
  const what = invariant === '' ? kind : `${kind} of "${invariant}"`;
  const lines = [message, commandOf(report), linkOf({ scenario, seed })];
  return [`${scenario}, seed ${seed}: ${what}`, ...lines].join('\n  ');
}
