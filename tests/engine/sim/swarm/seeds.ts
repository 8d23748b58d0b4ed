// Runs fixed seeds for the swarm tests. docs/simulation.md lists the seeds of each suite.

import { expect } from 'vitest';
import { failureText } from '../../../../scripts/sim/pool.ts';
import type { SeedReport } from '../../../../scripts/sim/report.ts';

/** Returns consecutive seeds. SWARM_SEEDS overrides their number. */
export function seedsFrom(first: number, count: number): number[] {
  const override = process.env['SWARM_SEEDS'];
  const length = override ? Number(override) : count;
  if (!Number.isInteger(length) || length < 1)
    throw new Error(`SWARM_SEEDS must be a positive integer, not ${JSON.stringify(override)}`);
  return Array.from({ length }, (_, index) => first + index);
}

/** Every run must pass and have client operations, and at most 5% may end without a verdict. */
export function expectPassed(reports: readonly SeedReport[]): void {
  const expectAtMost = (
    max: number,
    problem: string,
    has: (report: SeedReport) => boolean,
  ): void => {
    const texts = reports.filter(has).map(failureText);
    expect(texts.length, `${problem}:\n${texts.join('\n')}\n`).toBeLessThanOrEqual(max);
  };
  expectAtMost(0, 'failed runs', ({ failed }) => failed);
  expectAtMost(
    0,
    'runs without operations',
    ({ kind, operations }) => kind === 'ok' && operations === 0,
  );
  expectAtMost(reports.length / 20, 'runs without a verdict', ({ kind }) => kind === 'unknown');
}
