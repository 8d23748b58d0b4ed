// Cuts the power at every event of a put, a delete and a flush, and compares the files that the
// store's drawing shows inside Disk with what a real recovery finds. The tour, the storage lab and
// the flush-crash figure share this world and this drawing.

import { describe, expect, test } from 'vitest';
import { flushCrash } from '../../../src/chapters/durability/recovery/flush-scenario.ts';
import { Store, text } from '../../../src/kit/engine.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { cachedIn, entriesOf, tablesOnDisk } from '../../../src/systems/store/draw/map/media.ts';
import { type LsmScenario, storageLab } from '../../../src/systems/store/lsm/scenario.ts';
import { type Entry, type LsmState, liveTables } from '../../../src/systems/store/lsm/state.ts';
import { type LsmAction, LsmWorld } from '../../../src/systems/store/lsm/world.ts';
import { restartDisk, type Survival } from '../../../src/systems/store/world.ts';

const PUT = { do: 'put', key: 'crab', value: 'red' } as const;
const DELETE = { do: 'delete', key: 'owl' } as const;
const FLUSH = { do: 'flush' } as const;
const NO_SYNC = { do: 'sync', isOn: false } as const;

function play(scenario: LsmScenario, actions: readonly LsmAction[]) {
  let world!: LsmWorld;
  const create: LsmScenario['create'] = (context) => (world = new LsmWorld(context));
  const { entries, spans } = run({ ...scenario, create }, { ...scriptOf(scenario), actions });
  return { entries: [...entries], spans, disk: world.machine.disk };
}

function recover(scenario: LsmScenario, actions: readonly LsmAction[], survive: Survival) {
  let tables: readonly number[] = [];
  const store = Store.open({
    files: restartDisk(play(scenario, actions).disk, survive),
    memtableBytes: 4096, // every recovery allocates a new memtable
    trace: (event) => {
      if (event.type === 'manifest.load') tables = event.tables;
    },
  });
  const values: Record<string, string> = {};
  for (const scan = store.scan({}); scan.next();) values[text(scan.key)] = text(scan.value);
  return { values, tables: tables.toSorted() };
}

function valuesOf(entries: readonly Entry[]): Record<string, string | null> {
  const oldestFirst = entries.toSorted((a, b) => a.sequence - b.sequence);
  const newest = new Map(oldestFirst.map(({ key, value }) => [key, value]));
  return Object.fromEntries([...newest].filter(([, value]) => value !== null));
}

function expectRecovered(
  state: LsmState,
  recoverWith: (s: Survival) => ReturnType<typeof recover>,
) {
  const onDisk = [...state.logs, ...tablesOnDisk(state)].flatMap((file) => entriesOf(file, false));
  const cached = cachedIn(state).flatMap((file) => entriesOf(file, true));
  const [lost, kept] = [recoverWith('nothing'), recoverWith('everything')];
  expect(lost.values).toEqual(valuesOf(onDisk));
  expect(kept.values).toEqual(valuesOf([...onDisk, ...cached]));

  const { isSynced, hasNewEdit } = state.manifest;
  const listed = liveTables(state).map(({ number }) => number);
  if (!hasNewEdit) expect(lost.tables).toEqual(listed.toSorted());
  if (isSynced) expect(kept.tables).toEqual(lost.tables);
  expect(tablesOnDisk(state).map(({ number }) => number)).toEqual(
    expect.arrayContaining(lost.tables),
  );
}

function cutEverywhere(scenario: LsmScenario, actions: readonly LsmAction[]): void {
  const { entries, spans } = play(scenario, actions);
  const { first, end } = spans.at(-1)!;
  expect(end).toBeGreaterThan(first + 2);
  for (let after = 1; after <= end - first; after++) {
    const state = entries.slice(0, first + after).reduce(scenario.project, scenario.initial);
    expectRecovered(state, (survive) =>
      recover(scenario, [...actions, { do: 'cut', after }], survive),
    );
  }
}

describe('the disk of the drawing holds what a power cut leaves', () => {
  const lab = storageLab.script;
  const writes = flushCrash.script.slice(0, -1);
  test.for([
    ['the first put', storageLab, [PUT]],
    ['a put', storageLab, [...lab, PUT]],
    ['a delete', storageLab, [...lab, DELETE]],
    ['a put without a sync', flushCrash, [...writes, NO_SYNC, PUT]],
    ['a delete without a sync', flushCrash, [...writes, NO_SYNC, PUT, DELETE]],
    ['a flush', flushCrash, flushCrash.script],
    ['a flush of unsynced writes', storageLab, [...lab, NO_SYNC, PUT, DELETE, FLUSH]],
  ] as const)('during %s', ([, scenario, actions]) => cutEverywhere(scenario, actions));
});
