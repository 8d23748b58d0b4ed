// An oracle that keeps only the newest versions still checks the reads of those versions.

import { expect, test } from 'vitest';
import { TICKS_PER_MS, type WorldEvent } from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import { DatabaseOracle } from '../../../engine/sim/database/database-oracle.ts';
import { databaseWorld } from '../../../engine/sim/database/database-world.ts';

test('accepts correct reads, reports a stale one, and skips forgotten versions', () => {
  const oracle = new DatabaseOracle();
  const reads: Extract<WorldEvent, { type: 'storage.read' }>[] = [];
  const trace = (event: WorldEvent): void => {
    if (event.type === 'coordinator.apply') expect(oracle.apply(event)).toBeUndefined();
    if (event.type === 'storage.read') {
      expect(oracle.check(event)).toBeUndefined();
      reads.push(event);
    }
    oracle.keepNewest(3);
  };
  const world = databaseWorld({ seed: 1, trace });
  const run = (command: object): void => {
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    world.run(50 * TICKS_PER_MS);
  };
  world.run(1_000 * TICKS_PER_MS);
  run({ run: 'put', key: 'written once', value: '1' });
  for (let i = 0; i < 12; i++) {
    run({ run: 'get', key: 'written once' });
    run({ run: 'put', key: 'counter', value: `${i}` });
    run({ run: 'get', key: 'counter' });
  }
  const [old, last] = [reads.at(-23)!, reads.at(-1)!];
  expect(oracle.check({ ...last, entries: old.entries })).toContain('is wrong');
  expect(oracle.check({ ...old, entries: last.entries })).toBeUndefined();
});
