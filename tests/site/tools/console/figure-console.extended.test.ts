// Tests the console on real scenarios: reads at the cursor, and actions.

import { describe, expect, test } from 'vitest';
import { databasesOf } from '../../../../engine/console/figure/figure-databases.ts';
import { text } from '../../../../src/kit/engine.ts';
import { type AnyPlayer, Player } from '../../../../src/kit/play/player.svelte.ts';
import { type AnyScenario, defineScenario } from '../../../../src/kit/play/scenario.ts';
import { CHALLENGES } from '../../../../src/labs/challenges/challenges.ts';
import { challengeScenario } from '../../../../src/labs/challenges/scenario.ts';
import { LiveRun } from '../../../../src/labs/live/run/live-run.ts';
import { SANDBOX } from '../../../../src/labs/live/run/sandbox.ts';
import { scenarios } from '../../../../src/site/scenarios.ts';
import { databaseScenario } from '../../../../src/systems/database/scenario.ts';
import { raftScenario } from '../../../../src/systems/raft/scenario.ts';
import { storageLab } from '../../../../src/systems/store/lsm/scenario.ts';
import * as stores from '../../../../src/systems/store/world.ts';
import { inspectAt } from '../../../../src/tools/console/inspect-at.ts';
import { type Enter, openConsole, pageFigure } from '../../../support/console-session.ts';

const put = (key: string, sync = 'full') => ({ do: 'write', operations: [[key, '1']], sync });

const store = defineScenario<stores.StoreWorld, stores.StoreAction, 0, stores.StoreFigureEvent>({
  id: 'store',
  script: [put('a'), put('b')] as stores.StoreAction[],
  actions: { parse: (given) => given as stores.StoreAction, label: (action) => action.do },
  create: (context) => stores.createStoreWorld(context),
  apply: stores.applyStoreAction,
  cutPower: stores.cutPower,
  buttons: () => [],
  initial: 0,
  project: () => 0,
  narrate: ({ action }) => [{ caption: action.do }],
});

function named(id: string): AnyScenario {
  return scenarios.find(({ scenario }) => scenario.id === id)?.scenario as AnyScenario;
}

async function connect(scenario: AnyScenario): Promise<[Enter, AnyPlayer]> {
  const player = new Player(scenario);
  const enter = await openConsole([pageFigure(player)]);
  await enter('f = await ferrisdb.figure()');
  return [enter, player];
}

const KEYS = "(await f.scan()).map(([key]) => key).join('')";
const resultOf = async (output: Promise<string[]>) => (await output).at(-1);

describe('put and delete', () => {
  test('write to the storage lab', async () => {
    const [enter] = await connect(storageLab);
    await enter("(f.put('crab', 'orange'), f.delete('fox'))");
    expect(await resultOf(enter("f.get('crab')"))).toBe("'orange'");
    expect(await resultOf(enter("f.get('fox')"))).toBe('undefined');
    await expect(enter("f.put('crab', 7)")).rejects.toThrow('f.put("crab", "7")');
  });

  test('write to a Raft cluster', async () => {
    const script = [{ do: 'run', ticks: 1_000_000 } as const];
    const [enter] = await connect(raftScenario({ id: 'raft', script }));
    await enter("f.put('crab', 'orange')");
    expect(await resultOf(enter("f.get('crab')"))).toBe("'orange'");
  });

  test('are refused by a figure that takes no keys', async () => {
    const [enter] = await connect(named('bloom'));
    await expect(enter("f.put('a', '1')")).rejects.toMatchObject({ code: 'FERRIS_UNSUPPORTED' });
  });
});

describe('a store', () => {
  test('is read at every event, and the run does not change', () => {
    const { run, hash } = new Player(store);
    let acknowledged = 0;
    for (const { index, event } of run.entries.slice(run.spans[0]?.first)) {
      if (event.type === 'store.write.acknowledge') acknowledged++;
      const keys = inspectAt(store, run, index + 1, (systems) =>
        databasesOf(systems)[0]
          ?.read()
          .entries.map(([key]) => text(key)),
      );
      expect(keys, event.type).toEqual(['a', 'b'].slice(0, acknowledged));
    }
    expect([acknowledged, run.hash]).toEqual([2, hash]);
  });

  test('is read in a branch, and after a power cut inside an action', async () => {
    const [enter, player] = await connect(store);
    const [, second] = player.run.spans;
    await enter(`f.seek(${second?.first})`);
    await enter(`f.act(${JSON.stringify(put('c'))})`);
    expect(await resultOf(enter(KEYS))).toBe("'ac'");

    const append = player.entries.findLast(({ event }) => event.type === 'file.append');
    await enter(`f.seek(${append!.index + 1})`);
    await enter("f.act({ do: 'cut' })");
    await expect(enter(KEYS)).rejects.toThrow(/the power is off.*f\.files\(\)/);
    expect((await enter("f.dump('wal')"))[0]).toMatch(/63 +key +"c"/);
    await enter(`f.seek(${append!.index + 1})`);
    expect(await resultOf(enter(KEYS)), 'just before the cut').toBe("'a'");

    await enter("f.seek('end')");
    await enter("f.act({ do: 'restart', survive: 'everything' })");
    expect(await resultOf(enter(KEYS))).toBe("'ac'");
    const shared = new Player(store);
    await shared.open(new URL((await resultOf(enter('f.link()')))!.slice(1, -1)).hash);
    expect([shared.hash, shared.cursor]).toEqual([player.hash, player.cursor]);
  });

  test('pasted calls run in order', async () => {
    const [enter] = await connect(store);
    expect(await resultOf(enter(`(f.act(${JSON.stringify(put('c'))}), ${KEYS})`))).toBe("'abc'");
  });
});

