// Describes the state of a cluster in one sentence, with which an action's narration ends.

import { majority } from '../../kit/engine.ts';
import { withLetters } from '../../kit/events/violation-text.ts';
import type { StepDraft } from '../../kit/play/steps.ts';
import { letterOf, lettersText } from '../../kit/text/nodes.ts';
import { sentence } from '../../kit/text/sentence.ts';
import type { NodeView } from './projection/node.ts';
import { leadersOf, type RaftState, type ViolationView } from './projection/state.ts';

/** The longest violation that a sentence spells out. The figure shows the full text as well. */
const VIOLATION_CHARACTERS_MAX = 120;

/** Returns the names by which a step highlights these nodes. */
export function partsOf(ids: readonly number[]): string[] {
  return ids.map((id) => `node-${id}`);
}

/** Returns the candidates of the newest term. */
export function candidatesOf({ nodes, terms }: RaftState): NodeView[] {
  return nodes.filter(({ role, term }) => role === 'candidate' && term === terms.at(-1)?.term);
}

/** Describes the cluster's leader, or the reason that it has no working one. */
export function situationOf(state: RaftState): StepDraft {
  const trouble = troubleOf(state);
  if (trouble) return trouble;
  const leader = leadersOf(state)[0] as NodeView;
  const { reached, voters } = reachOf(state, leader);
  const count = reached === voters ? 'every voter' : `${reached} of the ${voters} voters`;
  return {
    caption: sentence`${letterOf(leader.id)} is the ${{ concept: 'leader' }} in term ${leader.term} and can reach ${count}, so it can commit writes.`,
    focus: partsOf([leader.id]),
    code: 'summary',
  };
}

/** Explains why the cluster does not have exactly one working leader, if it does not. */
export function troubleOf(state: RaftState): StepDraft | undefined {
  const leaders = leadersOf(state);
  const [leader, rival] = leaders;
  const focus = partsOf(leaders.map(({ id }) => id));
  if (state.violation) return { ...violationStep(state.violation), focus, code: 'sim.violation' };
  if (!leader) return { ...leaderlessStep(state), code: 'summary' };
  const caption = rival ? rivalryText(leader, rival) : handicapText(state, leader);
  return caption === undefined ? undefined : { caption, focus, code: 'summary' };
}

function violationStep({ invariant, message }: ViolationView): StepDraft {
  const full = `${invariant}: ${withLetters(message)}.`;
  const text = full.length <= VIOLATION_CHARACTERS_MAX ? full : `${invariant}, so the run stops.`;
  return { caption: [{ concept: 'corrupt', text: 'Violation' }, ` of ${text}`] };
}

function rivalryText(leader: NodeView, rival: NodeView): string {
  const [newer, older] = [letterOf(leader.id), letterOf(rival.id)];
  return leader.term === rival.term
    ? `${newer} and ${older} both consider themselves the leader of term ${leader.term}.`
    : `${newer} leads term ${leader.term}. ${older} hasn’t learned of that term, so it still considers itself the leader.`;
}

function handicapText(state: RaftState, leader: NodeView): string | undefined {
  const letter = letterOf(leader.id);
  const { reached, voters, hasQuorum } = reachOf(state, leader);
  if (leader.machine === 'paused')
    return `The leader, ${letter}, is paused and sends no heartbeats.`;
  if (leader.diskStuck) return `${letter} is still the leader, but its disk can’t store any entry.`;
  if (!hasQuorum)
    return `${letter} still considers itself the leader, but ${reached} of ${voters} voters can’t form a quorum, so it can’t commit anything.`;
  const newest = Math.max(...state.nodes.map(({ term }) => term));
  return newest > leader.term
    ? `${letter} still leads term ${leader.term}, but another server has reached term ${newest}. ${letter} will step down if it learns of that term.`
    : undefined;
}

function leaderlessStep(state: RaftState): StepDraft {
  const all = partsOf(state.nodes.map(({ id }) => id));
  const candidates = candidatesOf(state).map(({ id }) => id);
  const term = state.terms.at(-1)?.term;
  const isStuck =
    state.nodes.some(({ configuration }) => configuration) &&
    !state.nodes.some((node) => node.machine === 'up' && reachOf(state, node).hasQuorum);
  if (isStuck)
    return {
      caption:
        'No majority of the voters is running and connected, so no election can succeed until that changes.',
      focus: all,
    };
  if (candidates.length === 0)
    return {
      caption: 'There is no leader, so the next server to time out will start an election.',
      focus: all,
    };
  const verb = candidates.length > 1 ? 'are competing for' : 'is still collecting';
  return {
    caption: `There is no leader yet: ${lettersText(candidates)} ${verb} the votes of term ${term}.`,
    focus: partsOf(candidates),
  };
}

/** Counts the working voters, including the server itself, that it can exchange messages with. */
export function reachOf({ nodes, network }: RaftState, { id, configuration }: NodeView) {
  const { voters = [], outgoing = [] } = configuration ?? {};
  const isCut = (peer: number) =>
    peer !== id && network.severed.some((link) => link.includes(id) && link.includes(peer));
  const working = nodes.filter((one) => one.machine === 'up' && !one.diskStuck && !isCut(one.id));
  const countIn = (ids: readonly number[]) => working.filter((one) => ids.includes(one.id)).length;
  const isMajority = (ids: readonly number[]) =>
    ids.length > 0 && countIn(ids) >= majority(ids.length);
  const all = [...new Set([...voters, ...outgoing])];
  return {
    reached: countIn(all),
    voters: all.length,
    hasQuorum: isMajority(voters) && (outgoing.length === 0 || isMajority(outgoing)),
  };
}
