// Builds each step's test harness: the step's own cases, then those of the earlier steps.

import type { Harness } from '../../tools/runner/harness.ts';
import type { Check } from './check.ts';
import { generatedChecks } from './generated.ts';
import { oneFile } from './one-file.ts';
import { withoutRepeats } from './repeats.ts';
import { reversed } from './reversed.ts';
import { tables } from './tables.ts';
import { whole } from './whole.ts';

export const STEPS = 12;

const GENERATED = Array.from({ length: STEPS }, (_, index) => generatedChecks(index + 1)).flat();
const ALL: readonly Check[] = [...oneFile, ...tables, ...whole, ...reversed, ...GENERATED];

export function harnessOf(step: number): Harness {
  const asked = ALL.filter(({ since, until = STEPS }) => since <= step && step <= until);
  const own = asked.filter(({ since }) => since === step);
  const earlier = asked
    .filter(({ since }) => since < step)
    .map(({ title, run, runBriefly = run }) => ({ title, run: runBriefly, isEarlier: true }));
  return { functionName: 'open', cases: withoutRepeats([...own, ...earlier]) };
}
