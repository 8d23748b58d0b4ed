import { expect, test } from 'vitest';
import {
  committed,
  firstFollows,
  type Place,
} from '../../../../src/chapters/distribution/commit/facts.ts';
import { stopTheLog } from '../../../../src/chapters/distribution/commit/stuck-scenario.ts';
import {
  ANN,
  BOB,
  balancesOf,
  countedIn,
  killed,
  killIn,
  MOMENTS,
  PAYER,
  SUM,
  transfer,
  transferIn,
  VICTIMS,
} from '../../../../src/chapters/distribution/commit/transfer-scenario.ts';
import { madeBy } from '../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { moneyIn } from '../../../../src/kit/worlds/database/state.ts';

test('the figures rewind', { tags: 'extended' }, () => {
  checkRewind(transfer);
  checkRewind(stopTheLog);
});

test.each(VICTIMS)(
  'killing node %i after any message preserves the total balance',
  { tags: 'extended' },
  (victim) => {
    const asked = MOMENTS.findLastIndex(({ node }) => node === PAYER);
    for (const [index, moment] of MOMENTS.entries()) {
      const actions = killed(victim, moment);
      const { state, error } = madeBy(transfer, actions);
      const where = `after message ${index + 1}`;
      expect(error, where).toBeUndefined();
      expect(countedIn(state), where).toBe(`${SUM}`);
      // Only the client can leave without having asked for anything.
      expect(transferIn(state) !== undefined, where).toBe(victim !== PAYER || index >= asked);
      expect(killIn(actions)).toEqual({ victim, moment: index });
    }
  },
);

function stateAt({ actions, cursor }: Place) {
  const { entries } = run(transfer, { ...scriptOf(transfer), actions });
  return entries.slice(0, cursor).reduce(transfer.project, transfer.initial);
}

test('a transaction commits before any storage server learns of it, and one learns first', () => {
  const balances = (place: Place) =>
    [ANN, BOB].flatMap((key) => balancesOf(stateAt(place), key).map(({ balance }) => balance));
  expect(moneyIn(stateAt(committed))).toBe(SUM);
  expect(transferIn(stateAt(committed))).toBeDefined();
  expect(balances(committed)).toEqual([100, 100, 100, 100]);
  const some = balances(firstFollows).filter((balance) => balance !== 100);
  expect(some).toHaveLength(1);
});
