// Regression tests for swarm runs that once exposed an engine bug, listed by scenario, seed and
// bug. Changing a scenario's faults changes its runs, so a seed may stop exercising its bug, but
// every run must still pass.

import { expect, test } from 'vitest';
import { isFailure } from '../../engine/sim/run-swarm.ts';
import { swarmRun } from '../../engine/sim/swarms.ts';

const FOUND: readonly (readonly [scenario: string, seed: number, what: string])[] = [
  ['raft-3', 2, 'a deleted snapshot stayed open'],
  ['raft-3', 27, 'a server was booted with a clock before zero'],
  ['raft-5-snapshots', 4, 'a snapshot that failed to open left a closed handle'],
  ['raft-5-membership', 39, 'two removed servers sent a client to each other for ever'],
  [
    'raft-5-snapshots',
    20209,
    'a snapshot was being written when a newer one that was received took its place',
  ],
  ['raft-3-store', 20031, 'a stale block of a Raft log vouched for a record of the store’s log'],
  ['raft-3-store', 20352, 'a stale record of a Raft log counted in the store’s log'],
  ['raft-3-store', 20353, 'the same, in another place'],
  ['database', 18, 'a server took versions that were not for it for durable, and was cut off'],
  ['database', 39, 'a copied range forgot that what merges had changed would expire'],
  ['database', 158, 'a leader stamped a record with a clock before zero'],
  ['database', 1039, 'a piece of a copy survived a crash without its version'],
  [
    'database',
    95,
    'a disk from before its server had a copy kept its number, and the map counted on it',
  ],
  ['database', 920030, 'a server was counted on before its number was on its disk'],
  ['raft-3-store', 557, 'a store that was being restored counted before its files were durable'],
  ['database', 20057, 'a disk that was put back from an old copy served what it had yet to copy'],
  ['database-disks', 28, 'a stale coordinator and a stale storage server vouched for each other'],
];

test.each(FOUND)('%s, seed %i: %s', (name, seed) => {
  const { verdict } = swarmRun(name, seed).run();
  expect(isFailure(verdict), JSON.stringify(verdict)).toBe(false);
});
