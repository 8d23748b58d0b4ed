// A naive client of the chapter's cluster commits each new balance in a separate transaction, and
// may crash between them. Another client adds up the balances.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import type { DatabaseAction } from '../../../systems/database/actions.ts';
import {
  ACCOUNTS,
  AUDIT,
  auditedTotal,
  balanceOn,
  commandOf,
  PAYER,
  replicasOf,
  SETUP,
} from './bank.ts';
import { stopTheLog as bank } from './stop-scenario.ts';

const [DEBIT, CREDIT] = ACCOUNTS.map(({ key, newBalance }) =>
  commandOf(PAYER, { run: 'put', key, value: String(newBalance) }, 50),
);

function auditAfter(...actions: DatabaseAction[]) {
  const { state } = resultOfRun(bank, [...SETUP, ...actions, AUDIT]);
  const [ann, bob] = ACCOUNTS.map(({ key }) => balanceOn(state, replicasOf(state, key)[0]!, key));
  return { ann, bob, total: Number(auditedTotal(state)) };
}

export const RUNS = recorded('what-if/commit', () =>
  [true, false].map((crashes) => ({
    crashes,
    before: auditAfter(),
    between: auditAfter(DEBIT!),
    after: auditAfter(DEBIT!, crashes ? { do: 'crash', node: PAYER } : CREDIT!),
  })),
);
