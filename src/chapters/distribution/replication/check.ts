// The checks of the two exercises. An entry on a minority can be lost, and a committed one cannot.

import { ClientHistory, checkLinearizable, FIRST_CLIENT } from '../../../kit/engine.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import { lastIndex } from '../../../systems/raft/projection/log.ts';
import type { RaftResult } from '../../../systems/raft/scenario.ts';
import { keepOne, LOSE_STEP_TICKS, loseOne } from './scenario.ts';

type Entries = RaftResult['entries'];

export function losesOne({ entries, state }: RaftResult): Verdict {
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
function gaveUpWithNothing(entries: Entries, state: RaftResult['state']): number | undefined {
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
  entries: Entries,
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
export const LOSE_SOLUTION: readonly RaftAction[] = [
  ...loseOne.script,
  { do: 'isolate', node: 3, forTicks: LOSE_STEP_TICKS },
  { do: 'put', client: FIRST_CLIENT, key: 'x', value: '1', forTicks: LOSE_STEP_TICKS },
  { do: 'run', ticks: 4 * LOSE_STEP_TICKS },
  { do: 'heal', forTicks: LOSE_STEP_TICKS },
];

/** The number of crashes or link cuts required between the write and the read. */
const FAULTS_WANTED = 3;

export function keepsOne({ entries, state }: RaftResult): Verdict {
  const answered = state.operations.filter(({ outcome }) => outcome === 'ok');
  const reads = answered.filter(({ call }) => call === 'get');
  const history = new ClientHistory();
  for (const entry of entries) history.see(entry);
  if (checkLinearizable(history.operations()).verdict === 'not linearizable')
    return incorrect('An acknowledged write was lost. That is a bug: please report this link.');
  const faultTicks = faultTimes(entries);
  const faultsBetween = (fromTicks = 0, toTicks = Number.POSITIVE_INFINITY) =>
    faultTicks.filter((ticks) => ticks >= fromTicks && ticks <= toTicks).length;
  for (const read of reads) {
    const written = answered.find(({ call, value }) => call === 'put' && value === read.result);
    const faults = written ? faultsBetween(written.returnedAtTicks, read.invokedAtTicks) : 0;
    if (faults >= FAULTS_WANTED)
      return correct(
        `After ${faults} failures, the read still returns ${read.result}. Every leader needed votes from a majority, and every majority includes a server that has the entry.`,
      );
  }
  const written = answered.findLast(({ call }) => call === 'put');
  if (written === undefined)
    return undecided('Write something first, and wait for the acknowledgment.');
  const faults = faultsBetween(written.returnedAtTicks);
  const message =
    faults < FAULTS_WANTED
      ? `${written.key} = ${written.value} is acknowledged. Failures since then: ${faults} of ${FAULTS_WANTED}. Crash or isolate servers.`
      : 'Now let a majority of the servers communicate, and read the key.';
  return undecided(message);
}

/** Returns the times at which a server crashed or a working link was cut. */
function faultTimes(entries: Entries): number[] {
  let severed = new Set<string>();
  const ticks: number[] = [];
  for (const { event, timeTicks } of entries) {
    if (event.type === 'node.crash') ticks.push(timeTicks);
    if (event.type !== 'net.links') continue;
    const now = new Set(event.severed.map(String));
    if (!now.isSubsetOf(severed)) ticks.push(timeTicks);
    severed = now;
  }
  return ticks;
}

const put = { do: 'put', client: FIRST_CLIENT, key: 'x', value: '1', forTicks: 400_000 } as const;
const get = { do: 'get', client: FIRST_CLIENT, key: 'x', forTicks: 400_000 } as const;

export const KEEP_SOLUTION: readonly RaftAction[] = [
  ...keepOne.script,
  put,
  { do: 'crash', node: 3, forTicks: 600_000 },
  { do: 'crash', node: 1, forTicks: 600_000 },
  { do: 'restart', node: 3, forTicks: 400_000 },
  { do: 'crash', node: 2, forTicks: 600_000 },
  { do: 'restart', node: 1, forTicks: 600_000 },
  get,
];
