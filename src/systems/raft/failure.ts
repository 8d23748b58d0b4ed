// Judges a run of a cluster figure on an edited engine (kit/play/trial.ts).
//
//     broken   the first violation of Raft's invariants
//     harm     two leaders in one term, a read that is not linearizable, or a server that halts
//
// The checkers read the events after the run, so a violation does not stop the simulation. A run
// that is safe is then checked for progress (stall.ts).

import {
  ClientHistory,
  checkLinearizable,
  majority,
  RaftInvariants,
  type Recorded,
  type Violation,
  type WorldEvent,
} from '../../kit/engine.ts';
import { withLetters } from '../../kit/events/violation-text.ts';
import type { Run } from '../../kit/play/history.ts';
import type { Failure, Finding, Trial } from '../../kit/play/trial.ts';
import { capitalize } from '../../kit/text/format.ts';
import { letterOf, lettersText } from '../../kit/text/nodes.ts';
import type { RaftAction } from './actions.ts';
import { contextOf } from './failure-context.ts';
import { entryAt } from './projection/log.ts';
import { leadersOf, nodeOf, type RaftState } from './projection/state.ts';
import type { RaftScenario } from './scenario.ts';
import { partsOf } from './situation.ts';
import { stallOf } from './stall.ts';
import type { RaftWorld } from './world.ts';

export type RaftTrial = Trial<RaftWorld, RaftAction, RaftState, WorldEvent>;

type Entry = Recorded<WorldEvent>;
type Description = Omit<Finding, 'cursor'>;

/** The opening drawings show these violations. Any other needs the Logs tab. */
const DRAWN: readonly Violation['invariant'][] = [
  'one vote a term',
  'election safety',
  'commit by a quorum',
];

export function raftFailure(
  scenario: RaftScenario,
  run: Run<RaftAction, WorldEvent>,
): Failure | undefined {
  const failure = safetyFailure(scenario, run) ?? stallOf(scenario, run);
  return failure && { ...failure, context: contextOf(scenario, run.entries, failure) };
}

function safetyFailure(
  scenario: RaftScenario,
  run: Run<RaftAction, WorldEvent>,
): Failure | undefined {
  const invariants = new RaftInvariants();
  const clients = new ClientHistory();
  let state = scenario.initial;
  let failure: Failure | undefined;
  let isAboutWrite = false;
  for (const entry of run.entries) {
    const cursor = entry.index + 1;
    state = scenario.project(state, entry);
    clients.see(entry);
    const violation = invariants.see(entry);
    if (!violation) continue;
    // A leader first commits its no-op, which the drawing omits. The client's write explains more.
    if (!isAboutWrite && violation.invariant === 'commit by a quorum') {
      isAboutWrite = commitsWriteEarly(entry, state);
      if (isAboutWrite) failure = undefined;
    }
    failure ??= {
      broken: { cursor, ...brokenRule(violation, entry, run.entries, state) },
      tab: DRAWN.includes(violation.invariant) ? 'stage' : 'logs',
    };
    const harm = twoLeaders(entry, state) ?? wrongRead(entry, state, clients);
    if (harm) return { ...failure, harm: { cursor, ...harm } };
    const halted = halt(entry, state);
    if (halted) return { ...failure, harm: { cursor, ...halted }, tab: 'logs' };
  }
  return failure;
}

/** Returns the servers that have an entry on disk. */
function holdersOf(
  { nodes }: RaftState,
  { index, term }: { index: number; term: number },
): number[] {
  return nodes.flatMap(({ id, log }) => {
    const copy = entryAt(log, index);
    return copy?.persisted && copy.term === term ? id : [];
  });
}

function commitsWriteEarly({ node, event }: Entry, state: RaftState): boolean {
  const server = nodeOf(state, node);
  if (event.type !== 'raft.commit' || server?.role !== 'leader') return false;
  const isWrite = entryAt(server.log, event.index)?.kind === 'command';
  return isWrite && holdersOf(state, event).length < majority(state.nodes.length);
}

