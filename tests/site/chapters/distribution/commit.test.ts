import { expect, test } from 'vitest';
import {
  ACCOUNTS,
  AUDIT,
  auditedTotal,
  balanceOn,
  commitVersion,
  PAYER,
  replicasOf,
  SERVERS,
  SETUP,
  TOTAL_BALANCE,
  TRANSFER,
} from '../../../../src/chapters/distribution/commit/bank.ts';
import { crashTransfer } from '../../../../src/chapters/distribution/commit/crash-scenario.ts';
import { stopTheLog } from '../../../../src/chapters/distribution/commit/stop-scenario.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { ms } from '../../../../src/kit/text/time.ts';
import type { DatabaseState } from '../../../../src/systems/database/state.ts';

const balancesIn = (state: DatabaseState) =>
  ACCOUNTS.flatMap(({ key }) => replicasOf(state, key).map((node) => balanceOn(state, node, key)));

/** Returns the transfer's simulation steps that send messages, and the events up to each. */
function sendingSteps(): { node: number; events: number }[] {
  const { entries } = resultOfRun(stopTheLog, [...SETUP, TRANSFER]);
  const first = resultOfRun(stopTheLog, SETUP).entries.length;
  const last = entries.findLastIndex(({ event }) => event.type === 'storage.apply');
  const steps = new Map<string, { node: number; events: number }>();
  for (const { event, index, node, timeTicks } of entries.slice(first, last + 1))
    if (event.type === 'net.send')
      steps.set(`${node} ${timeTicks}`, { node, events: index + 1 - first });
  return [...steps.values()];
}

test.each([PAYER, ...SERVERS])(
  'killing node %i after any message preserves the total balance',
  { tags: 'extended' },
  (node) => {
    const steps = sendingSteps();
    expect(steps.length).toBeGreaterThan(10);
    const request = steps.findLastIndex((step) => step.node === PAYER);
    // The other servers need time to detect the loss of a coordinator.
    const crash = { do: 'crash', node, forTicks: ms(node <= 3 ? 1_200 : 300) } as const;
    for (const [index, { events }] of steps.entries()) {
      const { state, error } = resultOfRun(stopTheLog, [
        ...SETUP,
        { ...TRANSFER, events },
        crash,
        AUDIT,
      ]);
      const where = `after message ${index + 1}`;
      expect(error, where).toBeUndefined();
      expect(auditedTotal(state), where).toBe(`${TOTAL_BALANCE}`);
      // The transfer is dropped only if the client crashes before it sends its commit request.
      expect(commitVersion(state) !== undefined, where).toBe(node !== PAYER || index >= request);
    }
  },
);

test('a transaction commits before any storage server learns of it', () => {
  const { entries } = resultOfRun(crashTransfer, crashTransfer.script);
  const { database } = entries
    .slice(0, entries.findIndex(({ event }) => event.type === 'transfer.commit') + 1)
    .reduce(crashTransfer.project, crashTransfer.initial);
  expect(commitVersion(database)).toBeDefined();
  expect(balancesIn(database)).toEqual([100, 100, 100, 100]);
});

test('one storage server applies the transfer before the others', () => {
  let state = stopTheLog.initial;
  const changed = resultOfRun(stopTheLog, [...SETUP, TRANSFER]).entries.map((entry) => {
    state = stopTheLog.project(state, entry);
    return balancesIn(state).filter((balance) => balance === 70 || balance === 130).length;
  });
  expect(changed).toContain(1);
});