describe('a cluster', () => {
  const RUN = { do: 'run', ticks: 600_000 } as const;

  test('of Raft servers is read from the newest replica, or from one server', {
    tags: 'extended',
  }, async () => {
    const [enter] = await connect(raftScenario({ id: 'raft', script: [RUN] }));
    await enter("f.act({ do: 'isolate', node: 'A' })");
    await enter("f.act('run')");
    await enter("f.act('Put x')");
    const [origin, value] = await enter("f.get('x')");
    expect([origin, value]).toEqual([expect.stringMatching(/^Server [B-E] \(leader/), "'1'"]);
    expect(await resultOf(enter("f.server('A').get('x')"))).toBe('undefined');
    await enter("f.act({ do: 'crash', node: 'A' })");
    await expect(enter("f.server('A').scan()")).rejects.toThrow('A is down');
    expect((await enter("f.server('A').files()"))[0]).toContain('durableBytes');
    await expect(enter("f.act({ do: 'crash', node: 'G' })")).rejects.toThrow('nodes are A, B');
    await expect(enter("f.act('explode')")).rejects.toThrow('type f.act("Run 400 ms")');
  });

  test('names its servers and clients as the drawing does', async () => {
    const buttons = () => [{ action: { do: 'crash', node: 2 } }];
    const [enter, player] = await connect({
      ...raftScenario({ id: 'raft', script: [] }),
      buttons,
    });
    expect(await resultOf(enter('(await f.actions())[0].action'))).toContain("node: 'B'");
    for (const client of ["'k'", '100']) {
      await enter(`f.act({ do: 'put', client: ${client}, key: 'x', value: '1' })`);
      expect(player.run.history.actions.at(-1)).toMatchObject({ do: 'put', client: 100 });
    }
    await expect(enter("f.act({ do: 'crash', node: 'z' })")).rejects.toThrow();
  });

  test('of the distributed database is read across its ranges', { tags: 'extended' }, async () => {
    const command = (call: object) => ({
      do: 'command',
      node: 100,
      command: call,
      forTicks: 300_000,
    });
    const script = [
      RUN,
      command({ run: 'put all', keys: ['a', 'z'], value: '1' }),
      command({ admin: 'split', at: 'm' }),
      command({ admin: 'move', key: 'z', from: 11, to: 12 }),
      RUN,
    ] as never;
    const coordinator = { replicationFactor: 1, balances: false };
    const [enter] = await connect(databaseScenario({ id: 'db', storage: 2, coordinator, script }));
    expect(await resultOf(enter(KEYS))).toBe("'az'");
    expect(await resultOf(enter("f.server('S2').scan()"))).toMatch(/^\[\['z', '1[^']*'\]\]$/);
    await expect(enter("f.server('A').scan()")).rejects.toThrow('A is a coordinator');
    await enter("f.act({ do: 'crash', node: 'S2' })");
    for (const read of ["f.get('z')", 'f.scan()', "f.scan('z')", "f.sql('SELECT * FROM t')"])
      await expect(enter(read), read).rejects.toThrow('has no running replica');
    expect(await resultOf(enter("f.get('a')"))).toMatch(/^'1/);
    expect(await resultOf(enter("f.get('b')"))).toBe('undefined');
    expect(await resultOf(enter("f.scan({ lt: 'm' })"))).toMatch(/^\[\['a'/);
  });

  test('of a challenge is read and played', { tags: 'extended' }, async () => {
    const [enter] = await connect(challengeScenario(CHALLENGES[0]!));
    expect(await resultOf(enter("f.get('account/0000')"))).toMatch(/^'100/);
    await expect(enter("f.act({ do: 'kill', node: 'E' })")).rejects.toThrow('the field "node"');
    await enter("f.act({ do: 'kill', node: 'S1' })");
    expect((await enter("f.get('account/0000')"))[0]).toMatch(/^S2 \(version/);
  });
});

test('a SQL figure can be queried, but not changed', async () => {
  const [enter] = await connect(named('pagination'));
  expect(await resultOf(enter("f.sql('SELECT min(id) AS id FROM orders')"))).toBe('[{ id: 1 }]');
  await expect(enter("f.sql('DELETE FROM orders')")).rejects.toThrow('can only be queried');
});

test('a figure without a database says so, and returns its state', async () => {
  const [enter, player] = await connect(named('compare-keys'));
  await expect(enter('f.scan()')).rejects.toThrow('f.state() returns');
  expect(await resultOf(enter('Object.keys(await f.state()).join()'))).toBe(
    `'${Object.keys(player.state)}'`,
  );
});

test('a live run is read from its disks, and continues unchanged', { tags: 'extended' }, () => {
  const [read, unread] = [new LiveRun(SANDBOX), new LiveRun(SANDBOX)];
  for (const run of [read, unread]) run.advance(500_000);
  const system = read.world.simulator;
  const contentsOf = (isLive: boolean) =>
    databasesOf([{ kind: 'cluster', system, action: -1, isLive }])[0]?.read();
  expect(contentsOf(true)?.entries.length).toBeGreaterThan(0);
  const calls = ({ world: { simulator } }: LiveRun) =>
    simulator.nodes.map((node) => simulator.node(node).disk.calls);
  for (const run of [read, unread]) run.advance(500_000);
  expect([read.entries, calls(read)]).toEqual([unread.entries, calls(unread)]);
  expect(contentsOf(true), 'the disks have what the stores have').toEqual(contentsOf(false));
});

test('a state that cannot be cloned is still returned', async () => {
  const initial = { size: 3, format: String };
  const [enter] = await connect({ ...store, initial, project: () => initial });
  expect(await resultOf(enter('(await f.state()).size'))).toBe('3');
});
