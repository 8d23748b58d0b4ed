// The last two cases of every step, which combine all operations of the steps so far. The other
// cases are small and test one feature, so they miss the mistakes that need more.

import { holdsAtRandom, holdsAtSize } from '../judge/cases.ts';
import type { Rules } from '../judge/execute-run.ts';
import { type Method, randomRuns, type Workload } from '../judge/random-runs.ts';
import type { Check } from './check.ts';
import { sizesOf } from './sizes.ts';

/** Each method, with the step that adds it. */
const METHODS: readonly (readonly [Method, since: number])[] = [
  ['put', 1],
  ['get', 1],
  ['scan', 5],
  ['flush', 6],
  ['delete', 8],
  ['compact', 9],
  ['snapshot', 11],
  ['begin', 12],
];

export function generatedChecks(step: number): Check[] {
  const rules: Rules = { promise: step < 4 ? 'newest' : 'synced', scans: step >= 5 };
  // A missed conflict needs several calls in the right order, so transactions get more runs.
  const count = step < 12 ? 100 : 150;
  const methods = METHODS.filter(([, since]) => since <= step).map(([method]) => method);
  const workloads = workloadsOf(step, methods);
  return [
    holdsAtSize('the rules hold for many keys and long histories', rules, sizesOf(step, methods)),
    holdsAtRandom('random sequences of calls return the right results', rules, function* () {
      for (const workload of workloads) yield* randomRuns(workload, count / workloads.length, step);
    }),
  ].map((one) => ({ since: step, until: step, ...one }));
}

function workloadsOf(step: number, methods: readonly Method[]): Workload[] {
  // Until step 4, a store need not accept writes after a power cut.
  const cuts = step < 3 ? 'never' : step === 3 ? 'once' : 'often';
  const workload: Workload = { methods, cuts, anyText: step >= 2, manyKeys: step >= 7 };
  if (step !== 9) return [workload];
  // Until step 10, a compaction need not survive a power cut.
  const withoutCompact = methods.filter((method) => method !== 'compact');
  return [
    { ...workload, cuts: 'never' },
    { ...workload, methods: withoutCompact },
  ];
}
