// Runs each figure's scenario in Node to compute the trace hash that browsers must match.

import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { scenarios } from './scenarios.ts';

const byId = new Map(scenarios.map(({ scenario }) => [scenario.id, scenario]));

/** The `data-figure` values that have a known trace hash. */
export const hashedFigures: ReadonlySet<string> = new Set(byId.keys());

/** Runs a figure's scenario in Node and returns its trace hash, or undefined for other figures. */
export function nodeHash(id: string): string | undefined {
  const scenario = byId.get(id);
  return scenario && run(scenario, scriptOf(scenario)).hash;
}
