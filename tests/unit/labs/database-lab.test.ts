import { describe, expect, test, vi } from 'vitest';
import {
  DatabaseConsole,
  drawDatabase,
  FIRST_STORAGE,
  TICKS_PER_MS,
} from '../../../engine/index.ts';
import { runDatabase } from '../../../engine/sim/database/database-swarm.ts';
import { isFailure } from '../../../engine/sim/run-swarm.ts';
import { linkOf } from '../../../scripts/sim/story.ts';
import { checkRewind } from '../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { decodeLink } from '../../../src/kit/play/link.ts';
import { moneyIn } from '../../../src/kit/worlds/database/state.ts';
import { judge } from '../../../src/labs/database/judged.ts';
import { bytesOfMessage } from '../../../src/labs/database/message-bytes.ts';
import { metricRows } from '../../../src/labs/database/metrics.ts';
import { consoleOf, labOf, SIZES } from '../../../src/labs/database/scenario.ts';
import { databaseSwarm } from '../../../src/labs/database/swarm.ts';

describe('a database with fault injection', () => {
  test('rewinds', { tags: 'extended' }, () => {
    checkRewind(labOf(3));
  });

  test.each(SIZES)('of %i storage servers has ranges on all of them', (size) => {
    const scenario = labOf(size);
    const { entries } = run(scenario, scriptOf(scenario));
    const { ranges } = entries.reduce(scenario.project, scenario.initial);
    expect(ranges).toHaveLength(4);
    for (const { copies } of ranges) expect(copies.filter(({ serves }) => serves)).toHaveLength(3);
    const used = new Set(ranges.flatMap(({ copies }) => copies.map(({ node }) => node)));
    expect(used.size).toBe(size);
  });

  test('a server that stays down is replaced, and no money is lost', () => {
    const scenario = labOf(5);
    const crash = { do: 'crash', node: FIRST_STORAGE, forTicks: 1_500 * TICKS_PER_MS } as const;
    const history = { ...scriptOf(scenario), actions: [...scenario.script, crash] };
    const { entries, error } = run(scenario, history);
    expect(error).toBeUndefined();
    const state = entries.reduce(scenario.project, scenario.initial);
    expect(moneyIn(state)).toBe(800);
    for (const { copies } of state.ranges) {
      expect(copies.filter(({ serves }) => serves)).toHaveLength(3);
      expect(copies.map(({ node }) => node)).not.toContain(FIRST_STORAGE);
    }
    // At any moment: also while some clients don't know yet what became of their transactions.
    for (let cursor = 1_000; cursor < entries.length; cursor += 97)
      expect(judge(entries.slice(0, cursor))).toMatchObject({
        verdict: 'strictly serializable',
        lie: undefined,
      });
  });

  test('metrics are sampled as time passes and reflect the state at each sample', () => {
    const scenario = labOf(3);
    const { entries } = run(scenario, scriptOf(scenario));
    const last = entries.findLastIndex(({ event }) => event.type === 'look.metrics');
    const { metrics } = entries.slice(0, last + 1).reduce(scenario.project, scenario.initial);
    const { nodes, rows } = metricRows(metrics, 'storage');
    const reads = nodes.map(
      (node) =>
        entries
          .slice(0, last)
          .filter((one) => one.event.type === 'storage.read' && one.node === node).length,
    );
    expect(nodes).toEqual([11, 12, 13]);
    expect(Math.min(...reads)).toBeGreaterThan(0);
    expect(rows).toContainEqual({ name: 'reads answered', values: reads.map(String) });
    expect(metricRows(metrics, 'controller').nodes).toHaveLength(1);
    expect(metricRows(undefined, 'client')).toEqual({ nodes: [], rows: [] });
  });

  test('a message has the bytes that were sent', () => {
    const scenario = labOf(3);
    const { entries, history } = run(scenario, scriptOf(scenario));
    const sent = entries.flatMap(({ event }) =>
      event.type === 'net.send' && event.name === 'versions' ? [event] : [],
    );
    const { message = 0, sizeBytes } = sent.at(-1) ?? {};
    expect(bytesOfMessage(scenario, history, message)).toHaveLength(sizeBytes ?? 0);
  });
});

test('a link from the console opens the same run', () => {
  vi.spyOn(console, 'table').mockReturnValue();
  const d = new DatabaseConsole({ storage: 4, seed: 11 }, 'https://example.org/');
  d.transfer(0, 1, 30);
  d.crash(11);
  d.split('account/0002');
  d.run(200);
  const figure = consoleOf(4);
  const opened = decodeLink(new URL(d.link()).hash, figure);
  if (!opened.ok) throw new Error(opened.refusal.message);
  const { history, cursor } = opened.shared;
  const { entries, error } = run(figure, history);
  expect(error).toBeUndefined();
  expect(cursor).toBeGreaterThanOrEqual(entries.length);
  const state = entries.reduce(figure.project, figure.initial);
  const { ranges, servers } = d.status();
  expect(state.ranges.map(({ start }) => start)).toEqual(ranges.map(({ from }) => from));
  const versions = servers.filter(({ state }) => state === 'up').map(({ version }) => version);
  const applied = [...state.coordinators, ...state.storage].filter(({ node }) => node !== 11);
  expect(applied.map((one) => one.applied)).toEqual(versions);
  expect(state.accounts['account/0001']).toBe(130);
});

describe('a swarm run of the database', () => {
  const seed = 5;

  test('the figure shows what the sweep runs, and its link opens it', () => {
    const plan = drawDatabase(seed);
    const told: string[] = [];
    const { verdict } = runDatabase(plan, {
      onEntry: ({ event, timeTicks }) => {
        if (timeTicks < plan.healTicks) told.push(`${timeTicks} ${event.type}`);
      },
    });
    expect(isFailure(verdict)).toBe(false);
    const figure = databaseSwarm();
    const opened = decodeLink(new URL(linkOf({ scenario: 'database', seed })).hash, figure);
    if (!opened.ok) throw new Error(opened.refusal.message);
    const { entries, error } = run(figure, opened.shared.history);
    // Some are longer than a page shows; their beginning is the same.
    expect([undefined, 'too many events']).toContain(error?.kind);
    const shown = entries
      .filter(
        ({ event, timeTicks }) => timeTicks < plan.healTicks && !event.type.startsWith('look.'),
      )
      .map(({ event, timeTicks }) => `${timeTicks} ${event.type}`);
    expect(shown).toEqual(error ? told.slice(0, shown.length) : told);
    expect(shown.length).toBeGreaterThan(1000);
  });
});
