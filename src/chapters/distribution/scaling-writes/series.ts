// The commit paths and cluster sizes that the chapter compares, and the jobs of a server.

import type { Cost } from '../../../kit/engine.ts';
import type { Trial } from './trial.ts';

export interface Series {
  readonly name: string;
  readonly button: string;
  /** Says how the path differs from the previous one, as a phrase and as a sentence. */
  readonly phrase: string;
  readonly change: string;
  readonly trial: Omit<Trial, 'servers'>;
}

export const SIZES = [3, 6, 12, 24];

export const LOAD = { workload: 'puts', inFlight: 216, valueBytes: 1_000 } as const;

export const PATHS: readonly Series[] = [
  {
    name: 'baseline',
    button: 'Give the jobs back to the leader',
    phrase: 'The leader does every job',
    change: 'The leader receives each commit, replicates it, and sends it to the storage servers.',
    trial: { ...LOAD, coordinator: { groupsAppends: false } },
  },
  {
    name: 'direct',
    button: 'Group the log appends',
    phrase: 'The leader writes its log less often',
    change:
      'The leader now appends commits that arrive together in one write. This is the default, direct path.',
    trial: LOAD,
  },
  {
    name: 'followers',
    button: 'Let followers feed storage',
    phrase: 'The followers take over some copying',
    change: 'The storage servers now get the committed writes from the followers.',
    trial: { ...LOAD, coordinator: { commitPath: 'followers' } },
  },
  {
    name: 'proxies',
    button: 'Add commit proxies',
    phrase: 'Proxies take over the clients’ messages',
    change: 'Clients now send their commits to proxies, which pass them to the leader in batches.',
    trial: { ...LOAD, coordinator: { commitPath: 'proxies' } },
  },
  {
    name: 'log servers',
    button: 'Add log servers',
    phrase: 'The copying moves to the other servers',
    change:
      'The proxies now store the values on log servers, and send only the keys to the leader.',
    trial: { ...LOAD, coordinator: { commitPath: 'log-servers' } },
  },
];

/** The scale is fixed, so that a bar does not change when another is added. */
export const PER_SECOND_MAX = 6_000;

/** From the bottom of a server's column to the top. */
export const JOBS: readonly { name: string; color: string; costs: readonly Cost[] }[] = [
  { name: 'copying', color: 'var(--n-7)', costs: ['byte'] },
  {
    name: 'messages',
    color: 'var(--line-strong)',
    costs: ['receive', 'send', 'step', 'admit', 'filter', 'feed'],
  },
  {
    name: 'storing',
    color: 'var(--c-durable)',
    costs: ['append', 'sync', 'entry', 'write', 'read'],
  },
  { name: 'conflicts', color: 'var(--n-2)', costs: ['decide', 'index', 'check'] },
];
