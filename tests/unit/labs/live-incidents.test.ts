// The incidents of the live cluster: their symptoms, and which remedies the judge accepts.

import { describe, expect, test } from 'vitest';
import { isExerciseId } from '../../../src/kit/exercise/progress.ts';
import type { DatabaseAction } from '../../../src/kit/worlds/database/actions.ts';
import { DatabaseMachine } from '../../../src/kit/worlds/database/machine.ts';
import { driverOf, type Report } from '../../../src/labs/live/incidents/incident-driver.ts';
import { INCIDENTS, type Incident } from '../../../src/labs/live/incidents/incidents.ts';
import { verdictOf } from '../../../src/labs/live/incidents/verdict.ts';
import { type LiveMoment, liveLink, openLiveLink } from '../../../src/labs/live/run/live-link.ts';
import { LiveRun } from '../../../src/labs/live/run/live-run.ts';

const SECOND = 1_000_000;
/** Every correct remedy resolves its incident within this time. */
const WAIT_SECONDS = 4;

/** The remedies that resolve each incident. Every other remedy must fail on its own. */
const SOLUTIONS: Readonly<Record<string, readonly (readonly string[])[]>> = {
  'hot-range': [['split', 'move'], ['faster storage']],
  'slow-disk': [['new leader'], ['new A disk']],
  'one-way': [['open from A'], ['new leader']],
  'retry-storm': [['no retries'], ['reject all']],
  'write-limit': [['batching'], ['faster A–C']],
};

const named = (name: string) => INCIDENTS.find((one) => one.name === name) as Incident;
const reportOf = (machine: DatabaseMachine) => driverOf(machine).report as Report;
const stage = (id: string): DatabaseAction => ({ do: 'stage', stage: id });

/** Runs an incident without the view's projection, which would take most of the time. */
function start({ setup }: Incident, ticks = setup.warmTicks): DatabaseMachine {
  const context = { seed: setup.seed, trace() {}, stamp() {} };
  const machine = new DatabaseMachine(context as never, setup.options);
  for (const node of setup.spares ?? []) machine.apply({ do: 'crash', node });
  for (const action of setup.opening) machine.apply(action);
  machine.run(ticks);
  return machine;
}

function isResolvedBy(machine: DatabaseMachine, actions: readonly DatabaseAction[]): boolean {
  for (const action of actions) machine.apply(action);
  for (let i = 0; i < 10 * WAIT_SECONDS && !reportOf(machine).resolved; i++)
    machine.run(SECOND / 10);
  expect(machine.world.violation).toBeUndefined();
  return reportOf(machine).resolved !== undefined;
}

describe.each(INCIDENTS)('$name', (incident) => {
  const solutions = SOLUTIONS[incident.name] ?? [];
  const wrong = incident.remedies
    .map(({ id }) => id)
    .filter((id) => !solutions.some((solution) => solution.join() === id));

  test('is not resolved by waiting, or by the healthy period before the fault', () => {
    const machine = start(incident, 1.15 * SECOND);
    expect(reportOf(machine).checks).toMatchObject({ latency: true, balance: true });
    machine.run(incident.setup.warmTicks);
    expect(isResolvedBy(machine, [])).toBe(false);
    expect(verdictOf(reportOf(machine))).toMatch(/^Not resolved/);
    expect(isExerciseId(`database/incident-${incident.name}`)).toBe(true);
  });

  test.each(wrong)('is not resolved by "%s"', (id) => {
    expect(isResolvedBy(start(incident), [stage(id)])).toBe(false);
  });

  test.each(solutions.map((ids) => [ids]))('is resolved by %j', (ids) => {
    const machine = start(incident);
    expect(isResolvedBy(machine, ids.map(stage))).toBe(true);
    const { alert, resolved } = reportOf(machine);
    expect(verdictOf(reportOf(machine))).toContain(
      `from ${alert?.throughput} to ${resolved?.throughput} per second`,
    );
  });
});

test.each([
  ['hot-range', ['bigger pool', 'new leader'], ['split', 'move']],
  ['retry-storm', ['more retries', 'backoff', 'bigger pool'], ['no retries']],
])('%s can still be resolved after remedies that made it worse', (name, wrong, right) => {
  const machine = start(named(name));
  for (const id of wrong) machine.apply(stage(id));
  machine.run(2 * SECOND);
  expect(isResolvedBy(machine, right.map(stage)) || isResolvedBy(machine, [])).toBe(true);
});

test('the dashboard shows the evidence that the hints and explanations cite', () => {
  const [hot, disk, oneWay, storm, writes] = INCIDENTS.map((one) => reportOf(start(one)));
  const where = (report: Report | undefined, is: (server: Report['servers'][0]) => boolean) =>
    report?.servers.filter(is).map(({ node }) => node);
  expect(where(hot, ({ cpu }) => cpu > 0.8)).toEqual([11, 12, 13]);
  expect(where(disk, ({ fsyncMs = 0 }) => fsyncMs > 100)).toEqual([1, 12]);
  expect(where(oneWay, ({ lag, loss }) => lag >= 10 && loss > 0)).toEqual([14, 15, 16]);
  expect(storm?.service.attemptsPerSecond).toBeGreaterThan(3 * (storm?.demandPerSecond ?? 0));
  expect(where(writes, ({ cpu }) => cpu > 0.9)).toEqual([1]);
  for (const report of [disk, oneWay, writes])
    expect(where(report, ({ isLeader }) => isLeader)).toEqual([1]);
});

test('a remedy from the map counts, such as killing the leader with the slow disk', () => {
  expect(isResolvedBy(start(named('slow-disk')), [{ do: 'crash', node: 1 }])).toBe(true);
});

test('a fast cluster with the wrong total balance is not resolved', () => {
  const machine = start(named('slow-disk'));
  const command = { run: 'put', key: 'account/0000', value: '500' } as const;
  const forged: DatabaseAction = { do: 'command', node: 100, command };
  expect(isResolvedBy(machine, [forged, stage('new A disk')])).toBe(false);
  expect(reportOf(machine).checks).toEqual({ throughput: true, latency: true, balance: false });
});

test('a share link reproduces the verdict, however playback was sliced', () => {
  const { setup } = named('write-limit');
  const run = new LiveRun(setup);
  run.advanceTo(run.openTicks + 12_345);
  run.act(stage('faster A–C'));
  for (let frame = 0; frame < 600; frame++) run.advance(4_167);
  const link = liveLink({ history: run.history, atTicks: run.nowTicks });
  const { history, atTicks } = openLiveLink(link, setup) as LiveMoment;
  const replayed = new LiveRun(setup, history);
  replayed.advanceTo(atTicks);
  expect(reportOf(run.machine).resolved).toBeDefined();
  expect(reportOf(replayed.machine)).toEqual(reportOf(run.machine));
  expect(replayed.samples).toEqual(run.samples);
});
