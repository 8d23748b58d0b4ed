// Three correct implementations of the Raft workshop's last step, and their mutants. A mutant is an
// implementation with one bug. The judge must pass every implementation and fail every mutant.

import { readFileSync } from 'node:fs';
import type { Bug, BugEdits, Edit } from './bugs.ts';
import { REFERENCE_BUGS } from './reference-bugs.ts';
import { ROLES_BUGS } from './roles-bugs.ts';
import { TICKS_BUGS } from './ticks-bugs.ts';

export interface Implementation {
  readonly name: string;
  readonly code: string;
  readonly bugs: BugEdits;
  /** The bugs that the judge is known to miss in this implementation. */
  readonly survivors: readonly Bug[];
}

const read = (path: string): string =>
  readFileSync(new URL(path, import.meta.url), 'utf8').replaceAll('\r\n', '\n');

export const IMPLEMENTATIONS: readonly Implementation[] = [
  {
    name: 'reference',
    code: read('../../../../../src/workshop/raft/solutions/11-reads.ts'),
    bugs: REFERENCE_BUGS,
    survivors: [],
  },
  { name: 'ticks', code: read('./ticks.ts'), bugs: TICKS_BUGS, survivors: [] },
  { name: 'roles', code: read('./roles.ts'), bugs: ROLES_BUGS, survivors: [] },
];

export function bugsOf({ bugs }: Implementation): Bug[] {
  return Object.keys(bugs) as Bug[];
}

/** Returns the code with the bug. Throws if an edit does not match exactly once. */
export function mutantOf({ name, code, bugs }: Implementation, bug: Bug): string {
  const edits = bugs[bug];
  if (edits === undefined) throw new Error(`${name} has no mutant "${bug}"`);
  return edits.reduce((text: string, [find, replace]: Edit) => {
    const parts = text.split(find);
    if (parts.length === 2) return parts.join(replace);
    throw new Error(`${name}, "${bug}": ${parts.length - 1} matches for ${JSON.stringify(find)}`);
  }, code);
}
