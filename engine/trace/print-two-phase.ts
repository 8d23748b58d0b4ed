// Formats the trace events of two-phase commit as text.

import type { Balance, TwoPhaseEvent } from './events-two-phase.ts';

type Printers = {
  readonly [T in TwoPhaseEvent['type']]: (event: Extract<TwoPhaseEvent, { type: T }>) => string;
};

/** The formatter for each event type, which omits the type itself; see print.ts. */
export const TWO_PHASE_PRINTERS: Printers = {
  'two-phase.ask': (e) => `request ${e.request} ${transfer(e)}`,
  'two-phase.answer': (e) => `request ${e.request} ${e.outcome}`,
  'two-phase.coordinate': (e) => `run ${e.run} committed [${e.committed.join(' ')}]`,
  'two-phase.begin': (e) =>
    `${e.transaction} ${transfer(e)} client ${e.client} request ${e.request} participants [${e.participants.join(' ')}]`,
  'two-phase.decide': (e) => `${e.transaction} ${verdict(e)}: ${e.reason}`,
  'two-phase.commit': (e) => `${e.transaction}`,
  'two-phase.end': (e) => `${e.transaction}`,
  'two-phase.recover': (e) => `${accounts(e)} in doubt [${e.inDoubt.join(' ')}]`,
  'two-phase.prepare': (e) => `${e.transaction} locked [${e.locked.join(' ')}]`,
  'two-phase.vote': (e) =>
    `${e.transaction} ${e.refusal === undefined ? 'yes' : `no: ${e.refusal}`}`,
  'two-phase.inquire': (e) => `${e.transaction}`,
  'two-phase.apply': (e) => `${e.transaction} ${verdict(e)} ${accounts(e)}`,
};

function transfer(e: { readonly from: number; readonly to: number; readonly amount: number }) {
  return `${e.amount} from ${e.from} to ${e.to}`;
}

function verdict({ commit }: { readonly commit: boolean }): string {
  return commit ? 'commit' : 'abort';
}

/** Formats balances and locks as `101=70 102=100 locked [102]`. */
function accounts(e: {
  readonly balances: readonly Balance[];
  readonly locked: readonly number[];
}) {
  const balances = e.balances.map(([account, amount]) => `${account}=${amount}`);
  return `${balances.join(' ')} locked [${e.locked.join(' ')}]`;
}
