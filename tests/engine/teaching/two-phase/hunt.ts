// Prints the first seed whose run violates an invariant, such as the total balance.
//
//     node tests/engine/teaching/two-phase/hunt.ts SEEDS

import { randomRun } from './runs.ts';

for (let seed = 1; seed <= Number(process.argv[2]); seed++) {
  const { problems } = randomRun(seed);
  if (problems.length === 0) continue;
  console.log(`${seed} ${problems.join('; ')}`);
  break;
}
