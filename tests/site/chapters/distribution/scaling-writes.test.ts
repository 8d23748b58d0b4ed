// The chapter's main result and its single commit. The long test checks the other load tests.

import { expect, test } from 'vitest';
import recording from '../../../../content/recorded/scaling-writes/load-tests.json' with {
  type: 'json',
};
import { FIRST_CLIENT } from '../../../../engine/sim/cluster-world.ts';
import { databaseWorld } from '../../../../engine/sim/database/database-world.ts';
import {
  DIRECT,
  factorOf,
  LOG_SERVERS,
} from '../../../../src/chapters/distribution/scaling-writes/facts.ts';
import { scaling } from '../../../../src/chapters/distribution/scaling-writes/scenario.ts';
import { JOBS, LOAD, PATHS } from '../../../../src/chapters/distribution/scaling-writes/series.ts';
import {
  type Measurement,
  measure,
} from '../../../../src/chapters/distribution/scaling-writes/trial.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { ms } from '../../../../src/kit/text/time.ts';

test('with log servers, the throughput rises as servers are added', { tags: 'extended' }, () => {
  const perSecond = (servers: number) => measure({ ...PATHS.at(-1)!.trial, servers }).perSecond;
  expect(perSecond(12)).toBeGreaterThan(2 * perSecond(3));
});

test('the figure opens on a saturated leader, and offers more servers', {
  tags: 'extended',
}, () => {
  const { state } = resultOfRun(scaling, scaling.script);
  expect(state.cluster.result?.servers.find(({ role }) => role === 'leader')?.busy).toBeGreaterThan(
    0.9,
  );
  expect(scaling.buttons(state)).toEqual([{ action: { do: 'measure', line: 0 } }]);
});

test('the jobs in a server’s column add up to its CPU time', () => {
  const costs = JOBS.flatMap(({ costs }) => costs);
  for (const { busy, busyWith } of (recording as Measurement[]).flatMap(({ servers }) => servers))
    expect(costs.reduce((sum, cost) => sum + (busyWith[cost] ?? 0), 0)).toBeCloseTo(busy, 3);
});

test.each([
  ['direct', ['append', 'propose', 'versions']],
  ['log-servers', ['fetched', 'propose', 'store']],
] as const)('on the path %s, the value travels in %j', (commitPath, names) => {
  const large = new Set<string>();
  const world = databaseWorld({
    seed: 1,
    storage: 6,
    coordinator: { balances: false, ...(commitPath !== 'direct' && { commitPath }) },
    trace(event) {
      if (event.type === 'net.send' && event.sizeBytes >= LOAD.valueBytes) large.add(event.name);
    },
  });
  const command = { run: 'put', key: 'a', value: 'x'.repeat(LOAD.valueBytes) };
  world.run(ms(800));
  // The first two commits let the client find its proxy, and the proxy register itself.
  for (let commit = 0; commit < 3; commit++) {
    large.clear();
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    world.run(ms(100));
  }
  expect([...large].sort()).toEqual(names);
});

test('the recorded benchmark supports the text', () => {
  expect(LOG_SERVERS.lonePutMs).toBeGreaterThan(DIRECT.lonePutMs);
  expect(LOG_SERVERS.hotKey).toBeLessThan(DIRECT.hotKey);
  expect(factorOf('puts', 24)).toBeLessThan(1.5 * factorOf('puts', 12));
});
