// The check for the exercise that loses an entry that never reached a majority.

import { letterOf } from '../../../kit/draw/nodes.ts';
import { FIRST_CLIENT, type Recorded, type WorldEvent } from '../../../kit/engine.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, undecided } from '../../../kit/exercise/verdicts.ts';
import type { ClusterState } from '../../../kit/worlds/projections/cluster.ts';
import { lastIndex } from '../../../kit/worlds/projections/cluster-log.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import type { ClusterResult } from '../../../kit/worlds/raft/scenario.ts';
import { LOSE_STEP_TICKS, loseOne } from './scenario.ts';

export function losesOne({ entries, state }: ClusterResult): Verdict {
  const lost = lostCommand(entries);
  if (lost !== undefined)
    return correct(
      `${letterOf(lost.node)} discarded a durable command at index ${lost.index}, because the leader of a later term had a different entry at that index.`,
    );
  const gaveUp = gaveUpWithNothing(entries, state);
  if (gaveUp !== undefined)
    return undecided(
      `${letterOf(gaveUp)} stepped down after losing its quorum, and it had no entry to lose. Go back and write sooner after isolating it.`,
    );
  const cut = entries.some(({ event }) => event.type === 'net.links' && event.severed.length > 0);
  return undecided(
    cut
      ? 'No entry has been discarded yet. The leader needs an entry that the others don’t have before they elect a new leader. It must then hear from the new leader.'
      : 'So far, everything that was appended is still there.',
  );
}

/** Returns the last leader to step down for lack of a quorum, if all its entries were committed. */
function gaveUpWithNothing(
  entries: ClusterResult['entries'],
  state: ClusterState,
): number | undefined {
  const last = entries.findLast(
    ({ event }) =>
      event.type === 'raft.role' && (event.role === 'leader' || event.reason === 'lost quorum'),
  );
  if (last?.event.type !== 'raft.role' || last.event.role === 'leader') return undefined;
  const log = state.nodes.find(({ id }) => id === last.node)?.log;
  return log && lastIndex(log) <= log.commitIndex ? last.node : undefined;
}

/** Finds the first durable command that a server later discarded. */
export function lostCommand(
  entries: readonly Recorded<WorldEvent>[],
): { readonly node: number; readonly index: number } | undefined {
  const commands = new Map<number, Set<number>>();
  const durable = new Map<number, number>();
  for (const { node, event } of entries) {
    const mine = commands.get(node) ?? new Set<number>();
    if (event.type === 'raft.append')
      for (const [at, kind] of event.kinds.entries())
        if (kind === 'command') commands.set(node, mine.add(event.firstIndex + at));
    if (event.type === 'raft.persisted') durable.set(node, event.lastIndex);
    if (event.type !== 'raft.truncate') continue;
    const lost = [...mine].filter((index) => index > event.lastIndex);
    const index = lost.find((one) => one <= (durable.get(node) ?? 0));
    if (index !== undefined) return { node, index };
    for (const one of lost) mine.delete(one);
  }
  return undefined;
}

/** The solution, as a sequence of the figure's buttons. */
export const LOSE_SOLUTION: readonly ClusterAction[] = [
  ...loseOne.script,
  { do: 'isolate', node: 3, forTicks: LOSE_STEP_TICKS },
  { do: 'put', client: FIRST_CLIENT, key: 'x', value: '1', forTicks: LOSE_STEP_TICKS },
  { do: 'run', ticks: 4 * LOSE_STEP_TICKS },
  { do: 'heal', forTicks: LOSE_STEP_TICKS },
];
