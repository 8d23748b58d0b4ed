// The check for the catch-up exercise, which allows at most half the bytes that log replication
// would send. The baseline is measured by running the same actions on a cluster that never compacts
// its log.

import type { Verdict } from '../../../kit/exercise/check.ts';
import { resultOfRun } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import { lastIndex } from '../../../systems/raft/projection/log.ts';
import type { RaftState } from '../../../systems/raft/projection/state.ts';
import type { RaftResult } from '../../../systems/raft/scenario.ts';
import { C, catchUp, heal, withoutCompaction, write } from './scenario.ts';

type Entries = RaftResult['entries'];

const COST_MAX_PERCENT = 50;

export function catchesUpCheaply({ entries, state, history }: RaftResult): Verdict {
  const isWhole = state.network.severed.length === 0;
  if (!isWhole) return undecided('C is still partitioned.');
  if (!isCaughtUp(state)) return undecided('C isn’t up to date yet.');
  const bytes = bytesSent(entries);
  if (bytes === 0) return undecided('C hasn’t missed anything.');
  const log = bytesSent(resultOfRun(withoutCompaction(), history.actions).entries);
  const percent = Math.round((100 * bytes) / log);
  const numbers = `${bytes} bytes, or ${percent}% of the ${log} bytes needed without snapshots`;
  const bySnapshot = catchUpEvents(entries).some(
    ({ node, event }) => node === C && event.type === 'raft.snapshot.install',
  );
  if (!bySnapshot) return incorrect(`C caught up from the log, which took ${numbers}.`);
  return percent <= COST_MAX_PERCENT
    ? correct(`Catching up took ${numbers}, because ${savingOf(entries)}.`)
    : incorrect(`Catching up took ${numbers}. The target is at most ${COST_MAX_PERCENT}%.`);
}

/** Explains why the snapshot of this run was smaller than its log. */
function savingOf(entries: Entries): string {
  const keys = entries.flatMap(({ event }) => (event.type === 'client.invoke' ? [event.key] : []));
  return new Set(keys).size < keys.length
    ? 'the overwritten values weren’t sent'
    : 'a snapshot omits the header that each log entry carries';
}

/**
 * Returns the events from the last time the network healed until C has stored everything that it
 * had missed. Later writes are ordinary replication.
 */
function catchUpEvents(entries: Entries): Entries {
  const from = entries.findLastIndex(
    ({ event }) => event.type === 'net.links' && event.severed.length === 0,
  );
  if (from < 0) return [];
  const storedBy = ({ event }: Entries[number]) =>
    event.type === 'raft.persisted' ? event.lastIndex : 0;
  const missed = entries.slice(0, from).reduce((most, one) => Math.max(most, storedBy(one)), 0);
  const to = entries.findIndex((one) => one.node === C && storedBy(one) >= missed);
  return entries.slice(from, to < 0 ? undefined : to);
}

/** Adds up the messages that carry entries or chunks to C while it catches up. */
function bytesSent(entries: Entries): number {
  let bytes = 0;
  for (const { event } of catchUpEvents(entries))
    if (event.type === 'net.send' && event.to === C && ['append', 'snapshot'].includes(event.name))
      bytes += event.sizeBytes;
  return bytes;
}

/** Reports whether all servers have committed the same log and have the same state hash. */
export function isCaughtUp({ nodes }: RaftState): boolean {
  const [first] = nodes;
  return nodes.every(
    ({ log, stateHash }) =>
      lastIndex(log) === lastIndex(first?.log ?? log) &&
      log.commitIndex === lastIndex(log) &&
      stateHash === first?.stateHash,
  );
}

export const SOLUTION: readonly RaftAction[] = [...catchUp.script, write, write, write, heal];
