// What the tape draws: the coordinators' log, who follows it, and transactions on it.
//
//     k read as of 43 |──────────────────►|
//       | 42 | 43 | 44 | 45 | 46 | 47 |
//     S1 ───────────►                          storage server S1 has applied it up to 44
//
// A transaction is committed as soon as its entry is applied: that is read from the log, and not
// from what its client has heard.

import type { NodeView } from '../../../projections/cluster-node.ts';
import { coordinatorsIn, type DatabaseState, storageIn, type VersionView } from './state.ts';

/** One version: an entry of the log. */
export interface TapeEntry {
  readonly version: number;
  /** A few letters: `transfer`, `floor`. */
  readonly label: string;
  /**
   * `appended`: it isn't known yet whether a majority of the coordinators has it, so it may still
   * vanish. Of a transaction that was decided: `committed` or `refused`. `other`: the rest.
   */
  readonly state: 'appended' | 'committed' | 'refused' | 'other';
}

/** How far a storage server has followed the log. */
export interface TapeHand {
  readonly node: number;
  readonly version: number;
  readonly isDown?: boolean;
}

export interface TapeTransaction {
  /** The same as long as the transaction is the same. */
  readonly key: string | number;
  /** Whose it is. */
  readonly client: number;
  /** 0: it read nothing. */
  readonly readVersion: number;
  /** Absent while it is open. `read`: it wrote nothing, and stands where it read. */
  readonly end?: { readonly outcome: 'committed' | 'refused' | 'read'; readonly version: number };
}

export interface TapeView {
  readonly entries: readonly TapeEntry[];
  readonly hands: readonly TapeHand[];
  readonly transactions: readonly TapeTransaction[];
}

/** @param shown how many transactions, the newest ones */
export function tapeOf(state: DatabaseState, shown = 3): TapeView {
  const hands = storageIn(state)
    .filter(({ machine }) => machine !== 'off')
    .map(({ node, applied, machine }) => ({ node, version: applied, isDown: machine === 'down' }));
  const entries = [...state.log.map((entry) => decided(state, entry)), ...appended(state)];
  const begun = state.transactions.filter(({ readVersion }) => readVersion !== undefined);
  const transactions = begun.slice(-shown).map((one) => transactionOf(state, one));
  return { entries, hands, transactions };
}

function decided({ transactions }: DatabaseState, entry: VersionView): TapeEntry {
  const { version, record, outcome, transaction } = entry;
  if (record !== 'commit') return { version, label: record, state: 'other' };
  const known = transactions.find(
    ({ client, id }) => client === transaction?.client && id === transaction.id,
  );
  // It was asked for before, and has had its answer: nothing is written.
  if (outcome === 'done' && entry.writes.length === 0)
    return { version, label: 'repeated', state: 'other' };
  const isCommitted = outcome === 'done';
  return { version, label: known?.call ?? record, state: isCommitted ? 'committed' : 'refused' };
}

/** What the newest leader has in its log, and no coordinator has applied. */
function appended(state: DatabaseState): TapeEntry[] {
  const leads = ({ role, machine }: NodeView) => role === 'leader' && machine !== 'down';
  const [leader] = coordinatorsIn(state)
    .filter(leads)
    .sort((a, b) => b.term - a.term);
  const { entries = [] } = leader?.log ?? {};
  return entries
    .filter(({ index }) => index > state.version)
    .map(({ index, kind }) => ({
      version: index,
      label: kind === 'command' ? '?' : kind,
      state: 'appended',
    }));
}

function transactionOf(
  { log }: DatabaseState,
  one: DatabaseState['transactions'][number],
): TapeTransaction {
  const { client, id, readVersion = 0, outcome, version, endedAtTicks = 0 } = one;
  const open = { key: `${client}.${id}`, client, readVersion };
  const entry = log.findLast(
    ({ transaction }) => transaction?.client === client && transaction.id === id,
  );
  if (entry !== undefined)
    return { ...open, end: { outcome: 'committed', version: entry.version } };
  if (outcome === 'committed') return { ...open, end: { outcome: 'read', version } };
  if (outcome !== 'conflict') return open;
  // The entry of a refused one doesn't say whose it was: it is the last before its client heard.
  const refused = log.findLast(
    ({ record, outcome: told, atTicks }) =>
      record === 'commit' && told !== 'done' && atTicks <= endedAtTicks,
  );
  return refused ? { ...open, end: { outcome: 'refused', version: refused.version } } : open;
}
