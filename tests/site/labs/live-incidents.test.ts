// The incidents of the live cluster: their symptoms, and the verdict on every remedy.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { isExerciseId } from '../../../src/kit/exercise/progress.ts';
import { MIDDLE, type Remedy } from '../../../src/labs/live/incidents/cluster.ts';
import { driverOf, type Report } from '../../../src/labs/live/incidents/incident-driver.ts';
import { INCIDENTS, type Incident } from '../../../src/labs/live/incidents/incidents.ts';
import { type Verdict, verdictOf } from '../../../src/labs/live/incidents/verdict.ts';
import { type LiveMoment, liveLink, openLiveLink } from '../../../src/labs/live/run/live-link.ts';
import { LiveRun, type TimedAction } from '../../../src/labs/live/run/live-run.ts';
import { kill, slowDisk } from '../../../src/labs/live/view/faults.ts';
import type { DatabaseAction } from '../../../src/systems/database/actions.ts';
import { DatabaseWorld } from '../../../src/systems/database/world.ts';

const SECOND = 1_000_000;
/** Stands for the button that kills the leader. */
const KILL = 'kill';

/** The fix and the workarounds of each incident. Every other action must fail on its own. */
const SOLUTIONS: Readonly<Record<string, { fix: string[]; workarounds: string[]; risk: string }>> =
  {
    'hot-range': {
      fix: ['split', 'move'],
      workarounds: ['faster storage'],
      risk: 'concentrated on S1, S2 and S3',
    },
    'slow-disk': {
      fix: ['new A disk'],
      workarounds: ['new leader', KILL],
      risk: 'A’s disk is still slow',
    },
    'one-way': {
      fix: ['open from A'],
      workarounds: ['new leader', KILL],
      risk: 'from A to S4, S5 and S6 are still dropped',
    },
    'retry-storm': { fix: ['no retries'], workarounds: ['reject all'], risk: 'another storm' },
    'write-limit': {
      fix: ['batching'],
      workarounds: ['faster A–C'],
      risk: 'still costs a commit',
    },
  };

const named = (name: string) => INCIDENTS.find((one) => one.name === name) as Incident;
const reportOf = (world: DatabaseWorld) => driverOf(world).report as Report;
const stage = (id: string): DatabaseAction => (id === KILL ? kill(1) : { do: 'stage', stage: id });

/** Runs an incident without the view's projection, which would take most of the time. */
function start({ setup }: Incident, ticks = setup.warmTicks): DatabaseWorld {
  const context = { seed: setup.seed, trace() {}, stamp() {} };
  const world = new DatabaseWorld(context as never, setup.options);
  for (const node of setup.spares ?? []) world.apply({ do: 'crash', node });
  for (const action of setup.opening) world.apply(action);
  world.run(ticks);
  return world;
}

/** Opens an incident. `attempt` applies actions, and returns the first verdict that is not pending. */
function shift(incident: Incident) {
  const world = start(incident);
  const { simulator } = world;
  const history: TimedAction[] = [];
  const verdict = (): Verdict => verdictOf(reportOf(world), history, incident.remedies);
  function attempt(...actions: DatabaseAction[]): Verdict {
    for (const action of actions) {
      history.push({ atTicks: simulator.nowTicks, action });
      world.apply(action);
      if (action.do === 'crash' && action.survive === 'everything')
        for (const node of simulator.nodes)
          world.act({ do: 'disconnect', node, peer: action.node });
    }
    expect(verdict().outcome).toBe('pending');
    for (let i = 0; i < 100 && verdict().outcome === 'pending'; i++) world.run(SECOND / 10);
    expect(simulator.violation).toBeUndefined();
    return verdict();
  }
  return { world, attempt, verdict };
}

describe.each(INCIDENTS)('$name', (incident) => {
  const { fix, workarounds, risk } = SOLUTIONS[incident.name] as (typeof SOLUTIONS)[string];
  const wrong = [...incident.remedies.map(({ id }) => id), KILL].filter(
    (id) => id !== fix.join() && !workarounds.includes(id),
  );
  const remedyOf = (id: string) =>
    incident.remedies.find((one) => one.id === (id === KILL ? 'new leader' : id)) as Remedy;
  const nameOf = (id: string) =>
    id === KILL ? 'kill the leader (A)' : remedyOf(id).label.slice(1);

  test('is not restored by waiting, or by the healthy period before the fault', {
    tags: 'extended',
  }, () => {
    const world = start(incident, 1.15 * SECOND);
    expect(reportOf(world).checks).toMatchObject({ latency: true, balance: true });
    world.run(incident.setup.warmTicks + 4 * SECOND);
    expect(reportOf(world).restored).toBeUndefined();
    expect(verdictOf(reportOf(world), [], incident.remedies).outcome).toBe('open');
    expect(isExerciseId(`database/incident-${incident.name}`)).toBe(true);
  });

  test.each(wrong)('explains why "%s" fails', { tags: 'extended' }, (id) => {
    const { world, attempt } = shift(incident);
    const { outcome, text } = attempt(stage(id));
    expect(outcome).toBe('failed');
    expect(text).toContain(nameOf(id));
    expect(text).toContain(remedyOf(id).whyNot);
    expect(text.includes('A is off')).toBe(id === KILL);
    world.run(1.5 * SECOND);
    expect(reportOf(world).restored).toBeUndefined();
  });

  test.each(workarounds)(
    'is mitigated by "%s", and then resolved by the fix',
    { tags: 'extended' },
    (id) => {
      const { attempt } = shift(incident);
      const { outcome, text } = attempt(stage(id));
      expect(outcome).toBe('mitigated');
      expect(text).toContain(nameOf(id));
      expect(text).toContain(risk);
      expect(text.includes('one more coordinator failure')).toBe(id === KILL);
      const fixed = attempt(...fix.map(stage));
      expect(fixed.text).not.toContain(risk);
      expect(fixed.outcome).toBe(id === KILL ? 'mitigated' : 'resolved');
      if (id === KILL) expect(attempt({ do: 'restart', node: 1 }).outcome).toBe('resolved');
    },
  );

  test('is resolved by its fix, with no other verdict in the meantime', {
    tags: 'extended',
  }, () => {
    const { world, attempt } = shift(incident);
    const { outcome, text } = attempt(...fix.map(stage));
    const { alert, service } = reportOf(world);
    expect(outcome).toBe('resolved');
    for (const id of fix) expect(text).toContain(nameOf(id));
    expect(text).toContain(`from ${alert?.throughput} to ${service.throughput} per second`);
  });
});

