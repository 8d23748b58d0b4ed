import { describe, expect, test } from 'vitest';
import { TICKS_PER_MS } from '../../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../../engine/sim/cluster-world.ts';
import { FIRST_STORAGE } from '../../../../engine/sim/database/database-world.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import {
  type DatabaseAction,
  parseDatabaseAction,
} from '../../../../src/systems/database/actions.ts';
import { crashCaption, isDown } from '../../../../src/systems/database/outage.ts';
import { databaseScenario } from '../../../../src/systems/database/scenario.ts';
import {
  coordinatorsIn,
  type DatabaseState,
  moneyIn,
} from '../../../../src/systems/database/state.ts';
import { opened } from './opened.ts';

const SECOND = 1_000 * TICKS_PER_MS;

const bank = databaseScenario({
  id: 'bank',
  seed: 7,
  storage: 4,
  clients: 2,
  script: opened(4),
  opening: ['Four accounts.'],
});

function after(...actions: readonly DatabaseAction[]): DatabaseState {
  const history = { ...scriptOf(bank), actions: [...bank.script, ...actions] };
  const { entries, error } = run(bank, history);
  expect(error).toBeUndefined();
  return entries.reduce(bank.project, bank.initial);
}

describe('the database as a scenario', () => {
  test('rewinds, and the same seed gives the same run', { tags: 'extended' }, () => {
    const load = { do: 'load', perSecond: 20, forTicks: SECOND / 2 } as const;
    const crash = { do: 'crash', node: 1, forTicks: SECOND / 5 } as const;
    checkRewind(bank, { ...scriptOf(bank), actions: [...bank.script, load, crash] });
  });

  test('reports the leader, the progress of followers, and the contents of each version', () => {
    const state = after({ do: 'run', ticks: SECOND / 2 });
    expect(coordinatorsIn(state).filter(({ role }) => role === 'leader')).toHaveLength(1);
    expect(state.storage.map(({ node }) => isDown(state, node))).toEqual(Array(4).fill(false));
    for (const { applied } of state.storage) expect(applied).toBeGreaterThanOrEqual(state.version);
    const versions = state.log.map(({ version }) => version);
    expect(versions).toEqual(versions.map((_, i) => i + 1));
    const commit = state.log.find(({ record }) => record === 'commit');
    expect(commit?.writes).toHaveLength(4);
    expect(commit?.writes[0]).toEqual({ key: 'account/0000', value: '100' });
    expect(state.transactions[0]).toMatchObject({ ...commit?.transaction, outcome: 'committed' });
    expect(state.ranges[0]?.copies).toHaveLength(3);
  });

  test('the total balance is preserved through load, a crash and a move', () => {
    const state = after(
      { do: 'load', perSecond: 20 },
      { do: 'run', ticks: SECOND / 2 },
      { do: 'crash', node: FIRST_STORAGE, forTicks: SECOND / 2 },
    );
    expect(moneyIn(state)).toBe(400);
    expect(new Set(Object.values(state.accounts)).size).toBeGreaterThan(1);
    const ends = state.transactions.filter(({ outcome }) => outcome === 'committed');
    expect(ends.length).toBeGreaterThan(10);
    for (const { call, value } of ends) if (call === 'sum') expect(value).toBe('400');
    expect(isDown(state, FIRST_STORAGE)).toBe(true);
  });

  test('a crash is described by its consequence', () => {
    const captionAfter = (...nodes: number[]) => {
      const state = after(...nodes.map((node) => ({ do: 'crash', node }) as const));
      return crashCaption(nodes.at(-1) as number, state).join('');
    };
    expect(captionAfter(1, 2)).toMatchInlineSnapshot(
      `"B crashes. The coordinators have lost their majority, so nothing can commit until enough of them restart."`,
    );
    expect(captionAfter(FIRST_STORAGE)).toMatchInlineSnapshot(
      `"S1 crashes. Other servers have replicas of its data, so clients can read from them."`,
    );
  });

  test('a moved range ends on the new server', () => {
    const { ranges, storage } = after({ do: 'run', ticks: SECOND / 10 });
    const has = ranges[0]?.copies.map(({ node }) => node) ?? [];
    const [from = 0] = has;
    const to = storage.find(({ node }) => !has.includes(node))?.node ?? 0;
    const command = { admin: 'move', key: 'account/0000', from, to } as const;
    const moved = after(
      { do: 'run', ticks: SECOND / 10 },
      { do: 'command', node: FIRST_CLIENT, command, forTicks: SECOND },
    );
    const now = moved.ranges[0]?.copies.map(({ node }) => node) ?? [];
    expect([...now].sort()).toEqual([...has.filter((node) => node !== from), to].sort());
  });
});

describe('actions from a link', () => {
  test.each<DatabaseAction>([
    { do: 'load', perSecond: 20, forTicks: 1000 },
    { do: 'command', node: 100, command: { run: 'transfer', from: 0, to: 2, amount: 5 } },
    { do: 'command', node: 100, command: { run: 'swap', keys: [0, 3] }, forTicks: 5 },
    { do: 'command', node: 100, command: { admin: 'split', at: 'account/0002' } },
    { do: 'command', node: 100, command: { admin: 'drain', node: 12, isWanted: true } },
    { do: 'disk', node: 11, fault: 'slow', syncTicks: 50_000 },
    { do: 'sever', from: 1, to: 11, events: 7 },
  ])('%j is accepted unchanged', (action) => {
    expect(parseDatabaseAction({ ...action, more: 1 })).toEqual(action);
  });

  test.each([
    { do: 'load', perSecond: 1e9 },
    { do: 'load', perSecond: 20, forTicks: -1 },
    { do: 'load' },
    { do: 'command', node: 100, command: { run: 'open', accounts: 1e9, amount: 1 } },
    { do: 'command', node: 100, command: { run: 'toString' } },
    { do: 'command', node: 100, command: { run: 'put', key: 'a' } },
    { do: 'command', node: 100, command: 'sum' },
    { do: 'command', node: 100 },
    { do: 'put', client: 100, key: 'a', value: '1' },
    'run',
  ])('%j is rejected', (given) => {
    expect(parseDatabaseAction(given)).toBeUndefined();
  });
});
