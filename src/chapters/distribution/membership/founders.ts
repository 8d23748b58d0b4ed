// Initial configurations for five servers that disagree about the membership. They model the middle
// of a change that switches each server independently.
//
//     at once    A B C use {A B C}         D E use {A B C D E}
//     joint      A B C use {A B C}         D E use {A B C} and {A B C D E}
//     one more   A B C use {A B C}         D uses {A B C D}
//
// The servers run the real engine, but this way of starting them is artificial. The engine takes
// its configuration from the log (engine/raft/membership.ts), never from a settings file.

import type { Founders } from '../../../kit/engine.ts';

const OLD: Founders = { voters: [1, 2, 3] };
const NEW: Founders = { voters: [1, 2, 3, 4, 5] };
const JOINT: Founders = { voters: [1, 2, 3, 4, 5], outgoing: [1, 2, 3] };
const ONE_MORE: Founders = { voters: [1, 2, 3, 4] };

export interface Step {
  readonly name: string;
  readonly servers: number;
  readonly old: Founders;
  readonly next: Founders;
}

export const STEPS = {
  'at once': { name: 'Three to five, direct', servers: 5, old: OLD, next: NEW },
  joint: { name: 'Three to five, joint', servers: 5, old: OLD, next: JOINT },
  'one more': { name: 'Three to four', servers: 4, old: OLD, next: ONE_MORE },
} as const satisfies Readonly<Record<string, Step>>;

export type StepName = keyof typeof STEPS;

/** Gives new servers the new configuration, and existing servers the old one. */
export function foundersOf({ old, next }: Step): (server: number) => Founders {
  return (server) => (old.voters.includes(server) ? old : next);
}
