// The Raft rules of the exercise, and engines that each lack one of them. The bugs are mutants from
// the test suite, which engine-without.mjs applies to the engine's source.

import type { MakeSwarm } from './search.ts';

export const RULES = {
  'one vote': 'A server votes for at most one candidate per term.',
  'this election': 'A candidate counts only votes from its current term.',
  'log behind': 'A server does not vote for a candidate whose log is behind its own.',
  synced: 'A server responds only when its disk has synced the change.',
  committed: 'A command is applied only when a majority has it.',
} as const;
export type RuleId = keyof typeof RULES;

export interface Bug {
  readonly id: string;
  readonly name: string;
  readonly missing: RuleId;
  /** The first seed to search, chosen to be near a failing run that shrinks well. */
  readonly firstSeed: number;
  readonly load: () => Promise<{ readonly swarmWorld: MakeSwarm }>;
}

export const BUGS: readonly Bug[] = [
  {
    id: 'bug-1',
    name: 'Engine 1',
    missing: 'one vote',
    firstSeed: 1,
    load: () => import('virtual:engine-without/two-votes-in-one-term'),
  },
  {
    id: 'bug-2',
    name: 'Engine 2',
    missing: 'committed',
    firstSeed: 1,
    load: () => import('virtual:engine-without/applied-before-it-is-committed'),
  },
  {
    id: 'bug-3',
    name: 'Engine 3',
    missing: 'synced',
    firstSeed: 101,
    load: () => import('virtual:engine-without/requests-are-durable-when-they-are-written'),
  },
];
