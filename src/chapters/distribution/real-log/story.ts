// The response that B holds back, and the narration of the drawing that shows its memory and disk.

import { LOST, VOLATILE } from '../../../kit/play/concepts.ts';
import { sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { letterOf, lettersText } from '../../../kit/worlds/nodes.ts';
import { type ClusterState, leadersOf, nodeOf } from '../../../kit/worlds/projections/cluster.ts';
import type { NodeView } from '../../../kit/worlds/projections/cluster-node.ts';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import {
  type ClusterPassage,
  eventSteps,
  narrateCluster,
} from '../../../kit/worlds/raft/narrate.ts';
import type { PairEvent, PairState } from '../../../kit/worlds/raft/pair.ts';
import { partsOf } from '../../../kit/worlds/raft/situation.ts';

/** The server whose inside is drawn. */
export const VOTER = 2;

export function voterIn(state: ClusterState): NodeView {
  return nodeOf(state, VOTER) as NodeView;
}

/** Reports whether a server is still reading its disk. It sets its election timer afterward. */
export function isRecovering({ machine, role, timer }: NodeView): boolean {
  return machine === 'up' && role === 'follower' && timer === undefined;
}

/** Returns the response that is waiting for a sync, if any. */
export function heldBy(node: NodeView): 'vote' | 'entry' | undefined {
  const { machine, role, vote, votePersisted, log } = node;
  if (machine === 'down' || role !== 'follower' || isRecovering(node)) return undefined;
  if (vote && !votePersisted) return 'vote';
  return log.entries.some(({ persisted }) => !persisted) ? 'entry' : undefined;
}

export function narrate(passage: ClusterPassage): StepDrafts {
  const { action, before, after } = passage;
  const voter = voterIn(after);
  if (after.violation || voter.diskLies || action.do === 'put') return narrateCluster(passage);
  const wasHeld = heldBy(voterIn(before)) === 'vote';
  const story = wasHeld ? (lostVote(passage) ?? storedVote(passage)) : undefined;
  if (story) return story;
  // Only B's part of an election is drawn.
  const steps = eventSteps(passage, ({ weight }) => weight > 5);
  return [...steps, resultOf(passage)];
}

/** Tells how a crash erased the vote that B was holding back. */
function lostVote(passage: ClusterPassage): StepDraft[] | undefined {
  const crash = passage.find('node.crash', ({ node }) => node === VOTER);
  const { vote, term, saved, machine } = voterIn(passage.after);
  if (!crash || machine !== 'down' || (saved.vote === vote && saved.term === term))
    return undefined;
  const candidate = letterOf(vote);
  const won = passage.after.terms.find((one) => one.term === term && one.leader === vote);
  const [supporter] = won?.votes.find(([from, to]) => to === vote && from !== vote) ?? [];
  const outcome = supporter ? `won with ${letterOf(supporter)}’s vote` : 'hasn’t counted it';
  return [
    {
      caption: sentence`B loses power before the sync finishes, so its vote for ${candidate} is ${LOST}.`,
      from: crash,
      at: crash,
      focus: 'memory',
    },
    {
      caption: `The disk has no record of that vote, so after a restart B could vote again in term ${term}.`,
      code: 'down',
      focus: 'disk',
    },
    {
      caption: `Losing the vote is safe only because B never sent it. ${candidate} ${outcome}.`,
      code: 'summary',
      focus: partsOf([vote]),
    },
  ];
}

/** Tells how the vote that B was holding back reached its disk, and then the candidate. */
function storedVote(passage: ClusterPassage): StepDraft[] | undefined {
  const sent = passage.find(
    'net.send',
    ({ event }) => event.from === VOTER && event.name === 'vote-reply',
  );
  const stored = passage.find('raft.persisted', ({ node }) => node === VOTER);
  if (passage.action.do !== 'run' || !stored || !sent || sent.index < stored.index)
    return undefined;
  // The second step ends while the vote is in flight, so that its last frame draws the vote.
  const next = passage.find('net.deliver', ({ index }) => index > sent.index);
  const candidate = sent.event.to;
  return [
    {
      caption: ['The sync finishes, so B’s vote is ', { concept: 'durable' }, '.'],
      at: stored,
      focus: 'disk',
    },
    {
      caption: `Only now does B send the vote to ${letterOf(candidate)}.`,
      until: next && next.event.message !== sent.event.message ? next : sent,
      code: { name: 'release', at: stored },
      focus: partsOf([candidate]),
    },
    resultOf(passage),
  ];
}

function resultOf(passage: ClusterPassage): StepDraft {
  const voter = voterIn(passage.after);
  const { vote, term } = voter.saved;
  const held = heldBy(voter);
  const disk = (caption: string) => ({ caption, focus: 'disk', code: 'summary' });
  const cause = passage
    .all(held === 'vote' ? 'raft.vote' : 'raft.append')
    .findLast(({ node }) => node === VOTER);
  if (held)
    return {
      caption: sentence`B’s ${held === 'vote' ? 'vote' : 'new log entry'} is still ${VOLATILE}, so B holds back its response until the sync finishes.`,
      code: cause ? { name: 'hold', at: cause } : 'summary',
      focus: 'memory',
    };
  if (vote && passage.action.do === 'restart' && !voter.leader && !isRecovering(voter))
    return {
      caption:
        'B has recovered its term, vote and log from its disk, but it doesn’t know which server is the leader.',
      code: 'summary',
      focus: 'memory',
    };
  const followed = passage.find(
    'raft.role',
    ({ node, event }) => node === VOTER && event.reason === 'heard from leader',
  );
  if (followed && voter.boots > 1)
    return {
      caption: `B has heard from ${letterOf(followed.event.leader)}, so it knows which server is the leader.`,
      code: { name: 'follow', at: followed },
      focus: 'memory',
    };
  if (!vote)
    return disk(
      `B’s disk holds no vote for term ${term}, and B never sends a vote that it hasn’t stored.`,
    );
  return disk(
    `B’s vote for ${letterOf(vote)} is on its disk, so even after a crash B can’t vote for another candidate in term ${term}.`,
  );
}

/** Tells how B fares after a crash with an honest disk (side 0) and with one that lies (side 1). */
export function narrateSecondVote(
  passage: Passage<ClusterAction, PairState, PairEvent>,
): StepDrafts | undefined {
  const [honest, lying] = passage.after.sides;
  const focus = [0, 1].map((side) => `side-${side}-node-${VOTER}`);
  if (passage.action.do === 'crash' && passage.action.node === VOTER)
    return [
      {
        caption: 'B loses power in both clusters, after its disk has reported the vote as durable.',
        focus,
      },
    ];
  if (passage.action.do === 'restart' && voterIn(honest).vote && !voterIn(lying).vote)
    return [
      {
        caption:
          'B restarts, and can now reach only C. The honest disk has kept B’s vote, but the disk that lied has lost it.',
        focus,
      },
    ];
  const refused = passage.find('raft.vote', ({ event }) => event.reason === 'voted already');
  const granted = passage.find('raft.vote', ({ event }) => event.side === 1 && !event.pre);
  const leaders = leadersOf(lying).map(({ id }) => id);
  if (!refused || !granted || leaders.length < 2) return undefined;
  return [
    {
      caption:
        'C asks for votes in term 1. With the honest disk, B refuses, because it has already voted.',
      at: refused,
      focus: focus[0],
    },
    {
      caption: 'With the disk that lied, B votes a second time in term 1.',
      at: granted,
      focus: focus[1],
    },
    {
      caption: `With the disk that lied, ${lettersText(leaders)} now both lead term 1. With honest disks, the next leader needed a new term.`,
      focus: leaders.map((id) => `side-1-node-${id}`),
    },
  ];
}
