// Tests the zoomed views of the live cluster: that they agree with the run, and never change it.

import { expect, test } from 'vitest';
import { TICKS_PER_MS } from '../../../engine/index.ts';
import { Recorder } from '../../../engine/trace/recorder.ts';
import { LiveRun } from '../../../src/labs/live/run/live-run.ts';
import { SANDBOX } from '../../../src/labs/live/run/sandbox.ts';
import { filePartOf, valuePlace } from '../../../src/labs/live/zoom/file-part.ts';
import type { FilePlace } from '../../../src/labs/live/zoom/instant.ts';
import { holdersOf, journeyOf, transferOf } from '../../../src/labs/live/zoom/journey.ts';
import { raftLogOf } from '../../../src/labs/live/zoom/raft-log.ts';
import { storeOf } from '../../../src/labs/live/zoom/store.ts';
import { newestStored, type Trail, trailOf } from '../../../src/labs/live/zoom/trail.ts';
import type { DatabaseAction } from '../../../src/systems/database/actions.ts';
import type { TransactionName, TransactionView } from '../../../src/systems/database/state.ts';

const ms = (count: number) => count * TICKS_PER_MS;
const S1 = 11;

function opened(): LiveRun {
  const run = new LiveRun(SANDBOX);
  run.advanceTo(run.openTicks);
  return run;
}

function trailNow(run: LiveRun, { client, id }: TransactionName): Trail {
  const now = run.state.transactions.find((one) => one.client === client && one.id === id);
  return trailOf(run, now as TransactionView);
}

function stepsOf(run: LiveRun, transaction: TransactionName) {
  return journeyOf(trailNow(run, transaction), run.state);
}

/** Returns the write that the view highlights at a place, and the text on the disk at that place. */
function highlightAt(run: LiveRun, node: number, place: FilePlace) {
  const write = filePartOf(run, node, place)?.writes.find(({ offset }) => offset === place.offset);
  if (write === undefined) throw new Error(`no value starts at ${place.offset} of ${place.file}`);
  const bytes = run.world.simulator.node(node).disk.bytesOf(place.file);
  const textOf = (from: number, size: number) =>
    String.fromCharCode(...bytes.subarray(from, from + size));
  return {
    key: write.key,
    value: textOf(write.offset, write.size),
    after: textOf(write.offset + write.size, 32),
  };
}

function zoomEverywhere(run: LiveRun): void {
  const { coordinators, storage } = run.world.nodes;
  for (const node of coordinators) raftLogOf(run, node);
  for (const node of storage) storeOf(run, node);
  for (const node of [...coordinators, ...storage])
    for (const file of run.world.simulator.node(node).disk.namesNow) {
      filePartOf(run, node, { file, offset: 100 });
      valuePlace(run, node, { file, offset: 0 });
    }
  for (const transaction of run.state.transactions.slice(-3)) stepsOf(run, transaction);
}

test('zooming changes no event, disk call or byte of the run, even during faults', {
  tags: 'extended',
}, () => {
  const faults: DatabaseAction[] = [
    { do: 'crash', node: S1 },
    { do: 'isolate', node: 1 },
    { do: 'restart', node: S1 },
    { do: 'crash', node: 2 },
    { do: 'disk', node: S1 + 1, fault: 'decay', place: 9_001, spares: '.wal' },
    { do: 'restart', node: 2 },
    { do: 'disk', node: S1 + 2, fault: 'fail' },
  ];
  const outcomeOf = (look: (run: LiveRun) => void) => {
    const run = opened();
    const recorder = new Recorder<object & { type: string }>();
    let seen = run.entries.at(-1)?.index ?? 0;
    for (const fault of faults) {
      run.act(fault);
      for (let i = 0; i < 4; i++) {
        look(run);
        run.advance(ms(90));
        for (const { index, event } of run.entries) if (index > seen) recorder.trace(event);
        seen = run.entries.at(-1)?.index ?? seen;
      }
    }
    const { simulator } = run.world;
    const disks = simulator.nodes.map((node) => {
      const { disk } = simulator.node(node);
      return [disk.calls, disk.namesNow.map((name) => disk.bytesOf(name).join())];
    });
    return { hash: recorder.hash, disks, accounts: run.state.accounts };
  };
  expect(outcomeOf(zoomEverywhere)).toEqual(outcomeOf(() => {}));
});

test('the sandbox flushes and compacts, and each memtable holds the writes of its log', {
  tags: 'extended',
}, () => {
  const run = opened();
  expect(storeOf(run, S1).tables).not.toEqual([]);
  const levels = new Set<number>();
  for (let i = 0; i < 30; i++) {
    run.advance(ms(100));
    const { wal, memtable, tables } = storeOf(run, S1);
    for (const { level } of tables) levels.add(level);
    const logged = wal.flatMap(({ writes }) => writes);
    expect(logged).toEqual(expect.arrayContaining([...(memtable?.writes ?? [])]));
  }
  expect([...levels].sort()).toEqual([0, 1]);
});

test('a server that is down has lost its memory, and keeps its files', { tags: 'extended' }, () => {
  const run = opened();
  const durable = () => raftLogOf(run, 1).entries.filter(({ isDurable }) => isDurable);
  const before = { log: durable().slice(-20), store: storeOf(run, S1) };
  for (const node of [1, S1]) run.act({ do: 'crash', node });
  expect(raftLogOf(run, 1).status).toBeUndefined();
  expect(durable().slice(-20)).toEqual(before.log);
  expect(storeOf(run, S1)).toEqual({ ...before.store, memtable: undefined });
});

