// The Raft workshop's steps, in order. Checks, solutions and readers' saved code are keyed by step
// number, so the numbers must never change.

import type { WorkshopStep } from '../steps.ts';

export const raftSteps: readonly WorkshopStep[] = [
  { number: 1, slug: 'requests', title: 'Requests and responses', gains: 'answers requests' },
  { number: 2, slug: 'retries', title: 'Timeouts and retries', gains: 'survives lost messages' },
  { number: 3, slug: 'deduplication', title: 'Deduplication', gains: 'applies each call once' },
  { number: 4, slug: 'primary-backup', title: 'Primary and backup', gains: 'keeps a second copy' },
  { number: 5, slug: 'majorities', title: 'Majority quorums', gains: 'tolerates a failed backup' },
  { number: 6, slug: 'elections', title: 'Leader election', gains: 'elects a leader' },
  { number: 7, slug: 'log-replication', title: 'Log replication', gains: 'replicates a log' },
  { number: 8, slug: 'leader-changes', title: 'Leader changes', gains: 'changes leaders safely' },
  { number: 9, slug: 'restarts', title: 'Crashes and restarts', gains: 'survives restarts' },
  { number: 10, slug: 'commit-rule', title: 'The commit rule', gains: 'commits safely' },
  { number: 11, slug: 'reads', title: 'Linearizable reads', gains: 'reads without writing' },
];
