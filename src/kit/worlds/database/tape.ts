// The view model of the tape: the coordinators' log, its followers, and recent transactions.
//
//     k read as of 43 |──────────────────►|
//       | 42 | 43 | 44 | 45 | 46 | 47 |
//     S1 ───────────►                          storage server S1 has applied it up to 44
//
// A transaction is shown as committed as soon as its entry is applied, even if its client has not
// received the response.

import type { NodeView } from '../projections/cluster-node.ts';
import { coordinatorsIn, type DatabaseState, storageIn, type VersionView } from './state.ts';

/** One version, which is one log entry. */
export interface TapeEntry {
  readonly version: number;
  /** A short label, such as `transfer` or `floor`. */
  readonly label: string;
  /**
   * `appended` means that the entry is not known to be on a majority of the coordinators, so it can
   * still be lost. A decided transaction is `committed` or `refused` (aborted). Any other entry is
   * `other`.
   */
  readonly state: 'appended' | 'committed' | 'refused' | 'other';
}

/** A pointer to a storage server's applied version. */
export interface TapeHand {
  readonly node: number;
  readonly version: number;
  readonly isDown?: boolean;
}

export interface TapeTransaction {
  /** A stable identity for the transaction. */
  readonly key: string | number;
  readonly client: number;
  /** 0 if the transaction read nothing. */
  readonly readVersion: number;
  /** Absent while the transaction is open. A read-only one (`read`) ends at its read version. */
  readonly end?: { readonly outcome: 'committed' | 'refused' | 'read'; readonly version: number };
}

export interface TapeView {
  readonly entries: readonly TapeEntry[];
  readonly hands: readonly TapeHand[];
  readonly transactions: readonly TapeTransaction[];
}

/** @param shown the number of recent transactions to include */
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
  // A duplicate of an earlier commit request writes nothing.
  if (outcome === 'done' && entry.writes.length === 0)
    return { version, label: 'repeated', state: 'other' };
  const isCommitted = outcome === 'done';
  return { version, label: known?.call ?? record, state: isCommitted ? 'committed' : 'refused' };
}

/** Returns the entries in the newest leader's log that no coordinator has applied. */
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
  // An aborted entry does not identify its transaction, so use the last one before the response.
  const refused = log.findLast(
    ({ record, outcome: told, atTicks }) =>
      record === 'commit' && told !== 'done' && atTicks <= endedAtTicks,
  );
  return refused ? { ...open, end: { outcome: 'refused', version: refused.version } } : open;
}
