// The figure of lock upgrades. Its sentences are fixed, so these tests check the runs behind them.

import { expect, test } from 'vitest';
import {
  lockUpgrade,
  OBJECTS,
  type UpgradeAction,
  upgrade,
} from '../../../../../src/chapters/sql/locks/upgrade-scenario.ts';
import { run, scriptOf } from '../../../../../src/kit/play/history.ts';

function stepsOf(action: UpgradeAction) {
  const { entries, error } = run(lockUpgrade, { ...scriptOf(lockUpgrade), actions: [action] });
  expect(error).toBeUndefined();
  return entries.flatMap(({ event }) => (event.type === 'lock.step' ? [event] : []));
}

test.each(OBJECTS)('on a %s, T1 waits and T2 then closes the cycle', (object) => {
  const steps = stepsOf(upgrade(object));
  const waits = steps.filter(({ step }) => step.outcome === 'waiting');
  expect(waits).toEqual(steps.slice(-2));
  expect(waits).toMatchObject([
    { transaction: 0, view: { deadlock: undefined } },
    { transaction: 1, view: { deadlock: { victim: 1 } } },
  ]);
});

test.each(OBJECTS)('with the fix for a %s, both commit, and no lock holder waits', (object) => {
  const steps = stepsOf(upgrade(object, true));
  expect(steps.at(-1)?.view.progress.map(({ status }) => status)).toEqual([
    'committed',
    'committed',
  ]);
  const waits = steps.filter(({ step }) => step.outcome === 'waiting');
  expect(waits).toMatchObject(object === 'gap' ? [] : [{ view: { held: [{ transaction: 0 }] } }]);
});
