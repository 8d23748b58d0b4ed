// Checks the guarantees of each isolation level against random runs with crashes.
//
//     TXN_SEEDS=20000 npx vitest run --project node tests/engine/txn

import { expect, test } from 'vitest';
import { type AnomalyName, checkSerializable } from '../../../engine/check/serializable.ts';
import type { Isolation } from '../../../engine/txn/transaction-state.ts';
import { sampleSize } from '../../support/tiers.ts';
import { randomHistory } from './history-run.ts';

const SEEDS = sampleSize(100, 400, 'TXN_SEEDS');
const TIMEOUT_MS = 600_000;

/** How often each anomaly was found. */
function anomaliesOf(isolation: Isolation, seeds: number): Map<AnomalyName | 'none', number> {
  const found = new Map<AnomalyName | 'none', number>();
  for (let seed = 1; seed <= seeds; seed++) {
    const { anomaly } = checkSerializable(randomHistory(seed, isolation), 1);
    const name = anomaly?.name ?? 'none';
    found.set(name, (found.get(name) ?? 0) + 1);
  }
  return found;
}

test('serializable: every history is strictly serializable', { timeout: TIMEOUT_MS }, () => {
  let committed = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const history = randomHistory(seed, 'serializable');
    const { verdict, anomaly } = checkSerializable(history);
    expect(verdict, `seed ${seed}: ${anomaly?.name}: ${anomaly?.reasons.join('; ')}`).toBe(
      'strictly serializable',
    );
    committed += history.filter(({ outcome }) => outcome === 'ok').length;
  }
  expect(committed).toBeGreaterThan(SEEDS * 10);
});

test('snapshot: write skew and phantoms occur, but nothing worse', {
  tags: 'extended',
  timeout: TIMEOUT_MS,
}, () => {
  const found = anomaliesOf('snapshot', SEEDS / 2);
  expect(found.get('write skew')).toBeGreaterThan(0);
  expect(found.get('phantom')).toBeGreaterThan(0);
  const permitted = ['none', 'phantom', 'stale order', 'write skew'];
  expect([...found.keys()].filter((name) => !permitted.includes(name))).toEqual([]);
});

test('read committed: updates are lost, but no uncommitted data is read', {
  tags: 'extended',
  timeout: TIMEOUT_MS,
}, () => {
  const found = anomaliesOf('read committed', SEEDS / 2);
  expect(found.get('read skew')).toBeGreaterThan(0);
  expect(found.get('lost update')).toBeGreaterThan(0);
  for (const worse of [
    'dirty write',
    'aborted read',
    'intermediate read',
    'impossible read',
  ] as const)
    expect(found.get(worse), worse).toBeUndefined();
});
