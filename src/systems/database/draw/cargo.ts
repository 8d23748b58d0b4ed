// Works out what a message carries, so that the map can draw transfers and hide housekeeping.
//
//     client ──propose──> leader ──append──> followers       pending
//                         leader ──versions──> storage       committed
//                         leader ──decided──> client         committed or aborted

import { isClient } from '../../../kit/text/nodes.ts';
import type { MessageView } from '../../raft/projection/network.ts';
import type { DatabaseState, TransactionName } from '../state.ts';

export interface Cargo {
  readonly kind: 'pending' | 'committed' | 'aborted' | 'read' | 'vote' | 'copy' | 'housekeeping';
  readonly label: string;
  readonly transaction?: TransactionName | undefined;
}

/** The fields of a message that determine where it is drawn. */
export type Transit = Pick<
  MessageView,
  'from' | 'to' | 'sentAtTicks' | 'arrivesAtTicks' | 'endedAtTicks' | 'fate' | 'reason'
>;

/** The amount of an attempt's transfer. */
interface Amount extends TransactionName {
  readonly amount: number;
}

const HOUSEKEEPING: Cargo = { kind: 'housekeeping', label: '' };

export function cargoOf(
  message: MessageView,
  state: DatabaseState,
  amounts: readonly Amount[],
): Cargo {
  const { name, note, from, to } = message;
  const coin = (kind: Cargo['kind'], transaction: TransactionName | undefined): Cargo => {
    const known = amounts.find(({ id }) => id === transaction?.id);
    return { kind, label: `$${known?.amount ?? ''}`, transaction };
  };
  if (message.kind === 'election') return { kind: 'vote', label: message.isReply ? '' : 'vote?' };
  if (name === 'read' || name === 'page') {
    if (isClient(from) || isClient(to)) return { kind: 'read', label: '' };
    return name === 'page' ? { kind: 'copy', label: 'copy' } : HOUSEKEEPING;
  }
  if (name === 'propose' && note.startsWith('commit'))
    return coin('pending', readerOf(state, note, from));
  if (name === 'append') {
    const call = appendedCommit(state, note);
    return call === undefined ? HOUSEKEEPING : coin('pending', readerOf(state, call));
  }
  if (name === 'versions') {
    const version = deliveredCommit(state, note, to);
    return version === undefined ? HOUSEKEEPING : coin('committed', version.transaction);
  }
  return name === 'decided' ? decisionOf(state, note) : HOUSEKEEPING;
}

const numbersIn = (note: string): number[] => (note.match(/\d+/g) ?? []).map(Number);

/** Finds the attempt behind a note such as `commit, read as of 54`. */
function readerOf(
  state: DatabaseState,
  note: string,
  sender?: number,
): TransactionName | undefined {
  const [version] = numbersIn(note);
  return state.transactions.findLast(
    ({ client, readVersion }) => readVersion === version && client === (sender ?? client),
  );
}

/** Returns the note of a commit among the entries of `term 1, entry 58, commit 57`. */
function appendedCommit({ cluster }: DatabaseState, note: string): string | undefined {
  const [first = 0, last = first] = numbersIn(/entr[^,]*/.exec(note)?.[0] ?? '');
  return cluster.commands.findLast(
    ({ index, call }) => first <= index && index <= last && call.startsWith('commit'),
  )?.call;
}

/** Returns a version in `54 to 56` that writes to one of the server's replicas. */
function deliveredCommit({ log, ranges }: DatabaseState, note: string, server: number) {
  const [after = 0, upTo = 0] = numbersIn(note);
  const isHeld = ({ key }: { readonly key: string }): boolean =>
    ranges.findLast(({ start }) => start <= key)?.copies.some(({ node }) => node === server) ??
    false;
  return log.findLast(
    ({ version, writes }) => after < version && version <= upTo && writes.some(isHeld),
  );
}

function decisionOf({ log }: DatabaseState, note: string): Cargo {
  const [at] = numbersIn(note);
  const entry = log.findLast(({ version }) => version === at);
  if (entry?.record !== 'commit') return HOUSEKEEPING;
  if (entry.outcome !== 'done') return { kind: 'aborted', label: 'retry' };
  return { kind: 'committed', label: 'OK', transaction: entry.transaction };
}
