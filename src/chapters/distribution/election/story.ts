// The buttons and the narration of the election drawing.

import type { ActionButton } from '../../../kit/play/scenario.ts';
import type { StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/text/format.ts';
import { letterOf, lettersText } from '../../../kit/text/nodes.ts';
import { ms, msText } from '../../../kit/text/time.ts';
import { isAtOnce, type RaftAction } from '../../../systems/raft/actions.ts';
import { withEnding } from '../../../systems/raft/ending.ts';
import { linkMove } from '../../../systems/raft/moves.ts';
import { eventSteps, type RaftPassage } from '../../../systems/raft/narrate.ts';
import type { NodeView } from '../../../systems/raft/projection/node.ts';
import { leadersOf, nodeOf, type RaftState } from '../../../systems/raft/projection/state.ts';
import { restartButton } from '../../../systems/raft/scene.ts';
import { candidatesOf, partsOf, reachOf, troubleOf } from '../../../systems/raft/situation.ts';

/** Enough for a timeout and an election, even after one split vote. */
const FOR_TICKS = ms(600);
const ELECTING =
  'There is no leader. A server that times out starts a new term, and needs 3 of the 5 votes to win.';

/** The clock slows down for messages, which take a twentieth of a timeout. */
export function ticksPerMsIn({ network }: RaftState): number {
  const flying = network.messages.filter(({ fate }) => fate === 'flying');
  return ms(1) / (flying.some(({ kind, isReply }) => kind === 'election' || !isReply) ? 100 : 15);
}

export function buttonsOf(state: RaftState): ActionButton<RaftAction>[] {
  const [leader] = leadersOf(state);
  return [
    {
      label: 'Crash the leader',
      action: { do: 'crash', node: leader?.id ?? 0, forTicks: FOR_TICKS },
      kind: 'fault',
      unavailable: leader ? undefined : 'There is currently no leader.',
    },
    state.network.severed.length > 0
      ? { action: { do: 'heal', forTicks: FOR_TICKS }, isSuggested: true }
      : restartButton(state, FOR_TICKS),
  ];
}

/** Returns the actions on one server. */
export function serverButtons(state: RaftState, node: number): ActionButton<RaftAction>[] {
  const name = letterOf(node);
  const { label, action, isCutOff } = linkMove(state, node);
  const isDown = nodeOf(state, node)?.machine === 'down';
  return [
    isDown
      ? { label: `Restart ${name}`, action: { do: 'restart', node, forTicks: FOR_TICKS } }
      : {
          label: `Crash ${name}`,
          action: { do: 'crash', node, forTicks: FOR_TICKS },
          kind: 'fault',
        },
    {
      label: `${label} ${name}`,
      action: { ...action, forTicks: FOR_TICKS },
      kind: isCutOff ? undefined : 'fault',
    },
  ];
}

/** Lists the servers whose votes a candidate has counted in its term. */
export function votersOf({ terms }: RaftState, { id, term }: NodeView): number[] {
  const votes = terms.find((one) => one.term === term)?.votes ?? [];
  return votes.filter(([, candidate]) => candidate === id).map(([voter]) => voter);
}

/** Returns the words inside a server. A vote is only "sent" until its candidate has counted it. */
export function statusOf(state: RaftState, node: NodeView): string {
  const { id, machine, role, term, vote, votePersisted, votes, leader } = node;
  if (machine === 'down' || machine === 'off') return machine;
  if (role === 'candidate' && candidatesOf(state).length > 1) return `has ${plural(votes, 'vote')}`;
  if (role !== 'follower' || !vote || vote === id || leader) return role;
  const counted = state.terms.find((one) => one.term === term)?.votes ?? [];
  if (counted.some(([voter]) => voter === id)) return `voted for ${letterOf(vote)}`;
  return votePersisted ? 'vote sent' : 'saving vote';
}

/** The immediate effect of a press is never a detail, because it is the clock's first caption. */
export function narrate(passage: RaftPassage): StepDrafts {
  const drafts = stepsOf(passage);
  const isEffect = (step: StepDraft) => isAtOnce(passage.action) && step.at === drafts[0]?.at;
  return withEnding(passage, drafts).map((step) =>
    step.isDetail && isEffect(step) ? { ...step, isDetail: false, motionMs: 0 } : step,
  );
}

export function stepsOf(passage: RaftPassage): StepDraft[] {
  const { action, after } = passage;
  const steps = electionSteps(passage) ?? eventSteps(passage);
  const result = { ...resultOf(after), isFiller: action.do === 'run' && steps.length === 0 };
  if (result.name !== 'Lead') return [...steps, result];
  const { id } = leadersOf(after)[0] as NodeView;
  const caption = after.nodes.some((node) => node.leader === id && node.id !== id)
    ? result.caption
    : `${letterOf(id)} must now send heartbeats before another server times out.`;
  const reset = passage
    .all('raft.timer')
    .findLast((at) => at.node !== id && nodeOf(passage.stateAfter(at), at.node)?.leader === id);
  const code = reset ? { name: 'heartbeat', at: reset } : 'summary';
  // Only the last round plays, so that its heartbeats can be followed.
  const from = passage
    .all('net.send')
    .findLast((at) => at.node === id && at.index < (reset?.index ?? 0));
  const phrase = `${letterOf(id)} sends heartbeats to its followers`;
  const motion = from && { phrase, from, at: passage.end, isContinuous: true, motionMs: 2000 };
  return [...steps, { ...result, ...motion, caption, code }];
}

/** Describes any state, in a sentence that stays the same until the situation changes. */
export function resultOf(state: RaftState): StepDraft {
  const trouble = troubleOf(state);
  if (trouble)
    return { ...trouble, name: 'Result', caption: leaderlessText(state) ?? trouble.caption };
  const leader = leadersOf(state)[0] as NodeView;
  const { id } = leader;
  const { reached, voters } = reachOf(state, leader);
  const cutOff = state.nodes
    .filter((one) => one.machine === 'up' && one.configuration && !reachOf(state, one).hasQuorum)
    .map((node) => node.id);
  if (cutOff.length > 0) {
    const caption = `${letterOf(id)} leads, because it reaches ${reached} of the ${voters} servers. ${lettersText(cutOff)} cannot reach a majority, and so cannot win an election.`;
    return { name: 'Result', caption, focus: partsOf([id, ...cutOff]), code: 'summary' };
  }
  const caption =
    reached < voters
      ? `${letterOf(id)} leads, and reaches ${reached} of the ${voters} servers, a majority. Its heartbeats keep resetting its followers’ timers, so they start no election.`
      : `${letterOf(id)}’s heartbeats keep resetting its followers’ timers, so they start no further election.`;
  return { name: 'Lead', caption, focus: partsOf([id]) };
}

/** Explains why there is no leader. It names no candidate, because candidates change too quickly. */
function leaderlessText(state: RaftState): string | undefined {
  if (state.violation || leadersOf(state).length > 0) return undefined;
  const running = state.nodes.filter(({ machine }) => machine === 'up');
  const most = Math.max(0, ...running.map((node) => reachOf(state, node).reached));
  if (most >= 3 || state.terms.length === 0) return splitText(state) ?? ELECTING;
  if (running.length === 0) return 'No server is running, so there is no election.';
  return `No candidate can reach more than ${most} of the 5 servers, but a leader needs 3 votes. Each new term fails until a majority is up and connected.`;
}

/** Describes a split vote, once every running server has voted and no candidate can win. */
function splitText(state: RaftState): string | undefined {
  const candidates = candidatesOf(state).filter((one) => reachOf(state, one).hasQuorum);
  const term = candidates[0]?.term;
  const voters = state.nodes.filter(({ machine }) => machine !== 'down');
  const isSplit =
    candidates.length > 1 &&
    voters.every((one) => one.term === term && one.vote > 0 && one.role !== 'leader') &&
    candidates.every(({ id }) => voters.filter(({ vote }) => vote === id).length < 3);
  if (!isSplit) return undefined;
  const never = state.terms.some(({ leader }) => leader > 0) ? '' : ' No term has had a leader.';
  return `The vote of term ${term} is split among ${lettersText(candidates.map(({ id }) => id))}, so no candidate has 3 votes.${never}`;
}

/** Narrates the first election or a failover, if it took only one candidate and one term. */
function electionSteps(passage: RaftPassage): StepDraft[] | undefined {
  const crash = passage.find('node.crash');
  const [ran, rival] = passage.all('raft.role').filter(({ event }) => event.role === 'candidate');
  const won = passage.find('raft.role', ({ event }) => event.role === 'leader');
  const isFirst = passage.action.do === 'run' && passage.before.terms.length === 0;
  const isFailover = crash && crash.node === leadersOf(passage.before)[0]?.id;
  if (!(isFirst || isFailover) || !ran || rival || won?.node !== ran.node) return undefined;
  const name = letterOf(won.node);
  const focus = partsOf([won.node]);
  // Each step runs up to the first message that the next sentence describes.
  const firstSent = (message: string) =>
    passage.find('net.send', ({ index, event }) => index > ran.index && event.name === message);
  // The vote that completes the majority arrives in the step that announces the leader.
  const deciding = passage.all('net.deliver').findLast(({ index }) => index < won.index);
  const elected = passage.stateAfter(won);
  const votes = votersOf(elected, leadersOf(elected)[0] as NodeView).length;
  return [
    {
      name: 'Timeout',
      caption: crash
        ? `${letterOf(crash.node)} crashes and its heartbeats stop. The election timers run down until a server becomes a candidate.`
        : 'With no leader, the election timers run down. The first server to time out becomes a candidate.',
      phrase: crash
        ? `${letterOf(crash.node)} crashes, and the timers run down`
        : 'The election timers run down',
      at: firstSent('vote'),
      isContinuous: true,
      motionMs: 3500,
      code: { name: crash ? 'silence' : 'timeout', at: ran },
      focus: partsOf([(crash ?? ran).node]),
    },
    {
      name: 'Request',
      caption: `${name} has timed out first, so it starts a new election (term ${ran.event.term}) and asks the others for their votes.`,
      phrase: `${name} times out first, and requests votes`,
      at: firstSent('vote-reply'),
      isContinuous: true,
      motionMs: 3000,
      code: ran,
      focus,
    },
    {
      name: 'Vote',
      caption: 'Each server has one vote per term, and gives it to the first candidate that asks.',
      phrase: 'Each server votes once per term',
      at: deciding?.index,
      isContinuous: true,
      motionMs: 2800,
      code: {
        name: 'vote',
        at: passage.find('raft.vote', ({ index, event }) => index > ran.index && event.granted),
      },
      focus: 'tally',
    },
    {
      name: 'Count',
      caption: [
        `${name} has received ${votes} of the 5 votes, a majority, so it becomes the `,
        { concept: 'leader' },
        crash ? `, ${msText(won.timeTicks - crash.timeTicks)} after the crash.` : '.',
      ],
      phrase: 'Three of five votes elect a leader',
      at: won,
      focus: [...focus, 'tally'],
    },
  ];
}
