// A storage server serves a range at a version only if the range map at that version lists the
// server.

import { expect, test } from 'vitest';
import { TICKS_PER_MS, type WorldEvent } from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import { DatabaseOracle } from '../../../engine/sim/database/database-oracle.ts';
import { databaseWorld, FIRST_STORAGE } from '../../../engine/sim/database/database-world.ts';

/** A client reads, the range moves, another client writes, the first one reads with its old map. */
function readWithOldMap(checksMap: boolean | undefined) {
  const truth = new DatabaseOracle();
  const wrong: string[] = [];
  const values: string[] = [];
  let holder = 0;
  const hear = (event: WorldEvent, node: number) => {
    if (event.type === 'coordinator.apply') truth.apply(event);
    else if (event.type === 'storage.read') {
      holder = node;
      const found = truth.check(event);
      if (found !== undefined) wrong.push(found);
    } else if (event.type === 'transaction.end' && event.call === 'get') values.push(event.value);
  };
  let speaker = 0;
  const world = databaseWorld({
    seed: 3,
    coordinators: 1,
    storage: 2,
    clients: 2,
    coordinator: { replicationFactor: 1 },
    server: checksMap === undefined ? {} : { checksMap },
    trace: (event) => hear(event, speaker),
    stamp: (node) => {
      speaker = node;
    },
  });
  const act = (node: number, command: object) => {
    world.act({ do: 'command', node, command });
    world.run(300 * TICKS_PER_MS);
  };
  world.run(500 * TICKS_PER_MS);
  act(FIRST_CLIENT + 1, { run: 'put', key: 'crab', value: 'old' });
  act(FIRST_CLIENT, { run: 'get', key: 'crab' });
  const [from, to] = [holder, FIRST_STORAGE + (holder === FIRST_STORAGE ? 1 : 0)];
  act(FIRST_CLIENT + 1, { admin: 'move', key: 'crab', from, to });
  act(FIRST_CLIENT + 1, { run: 'put', key: 'crab', value: 'new' });
  act(FIRST_CLIENT, { run: 'get', key: 'crab' });
  return { values, wrong };
}

test.each([undefined, true])(
  'a server whose range has moved redirects the reader (%s)',
  (checks) => {
    expect(readWithOldMap(checks)).toEqual({ values: ['old', 'new'], wrong: [] });
  },
);

test('without the check, the server returns a stale value', () => {
  const { values, wrong } = readWithOldMap(false);
  expect(values).toEqual(['old', 'old']);
  expect(wrong).toEqual([expect.stringMatching(/^an answer as of version \d+ is wrong: "crab"/)]);
});