function brokenRule(
  { invariant, message, entries: evidence }: Violation,
  { node, event }: Entry,
  entries: readonly Entry[],
  state: RaftState,
): Description {
  const name = letterOf(node);
  const about = (sentence: string) => ({ sentence, focus: partsOf([node]) });
  if (event.type === 'raft.vote') {
    const earlier = entries[evidence[0] as number]?.event;
    const first = earlier?.type === 'raft.vote' ? letterOf(earlier.candidate) : 'itself';
    const reason = invariant === 'one vote a term' ? `voted for ${first}` : 'reached a later term';
    const vote = `${name} votes for ${letterOf(event.candidate)} in term ${event.term}`;
    return about(`${vote}, although it has already ${reason}.`);
  }
  if (event.type === 'raft.role' && invariant === 'leader completeness') {
    const index = Math.max(...state.nodes.map(({ log }) => log.commitIndex));
    return about(
      `${name} becomes the leader of term ${event.term}, although its log lacks the entry that was committed at index ${index}.`,
    );
  }
  if (event.type === 'raft.commit' && invariant === 'commit of the own term')
    return about(
      `${name} commits entry ${event.index} by counting its copies, although the entry is from term ${event.term} and ${name} leads term ${nodeOf(state, node)?.term}.`,
    );
  if (event.type === 'raft.commit' && invariant === 'commit by a quorum') {
    const ids = holdersOf(state, event);
    const stored = ids.length > 0 ? `only ${lettersText(ids)}` : 'no server';
    return about(
      `${name} commits entry ${event.index}, although it is stored on ${stored}. A majority is ${majority(state.nodes.length)} servers.`,
    );
  }
  return about(`${capitalize(withLetters(message))}.`);
}

function twoLeaders({ node, event }: Entry, state: RaftState): Description | undefined {
  if (event.type !== 'raft.role' || event.role !== 'leader') return undefined;
  const rival = leadersOf(state).find(({ id, term }) => id !== node && term === event.term);
  if (!rival) return undefined;
  const votes = state.terms.find(({ term }) => term === event.term)?.votes ?? [];
  const votersFor = (leader: number) =>
    votes.flatMap(([voter, candidate]) => (candidate === leader ? voter : [])).toSorted();
  const common = votersFor(node).filter((voter) => votersFor(rival.id).includes(voter));
  const reason = common.length > 0 ? `, because ${lettersText(common)} voted for both` : '';
  return {
    sentence: `${lettersText([rival.id, node].toSorted())} are both leaders of term ${event.term}. Each has counted a majority${reason}.`,
    focus: partsOf([rival.id, node]),
  };
}

function wrongRead(
  { node, event }: Entry,
  { operations }: RaftState,
  clients: ClientHistory,
): Description | undefined {
  if (event.type !== 'client.return') return undefined;
  if (checkLinearizable(clients.operations()).verdict !== 'not linearizable') return undefined;
  const { key, attempts } = operations.at(-1) ?? {};
  const write = operations.findLast(
    (one) => one.call === 'put' && one.key === key && one.outcome === 'ok',
  );
  const server = attempts?.at(-1)?.to ?? 0;
  const read = `The client reads ${key} from ${letterOf(server)} and gets ${event.value ?? 'nothing'}.`;
  const isLost = write && write.value !== event.value;
  return {
    sentence: isLost
      ? `${read} The acknowledged write ${key} = ${write.value} is lost.`
      : `${read} That contradicts an earlier read.`,
    focus: partsOf([node, server]),
  };
}

function halt({ node, event }: Entry, state: RaftState): Description | undefined {
  if (event.type !== 'node.fail') return undefined;
  const [leader] = leadersOf(state);
  const reason =
    leader && event.code === 'FERRIS_CORRUPTION'
      ? `the leader, ${letterOf(leader.id)}, has told it to overwrite a committed entry`
      : 'its state is no longer consistent';
  return { sentence: `${letterOf(node)} halts, because ${reason}.`, focus: partsOf([node]) };
}
