// Changes to the set of coordinators while the log is being written.

import { expect, test } from 'vitest';
import { TICKS_PER_MS, type WorldEvent } from '../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../engine/sim/cluster-world.ts';
import { databaseWorld } from '../../../engine/sim/database/database-world.ts';
import { Recorder } from '../../../engine/trace/recorder.ts';

const none = { outgoing: [], learners: [], learnersNext: [], autoLeave: false };

test('a permanently lost coordinator is replaced by a new one that counts toward the quorum', () => {
  const recorder = new Recorder<WorldEvent>();
  const world = databaseWorld({
    seed: 1,
    coordinators: 4,
    trace: (event) => recorder.trace(event),
    coordinator: { raft: { configuration: { voters: [1, 2, 3], ...none } } as never },
  });
  const ask = (command: object) => {
    const from = recorder.entries.length;
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    world.run(3_000 * TICKS_PER_MS);
    const ends = recorder.entries.slice(from).flatMap(({ event }) => {
      const isEnd = event.type === 'database.change' || event.type === 'transaction.end';
      return isEnd ? [event.outcome] : [];
    });
    return ends.at(-1);
  };
  world.run(1_000 * TICKS_PER_MS);
  expect(ask({ run: 'put', key: 'a', value: '1' })).toBe('committed');
  world.act({ do: 'crash', node: 1 });
  expect(ask({ admin: 'coordinate', nodes: [2, 3, 99] })).toBe('no effect');
  expect(ask({ admin: 'coordinate', nodes: [2, 3, 4] })).toBe('done');
  expect(ask({ admin: 'coordinate', nodes: [2, 3, 4] })).toBe('done');
  expect(ask({ admin: 'coordinate', nodes: [97, 98, 99] })).toBe('no effect');
  expect(ask({ admin: 'coordinate', nodes: [] })).toBe('no effect');
  world.act({ do: 'crash', node: 2 });
  expect(ask({ run: 'put', key: 'a', value: '2' })).toBe('committed');
});

test('a change completes when the departing coordinators are no longer needed', () => {
  const recorder = new Recorder<WorldEvent>();
  let speaker = 0;
  let leader = 0;
  const hear = (event: WorldEvent) => {
    recorder.trace(event);
    if (event.type === 'raft.configuration') leader ||= speaker; // it writes it first
  };
  const world = databaseWorld({
    seed: 1,
    coordinators: 4,
    trace: (event) => hear(event),
    stamp: (node) => {
      speaker = node;
    },
    coordinator: { raft: { configuration: { voters: [1, 2, 3], ...none } } as never },
  });
  const find = (type: WorldEvent['type']) =>
    recorder.entries.findLast(({ event }) => event.type === type);
  const hasLeft = () => {
    const event = find('raft.configuration')?.event as { configuration?: { outgoing: unknown[] } };
    return event?.configuration?.outgoing.length === 0;
  };
  world.run(1_000 * TICKS_PER_MS);
  const command = { admin: 'coordinate', nodes: [2, 3, 4] };
  world.act({ do: 'command', node: FIRST_CLIENT, command });
  while (hasLeft() || !find('raft.configuration')) world.run(TICKS_PER_MS / 10);
  while (!hasLeft()) world.run(TICKS_PER_MS / 10);
  // The old majority is left in the leader's log, and it will not hear of any other.
  for (const other of [1, 2, 3, 4])
    if (other !== leader) world.act({ do: 'sever', from: other, to: leader });
  world.run(100 * TICKS_PER_MS);
  expect(find('database.change')).toBeUndefined();
  world.act({ do: 'heal' });
  world.run(5_000 * TICKS_PER_MS);
  expect(find('database.change')?.event).toMatchObject({ outcome: 'done' });
});
