// Tests the zoomed views of the live cluster: that they agree with the run, and never change it.

import { expect, test } from 'vitest';
import { Recorder, TICKS_PER_MS } from '../../../engine/index.ts';
import type { DatabaseAction } from '../../../src/kit/worlds/database/actions.ts';
import type { TransactionView } from '../../../src/kit/worlds/database/state.ts';
import { LiveRun } from '../../../src/labs/live/run/live-run.ts';
import { SANDBOX } from '../../../src/labs/live/run/sandbox.ts';
import { filePartOf } from '../../../src/labs/live/zoom/file-part.ts';
import type { FilePlace } from '../../../src/labs/live/zoom/instant.ts';
import { headlineOf, journeyOf } from '../../../src/labs/live/zoom/journey.ts';
import { raftLogOf } from '../../../src/labs/live/zoom/raft-log.ts';
import { storeOf } from '../../../src/labs/live/zoom/store.ts';
import { trailOf } from '../../../src/labs/live/zoom/trail.ts';

const ms = (count: number) => count * TICKS_PER_MS;
const S1 = 11;

function opened(): LiveRun {
  const run = new LiveRun(SANDBOX);
  run.advanceTo(run.openTicks);
  return run;
}

function stepsOf(run: LiveRun, { client, id }: TransactionView) {
  const now = run.state.transactions.find((one) => one.client === client && one.id === id);
  return journeyOf(trailOf(run, now as TransactionView), run.state);
}

function fieldsAt(run: LiveRun, node: number, place: FilePlace | undefined): string {
  const fields = filePartOf(run, node, place as FilePlace)?.fields ?? [];
  expect(fields.filter(({ kind }) => kind === 'corrupt')).toEqual([]);
  return fields.map(({ name, value }) => `${name}: ${value}`).join('\n');
}

function zoomEverywhere(run: LiveRun): void {
  const { coordinators, storage } = run.machine.nodes;
  for (const node of coordinators) raftLogOf(run, node);
  for (const node of storage) storeOf(run, node);
  for (const node of [...coordinators, ...storage])
    for (const file of run.machine.world.node(node).disk.namesNow)
      filePartOf(run, node, { file, offset: 100 });
  for (const transaction of run.state.transactions.slice(-3)) stepsOf(run, transaction);
}

test('zooming changes no event, disk call or byte of the run, even during faults', () => {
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
    const { world } = run.machine;
    const disks = world.nodes.map((node) => {
      const { disk } = world.node(node);
      return [disk.calls, disk.namesNow.map((name) => disk.bytesOf(name).join())];
    });
    return { hash: recorder.hash, disks, accounts: run.state.accounts };
  };
  expect(outcomeOf(zoomEverywhere)).toEqual(outcomeOf(() => {}));
});

test('the sandbox flushes and compacts, and each memtable holds the writes of its log', () => {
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

test('a server that is down has lost its memory, and keeps its files', () => {
  const run = opened();
  const durable = () => raftLogOf(run, 1).entries.filter(({ isDurable }) => isDurable);
  const before = { log: durable().slice(-20), store: storeOf(run, S1) };
  for (const node of [1, S1]) run.act({ do: 'crash', node });
  expect(raftLogOf(run, 1).status).toBeUndefined();
  expect(durable().slice(-20)).toEqual(before.log);
  expect(storeOf(run, S1)).toEqual({ ...before.store, memtable: undefined });
});

test('a transfer completes its steps in order, and its links lead to its own bytes', () => {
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
  const order = ['Begin', 'Read', 'Append', 'Replicate', 'Decide', 'Store', 'Bytes'];
  expect(firstDone).toEqual(order);

  const steps = stepsOf(run, transfer);
  expect(steps.map(({ links }) => links.length)).toEqual([0, 2, 1, 2, 0, expect.any(Number), 2]);
  for (const { node, place } of steps.at(-1)?.links ?? [])
    expect(fieldsAt(run, node, place)).toContain(`#${transfer.client}.${transfer.id}`);
  const ended = run.state.transactions.find(({ id }) => id === transfer.id) as TransactionView;
  expect(headlineOf(trailOf(run, ended))).toMatch(/^\w+ pays \w+ \$\d+$/);

  const labels = new Set<string>();
  for (let i = 0; i < 30; i++) {
    run.advance(ms(100));
    for (const { label } of stepsOf(run, transfer)[5]?.links ?? []) labels.add(label);
  }
  expect(labels).toContain('SSTable');
});

test('an aborted transfer names the write that it conflicts with, and reaches no store', () => {
  const run = opened();
  const command = { run: 'transfer', from: 0, to: 1, amount: 1 } as const;
  for (const node of run.machine.nodes.clients) run.act({ do: 'command', node, command });
  run.advance(ms(400));
  const aborted = run.state.transactions.findLast(({ outcome }) => outcome === 'conflict');
  expect(stepsOf(run, aborted as TransactionView).at(-1)).toMatchObject({
    title: 'Decide',
    status: 'aborted',
    text: expect.stringMatching(/version \d+ changed \w+ after the read/),
  });
});

test('concurrent transactions of one client are not shown with each other’s reads', () => {
  const run = opened();
  const [node = 0] = run.machine.nodes.clients;
  const transfers = [0, 2].map((from) => {
    run.act({ do: 'command', node, command: { run: 'transfer', from, to: from + 1, amount: 1 } });
    return run.state.transactions.at(-1) as TransactionView;
  });
  const labels = new Set<string>();
  for (let i = 0; i < 25; i++) {
    run.advance(ms(10));
    for (const { label } of stepsOf(run, transfers[0] as TransactionView)[1]?.links ?? [])
      labels.add(label.slice(0, 3));
  }
  expect([...labels].sort()).toEqual(['Ann', 'Bob']);
});