test('a transfer completes its steps in order, and marks the machines that take part', {
  tags: 'extended',
}, () => {
  const run = opened();
  const count = run.state.transactions.at(-1)?.beganAtTicks;
  while (run.state.transactions.at(-1)?.beganAtTicks === count) run.advance(ms(1));
  const transfer = run.state.transactions.at(-1) as TransactionView;
  const firstDone: string[] = [];
  for (let i = 0; i < 100; i++) {
    for (const { title, status } of stepsOf(run, transfer))
      if (status === 'done' && !firstDone.includes(title)) firstDone.push(title);
    run.advance(ms(3));
  }
  const order = ['Begin', 'Read', 'Append', 'Replicate', 'Decide', 'Store'];
  expect(firstDone).toEqual(order);

  const trail = trailNow(run, transfer);
  const [, read, append, replicate, , store] = stepsOf(run, transfer).map(({ marks }) => marks);
  const keys = trail.writes.map(({ key }) => key);
  const replicas = [...new Set(keys.flatMap((key) => run.world.serversOf(key)))].sort();
  expect(read?.flatMap((mark) => mark.keys).sort()).toEqual(keys.toSorted());
  expect(append).toEqual([{ node: 1, label: `entry ${trail.version}` }]);
  expect(replicate).toEqual([1, 2, 3].map((node) => ({ node, label: 'on disk' })));
  expect(store?.map(({ node }) => node)).toEqual(replicas);
  expect(holdersOf(trail, run.state).map(({ node }) => node)).toEqual([1, 2, 3, ...replicas]);
});

test('the highlighted bytes are a balance that the followed transfer wrote, in every kind of file', {
  tags: 'extended',
}, () => {
  const run = opened();
  const followed = newestStored(run);
  const ordered = run.transfers.find(({ id }) => id === followed.id);
  const committed = run.state.log.find(({ transaction }) => transaction?.id === followed.id);
  expect(transferOf(trailNow(run, followed))).toMatchObject({
    from: ordered?.from,
    to: ordered?.to,
    amount: ordered?.amount,
  });
  const kinds = new Set<string>();
  for (let i = 0; i < 15; i++) {
    const { replicas, stores } = trailNow(run, followed);
    const places = [
      ...replicas.map(({ node, entry }) => ({
        node,
        place: entry?.place && valuePlace(run, node, entry.place, followed),
      })),
      ...stores.flatMap(({ node, wal, table }) => [wal, table].map((place) => ({ node, place }))),
    ];
    for (const { node, place } of places) {
      if (place === undefined) continue;
      const { key, value, after } = highlightAt(run, node, place);
      expect(committed?.writes).toContainEqual(expect.objectContaining({ key, value }));
      expect(after).toMatch(new RegExp(`^ #${followed.client}\\.${followed.id}`));
      kinds.add(place.file.slice(-3));
    }
    run.advance(ms(200));
  }
  expect([...kinds].sort()).toEqual(['rft', 'sst', 'wal']);
});

test('without a followed transfer, records and SSTables open on a balance', {
  tags: 'extended',
}, () => {
  const run = opened();
  const { wal, tables } = storeOf(run, S1);
  const starts = [...wal, ...tables.map(({ file }) => ({ file, offset: 0 }))];
  expect(Math.min(wal.length, tables.length)).toBeGreaterThan(1);
  for (const [i, start] of starts.entries()) {
    const found = highlightAt(run, S1, valuePlace(run, S1, start) as FilePlace);
    expect(found.key).toMatch(/^account\/000\d$/);
    expect(found.value).toMatch(/^\d+$/);
    if (i < wal.length)
      expect(wal[i]?.writes[0]).toMatchObject({ key: found.key, value: found.value });
  }
});

test('an aborted transfer names the write that it conflicts with, and reaches no store', {
  tags: 'extended',
}, () => {
  const run = opened();
  const command = { run: 'transfer', from: 0, to: 1, amount: 1 } as const;
  for (const node of run.world.nodes.clients) run.act({ do: 'command', node, command });
  run.advance(ms(400));
  const aborted = run.state.transactions.findLast(({ outcome }) => outcome === 'conflict');
  expect(stepsOf(run, aborted as TransactionView).at(-1)).toMatchObject({
    title: 'Decide',
    status: 'aborted',
    text: expect.stringMatching(/version \d+ changed \w+ after the read/),
  });
});

test('concurrent transactions of one client are not shown with each other’s reads', {
  tags: 'extended',
}, () => {
  const run = opened();
  const [node = 0] = run.world.nodes.clients;
  const transfers = [0, 2].map((from) => {
    run.act({ do: 'command', node, command: { run: 'transfer', from, to: from + 1, amount: 1 } });
    return run.state.transactions.at(-1) as TransactionView;
  });
  const read = new Set<string>();
  for (let i = 0; i < 25; i++) {
    run.advance(ms(10));
    for (const { keys = [] } of stepsOf(run, transfers[0] as TransactionView)[1]?.marks ?? [])
      for (const key of keys) read.add(key);
  }
  expect([...read].sort()).toEqual(['account/0000', 'account/0001']);
});
