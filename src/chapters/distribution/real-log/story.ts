// The response that B holds back, and the narration of the drawing that shows its memory and disk.

import type { Recorded, WorldEvent } from '../../../kit/engine.ts';
import {
  keySteps,
  type Passage,
  type StepDraft,
  type StepDrafts,
} from '../../../kit/play/steps.ts';
import { DURABLE, LOST, VOLATILE } from '../../../kit/text/concepts.ts';
import { letterOf, lettersText } from '../../../kit/text/nodes.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import type { RaftAction } from '../../../systems/raft/actions.ts';
import { motionUntil } from '../../../systems/raft/ending.ts';
import { narrateRaft, type RaftPassage } from '../../../systems/raft/narrate.ts';
import type { PairEvent, PairState } from '../../../systems/raft/pair.ts';
import type { NodeView } from '../../../systems/raft/projection/node.ts';
import { leadersOf, nodeOf, type RaftState } from '../../../systems/raft/projection/state.ts';
import { partsOf } from '../../../systems/raft/situation.ts';

/** The server whose inside is drawn. */
export const VOTER = 2;
const STEP_MS = 2600;

export function voterIn(state: RaftState): NodeView {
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

export function narrate(passage: RaftPassage): StepDrafts {
  const { action, after } = passage;
  if (after.violation || voterIn(after).diskLies || action.do === 'put')
    return narrateRaft(passage);
  const steps = keySteps(passage, (entry) => voterStep(entry, passage));
  const isVoteInFlight = action.do === 'run' && steps.at(-1)?.name === 'Respond';
  const ending = isVoteInFlight ? 'The response reaches A' : undefined;
  const phrase = action.do === 'crash' ? 'A and C continue without B' : ending;
  const result = { name: 'Result', phrase, motionMs: phrase ? 2000 : 0, ...resultOf(passage) };
  return [...steps.map((step) => ({ motionMs: STEP_MS, ...step })), result];
}

function voterStep(entry: Recorded<WorldEvent>, passage: RaftPassage): StepDraft | undefined {
  const { event, node, timeTicks } = entry;
  const stored = passage.find('raft.persisted', (one) => one.node === VOTER);
  const held = stored && heldBy(voterIn(passage.stateBefore(stored)));
  if (held && entry === passage.find('net.deliver', ({ index }) => index > stored.index))
    return {
      name: 'Respond',
      phrase: 'Only now does B respond',
      caption: `Only now does B send the ${held === 'vote' ? 'vote' : 'confirmation'} to A.`,
      code: { name: 'release', at: stored },
      focus: partsOf([1]),
    };
  if (node !== VOTER) return undefined;
  if (held && entry === stored)
    return {
      name: 'Sync',
      phrase: `The ${held} goes to the disk first`,
      caption: sentence`B syncs the ${held}, which is ${DURABLE} only once it is on the disk.`,
      focus: 'disk',
    };
  if (event.type === 'raft.vote' && event.granted && !event.pre)
    return {
      name: 'Request',
      phrase: 'A asks for votes',
      caption: sentence`When A’s request arrives, B votes for A. While that vote is ${VOLATILE}, B holds back its response.`,
      code: { name: 'hold', at: entry },
      focus: 'memory',
    };
  if (event.type === 'node.crash')
    return {
      name: 'Crash',
      phrase: 'The power cut erases B’s memory',
      caption: sentence`B loses power. Every record that is not on its disk is ${LOST}.`,
      from: entry,
      isContinuous: true,
      focus: 'memory',
    };
  if (voterIn(passage.after).boots === 1) return undefined;
  if (event.type === 'raft.start')
    return {
      name: 'Recover',
      phrase: 'B reads the records on its disk',
      caption: 'B recovers its term, vote and log, but not which server is the leader.',
      focus: 'memory',
    };
  if (event.type !== 'raft.role' || event.reason !== 'heard from leader') return undefined;
  return {
    name: 'Contact',
    phrase: 'The leader contacts B',
    caption: `A message from ${letterOf(event.leader)} tells B which server is the leader.`,
    from: passage.find('net.send', (sent) => sent.event.arrivesAtTicks === timeTicks),
    code: { name: 'follow', at: entry },
    focus: 'memory',
  };
}

function resultOf({ action, after }: RaftPassage): StepDraft {
  const voter = voterIn(after);
  const { vote, term } = voter.saved;
  const disk = (caption: string) => ({ caption, focus: 'disk', code: 'summary' });
  if (heldBy(voter)) return disk('B holds back its response until the sync finishes.');
  if (voter.vote && !vote && !isRecovering(voter))
    return disk(
      `B’s vote is lost, so B could vote again in term ${voter.term}. That is safe only because B never sent it.`,
    );
  if (!vote) return disk('B’s disk holds no vote, and B never sends a vote that it hasn’t stored.');
  if (action.do === 'run')
    return disk(
      `B sends its vote only after storing it, so no crash can make B vote twice in term ${term}.`,
    );
  const place = action.do === 'restart' ? 'has come back from' : 'is on';
  return disk(
    `B’s vote for ${letterOf(vote)} ${place} its disk, so B can’t vote for another candidate in term ${term}.`,
  );
}

/** Tells how B fares after a crash with an honest disk (side 0) and with one that lies (side 1). */
export function narrateSecondVote(
  passage: Passage<RaftAction, PairState, PairEvent>,
): StepDrafts | undefined {
  const [honest, lying] = passage.after.sides;
  const focus = [0, 1].map((side) => `side-${side}-node-${VOTER}`);
  const atOnce = (caption: string) => [{ caption, focus, motionMs: 0 }];
  if (passage.action.do === 'crash' && passage.action.node === VOTER)
    return atOnce(
      'B loses power in both clusters, after its disk has reported the vote as durable.',
    );
  if (passage.action.do === 'restart' && voterIn(honest).vote && !voterIn(lying).vote)
    return atOnce(
      'B restarts, and can now reach only C. The honest disk has kept B’s vote, but the disk that lied has lost it.',
    );
  const refused = passage.find('raft.vote', ({ event }) => event.reason === 'voted already');
  const granted = passage.find('raft.vote', ({ event }) => event.side === 1 && !event.pre);
  const leaders = leadersOf(lying).map(({ id }) => id);
  const won = passage.find('raft.role', ({ event }) => event.side === 1 && event.role === 'leader');
  if (!refused || !granted || !won || leaders.length < 2) return undefined;
  return [
    {
      caption:
        'C asks for votes in term 1. With the honest disk, B refuses, because it has already voted.',
      at: refused,
      motionMs: 0,
      focus: focus[0],
    },
    {
      caption: 'With the disk that lied, B votes a second time in term 1.',
      phrase: 'In the other cluster, C requests votes',
      from: passage.find(
        'raft.role',
        ({ event }) => event.side === 1 && event.role === 'candidate',
      ),
      at: granted,
      focus: focus[1],
    },
    {
      caption: `With the disk that lied, B voted twice, so ${lettersText(leaders)} now both lead term 1. With honest disks, the next leader needed a new term.`,
      phrase: 'B has forgotten, so it votes again',
      ...motionUntil(passage.slice(granted.index), won),
      focus: leaders.map((id) => `side-1-node-${id}`),
    },
  ];
}
