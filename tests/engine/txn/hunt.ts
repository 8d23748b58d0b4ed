// Prints the first seed whose history has an anomaly that its isolation level forbids.
//
//     node tests/engine/txn/hunt.ts SEEDS

import { checkSerializable } from '../../../engine/check/serializable.ts';
import { randomHistory } from './history-run.ts';

/** What is forbidden in the history of this seed, if anything; a crash of the engine counts. */
function problemIn(seed: number): string | undefined {
  try {
    const strict = checkSerializable(randomHistory(seed, 'serializable'), 1).anomaly;
    if (strict !== undefined) return `serializable: ${strict.name}: ${strict.reasons.join('; ')}`;
    const { anomaly } = checkSerializable(randomHistory(seed, 'snapshot'), 1);
    const isPermitted = ['write skew', 'phantom', 'stale order'].includes(
      anomaly?.name ?? 'phantom',
    );
    return isPermitted ? undefined : `snapshot: ${anomaly?.name}: ${anomaly?.reasons.join('; ')}`;
  } catch (error) {
    return String(error);
  }
}

for (let seed = 1; seed <= Number(process.argv[2]); seed++) {
  const problem = problemIn(seed);
  if (problem === undefined) continue;
  console.log(`${seed} ${problem}`);
  break;
}
