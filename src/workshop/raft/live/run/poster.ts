// The moment that the page shows before any code runs in the browser. It is computed at build time.

import { TICKS_PER_MS } from '../../../../kit/engine.ts';
import type { Sample } from '../../../../systems/database/meter.ts';
import type { Program } from '../../../../tools/runner/harness.ts';
import type { ClusterView } from './cluster-view.ts';
import { LiveRun } from './live-run.ts';
import { OPENING_MS } from './setup.ts';

export interface Poster {
  readonly atTicks: number;
  readonly view: ClusterView;
  readonly samples: readonly Sample[];
}

/** Returns the moment at which a live run of this program opens. */
export function posterOf(program: Program, servers: number): Poster {
  const run = new LiveRun(program, servers);
  run.advanceTo(OPENING_MS);
  const samples = run.takeFrames().map(({ view: _, ...sample }) => sample);
  return { atTicks: run.nowMs * TICKS_PER_MS, view: run.view, samples };
}
