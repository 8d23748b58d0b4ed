// The trials of the storage chapters raise no alarm on the unedited engine. storage-trials.long.test.ts
// runs them on edited engines.

import { expect, test } from 'vitest';
import { trial as acknowledgedWrites } from '../../../src/chapters/durability/acknowledged-writes/trial.ts';
import { trial as logBytes } from '../../../src/chapters/durability/log-bytes/trial.ts';
import { trial as compaction } from '../../../src/chapters/tree/compaction/trial.ts';
import { trial as readPath } from '../../../src/chapters/tree/read-path/trial.ts';
import { Random } from '../../../src/kit/engine.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import type { AnyTrial } from '../../../src/kit/play/trial.ts';
import { sampleSize } from '../../support/tiers.ts';

const TRIALS: Record<string, AnyTrial> = {
  'durability/acknowledged-writes': acknowledgedWrites,
  'durability/log-bytes': logBytes,
  'tree/compaction': compaction,
  'tree/read-path': readPath,
};
const CANDIDATES = sampleSize(5, 100);

test.for(Object.entries(TRIALS))('%s: the candidates are valid, and pass', ([, trial]) => {
  const { scenario } = trial;
  const random = new Random(1);
  for (let attempt = 0; attempt < CANDIDATES; attempt++) {
    const history = { ...scriptOf(scenario), ...trial.candidate(attempt, random) };
    expect(history.actions.map((action) => scenario.parse(action))).toEqual(history.actions);
    const result = run(scenario, history);
    expect(result.error).toBeUndefined();
    expect(trial.check(result), JSON.stringify(history)).toBeUndefined();
  }
});
