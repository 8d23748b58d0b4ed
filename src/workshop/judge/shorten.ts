// Shrinks a failing run by removing parts of it for as long as it still fails.
//
//     5 puts, a restart, 3 puts, a cut, 2 puts, a cut     fails
//     1 put, a cut                                         fails, too: this is what the reader sees

import type { Lifetime, Run } from './lives.ts';

/** Maximum number of attempts. Most runs reach their minimum much sooner. */
const TRIES_MAX = 400;

/** Returns the shortest run found that satisfies `fails`. `run` itself must satisfy it. */
export function shortened(run: Run, fails: (shorter: Run) => boolean): Run {
  let best = run;
  let triesLeft = TRIES_MAX;
  for (let found = true; found; ) {
    found = false;
    for (const shorter of shorterThan(best)) {
      if (triesLeft-- <= 0) return best;
      if (!fails(shorter)) continue;
      best = shorter;
      found = true;
      break;
    }
  }
  return best;
}

/** Yields smaller runs: without one life, half of its calls or one call, or with an earlier cut. */
function* shorterThan(run: Run): Generator<Run> {
  for (const at of run.keys()) if (run.length > 1) yield lastWithoutEnding(run.toSpliced(at, 1));
  for (const [at, life] of run.entries()) {
    const with_ = (changed: Lifetime) => run.with(at, changed);
    const half = Math.ceil(life.calls.length / 2);
    if (half > 1) {
      yield with_({ ...life, calls: life.calls.slice(half) });
      yield with_({ ...life, calls: life.calls.slice(0, half) });
    }
    for (const call of life.calls.keys())
      yield with_({ ...life, calls: life.calls.toSpliced(call, 1) });
    const { ending } = life;
    if (ending?.do === 'cut' && ending.atChange > 1)
      yield with_({ ...life, ending: { ...ending, atChange: ending.atChange - 1 } });
  }
}

function lastWithoutEnding(run: Run): Run {
  const last = run.at(-1);
  return last ? run.with(-1, { calls: last.calls }) : run;
}