test.each([
  ['hot-range', ['bigger pool', 'new leader'], ['split', 'move']],
  ['retry-storm', ['more retries', 'backoff', 'bigger pool'], ['no retries']],
])(
  '%s can still be resolved after remedies that made it worse',
  { tags: 'extended' },
  (name, wrong, right) => {
    const { attempt } = shift(named(name));
    const { text } = attempt(...wrong.map(stage));
    for (const { id, whyNot } of named(name).remedies)
      if (wrong.includes(id)) expect(text).toContain(whyNot);
    expect(attempt(...right.map(stage)).outcome).toBe('resolved');
  },
);

test('the dashboard shows the evidence that the hints and explanations cite', {
  tags: 'extended',
}, () => {
  const [hot, disk, oneWay, storm, writes] = INCIDENTS.map((one) => reportOf(start(one)));
  const where = (report: Report | undefined, is: (server: Report['servers'][0]) => boolean) =>
    report?.servers.filter(is).map(({ node }) => node);
  expect(where(hot, ({ cpu }) => cpu > 0.8)).toEqual([11, 12, 13]);
  expect(where(disk, ({ syncMs = 0 }) => syncMs > 100)).toEqual([1, 12]);
  expect(where(oneWay, ({ lag, loss }) => lag >= 10 && loss > 0)).toEqual([14, 15, 16]);
  expect(storm?.service.attemptsPerSecond).toBeGreaterThan(3 * (storm?.demandPerSecond ?? 0));
  expect(where(writes, ({ cpu }) => cpu > 0.9)).toEqual([1]);
  for (const report of [disk, oneWay, writes])
    expect(where(report, ({ isLeader }) => isLeader)).toEqual([1]);
});

test('actions on the map are judged by the state that they leave', { tags: 'extended' }, () => {
  const { attempt } = shift(named('one-way'));
  const link = (node: number, isCut: boolean): DatabaseAction => ({
    do: 'link',
    between: [1, node],
    isCut,
  });
  expect(attempt(link(14, false), link(15, false), link(16, false)).outcome).toBe('resolved');
  const { outcome, text } = attempt(link(2, true), { do: 'crash', node: 11 }, slowDisk(2));
  expect(outcome).toBe('mitigated');
  for (const fault of ['reconnect A–B', 'S1 is off', 'B’s disk is still slow'])
    expect(text).toContain(fault);
});

test('a mitigation fails when a second coordinator is lost', { tags: 'extended' }, () => {
  const { attempt } = shift(named('slow-disk'));
  expect(attempt({ do: 'crash', node: 1 }).text).toMatch(/^You chose to unplug A\. .* A is off/);
  const { outcome, text } = attempt({ do: 'crash', node: 2 });
  expect(outcome).toBe('failed');
  expect(text).toContain('there is no majority');
});

test('the move in the one-way partition cannot finish, as its explanation says', () => {
  const { world, attempt } = shift(named('one-way'));
  attempt(stage('move'));
  const copying = world.rangeOf(MIDDLE)?.copies.filter(({ serves }) => !serves);
  expect(copying?.map(({ node }) => node)).toEqual([11, 12, 13]);
});

test('a fast cluster with the wrong total balance is not resolved', { tags: 'extended' }, () => {
  const { world, attempt } = shift(named('slow-disk'));
  const command = { run: 'put', key: 'account/0000', value: '500' } as const;
  const { outcome, text } = attempt({ do: 'command', node: 100, command }, stage('new A disk'));
  expect(outcome).toBe('failed');
  expect(text).toContain('wrong total balance');
  expect(reportOf(world).checks).toEqual({ throughput: true, latency: true, balance: false });
});

test('a share link reproduces the verdict, however playback was sliced', {
  tags: 'extended',
}, () => {
  const { setup } = named('write-limit');
  const run = new LiveRun(setup);
  run.advanceTo(run.openTicks + 12_345);
  run.act(stage('faster A–C'));
  for (let frame = 0; frame < 600; frame++) run.advance(4_167);
  const link = liveLink({ history: run.history, atTicks: run.nowTicks });
  const { history, atTicks } = openLiveLink(link, setup) as LiveMoment;
  const replayed = new LiveRun(setup, history);
  replayed.advanceTo(atTicks);
  expect(reportOf(run.world).restored).toBeDefined();
  expect(reportOf(replayed.world)).toEqual(reportOf(run.world));
  expect(replayed.samples).toEqual(run.samples);
});

test.each(INCIDENTS)('the chapter that explains $name links to it', ({ name, title, chapter }) => {
  const page = readFileSync(`content/docs/${chapter.path.slice(0, -1)}.mdx`, 'utf8');
  expect(page).toContain(`“${title}”](/lab/database/?incident=${name})`);
});
