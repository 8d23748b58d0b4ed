// The programs that the live cluster can run: the reader's own, and the workshop's solutions.

import type { SavedCode } from '../saved-code.ts';
import { raftSteps } from '../steps.ts';

export interface CodeChoice {
  /** The text in the menu. */
  readonly label: string;
  /** The name in captions. */
  readonly name: string;
  readonly code: () => Promise<string>;
}

/** Earlier steps have no replicated log, so they can't serve the live cluster's clients. */
const FIRST_STEP = 7;

/** The last step first. */
export const SOLUTIONS: readonly CodeChoice[] = raftSteps
  .filter(({ number }) => number >= FIRST_STEP)
  .map(({ number }) => ({
    label: `Step ${number} solution`,
    name: `the solution to step ${number}`,
    code: async () => (await import('../solutions.ts')).raftSolutionOf(number),
  }))
  .reverse();

/** Returns the choices in order of preference. */
export function choicesOf({ passed, draft }: SavedCode): CodeChoice[] {
  const own = [
    { saved: passed, kind: 'code' },
    { saved: draft?.code === passed?.code ? undefined : draft, kind: 'draft' },
  ].flatMap(({ saved, kind }): CodeChoice[] => {
    if (saved === undefined || saved.step < FIRST_STEP) return [];
    const { step, code } = saved;
    const name = `your ${kind} from step ${step}`;
    return [{ label: `My step ${step} ${kind}`, name, code: async () => code }];
  });
  return [...own, ...SOLUTIONS];
}
