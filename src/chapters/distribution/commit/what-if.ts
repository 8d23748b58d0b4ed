// A naive client of the chapter's cluster commits each new balance in a separate transaction, and
// crashes after `sent` of them. Another client then adds up the balances.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { recorded } from '../../../kit/recorded.ts';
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

const REQUESTS = ACCOUNTS.map(({ key, newBalance }) =>
  commandOf(PAYER, { run: 'put', key, value: String(newBalance) }, 50),
);

function transfer(sent: number) {
  const crash = { do: 'crash', node: PAYER } as const;
  const { state } = resultOfRun(bank, [...SETUP, ...REQUESTS.slice(0, sent), crash, AUDIT]);
  const replicas = ACCOUNTS.map(({ key }) =>
    replicasOf(state, key).map((node) => ({ node, balance: balanceOn(state, node, key) })),
  );
  return { sent, replicas, total: Number(auditedTotal(state)) };
}

export const RUNS = recorded('what-if/commit', () => [0, 1, 2].map(transfer));
