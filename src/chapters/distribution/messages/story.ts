// The narration of the failure detector, which contrasts a server's state with what its peers see.

import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { letterOf, lettersText } from '../../../kit/text/nodes.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import { msText } from '../../../kit/text/time.ts';
import { withPhrases } from '../../../systems/raft/phrases.ts';
import type { NodeView } from '../../../systems/raft/projection/node.ts';
import { nodeOf } from '../../../systems/raft/projection/state.ts';
import { partsOf } from '../../../systems/raft/situation.ts';
import { labelMessages, type MessagesAction } from './actions.ts';
import type { DetectorEvent } from './detector.ts';
import type { MessagesState } from './projection.ts';
import { C, type MessagesEvent, SERVERS } from './world.ts';

/** Returns a server's actual state, which its peers can't observe. */
export function conditionOf({ machine, slowTicks }: NodeView): string {
  if (machine === 'down') return 'crashed';
  if (machine !== 'up') return machine;
  return slowTicks > 0 ? 'slow' : 'healthy';
}

/** Lists the peers that a server currently suspects. */
export function suspectsOf({ opinions }: MessagesState, id: number): number[] {
  return opinions
    .filter((one) => one.by === id && one.suspectedTicks !== undefined)
    .map(({ of }) => of);
}

type MessagesPassage = Passage<MessagesAction, MessagesState, MessagesEvent>;

export function narrate(passage: MessagesPassage): StepDrafts {
  const first = passage.find('peer.suspect');
  // One check can suspect both peers.
  const suspicions = passage
    .all('peer.suspect')
    .filter(({ node, timeTicks }) => node === first?.node && timeTicks === first.timeTicks);
  const suspicion = suspicions.at(-1);
  const trust = passage.all('peer.trust').at(-1);
  // Otherwise, the suspicion's step includes the silence that precedes it.
  const isPrompt = ['pause', 'crash', 'slow', 'resume', 'clock'].includes(passage.action.do);
  const steps = [
    suspicion && {
      name: 'Timeout',
      phrase: isPrompt
        ? `${letterOf(suspicion.node)}’s timeout runs out`
        : 'Each server waits for heartbeats',
      caption: suspicionText(
        suspicion.node,
        suspicions.map(({ event }) => event),
        passage.action,
      ),
      at: suspicion,
      focus: partsOf([suspicion.node]),
    },
    trust && {
      name: 'Heartbeat',
      phrase: 'Only a heartbeat ends a suspicion',
      caption: `${letterOf(trust.node)} hears from ${letterOf(trust.event.peer)} again, so it withdraws its suspicion.`,
      at: trust,
      focus: partsOf([trust.node]),
    },
  ].filter((step) => step !== undefined);
  steps.sort((a, b) => a.at.index - b.at.index);
  const cause = causeOf(passage, steps[0]?.at.index ?? passage.end);
  const phrase = cause?.at === passage.end ? undefined : 'Servers judge only by heartbeats';
  return withPhrases(passage, [cause, ...steps, { ...resultOf(passage.after), phrase }]);
}

/** Describes the action itself. The silence that follows a pause or a crash lasts to `quietEnd`. */
function causeOf(passage: MessagesPassage, quietEnd: number): StepDraft | undefined {
  const { action } = passage;
  const first = passage.find('node.crash') ?? passage.entries[0];
  if (action.do === 'run' || action.do === 'trial') return undefined;
  const focus = partsOf('node' in action ? [action.node] : SERVERS);
  if (action.do === 'timeout' || action.do === 'network')
    return {
      caption: `The servers continue with a new setting: “${labelMessages(action)}”.`,
      code: 'setting',
      focus,
    };
  if (!first) return undefined;
  if (action.do === 'slow' && action.stepTicks > 0) {
    const phrase = `${letterOf(action.node)} slows down, and its messages queue`;
    return { ...passage.stepAt(first, focus, 'Slow down')!, phrase, at: quietEnd, code: first };
  }
  if (first.event.type !== 'node.pause' && first.event.type !== 'node.crash')
    return { caption: passage.describe(first), at: first, focus };
  const what = first.event.type === 'node.pause' ? 'is paused' : 'crashes';
  const wasSilent = nodeOf(passage.before.cluster, first.node)?.machine !== 'up';
  const effect = wasSilent
    ? 'but its peers see no change, because it was already silent'
    : 'so its heartbeats stop and its peers hear only silence';
  return {
    name: 'Silence',
    caption: `${letterOf(first.node)} ${what}, ${effect}.`,
    phrase: `${letterOf(first.node)} ${what}, and the silence grows`,
    at: quietEnd,
    code: first,
    focus,
  };
}

function suspicionText(
  by: number,
  events: readonly { peer: number; silentTicks: number }[],
  action: MessagesAction,
): string {
  const peers = lettersText(events.map(({ peer }) => peer));
  const silence = msText(Math.min(...events.map(({ silentTicks }) => silentTicks)));
  const evidence = `processed no heartbeat from ${peers.replace(' and ', ' or ')} for ${silence}`;
  if (action.do === 'clock')
    return `By its own clock, ${letterOf(by)} has ${evidence}, so it suspects ${peers}.`;
  return action.do === 'resume' && action.node === by
    ? `${letterOf(by)} doesn’t know that it was paused. It has ${evidence}, so it suspects ${peers}.`
    : `${letterOf(by)} has ${evidence}, so its timeout expires and it suspects a crash.`;
}

function resultOf(state: MessagesState): StepDraft {
  const { nodes, network } = state.cluster;
  const accusersOf = (id: number) =>
    nodes.map((node) => node.id).filter((by) => suspectsOf(state, by).includes(id));
  const suspect = nodes.findLast(({ id }) => accusersOf(id).length > 0);
  const silent = nodes.findLast(({ machine }) => machine !== 'up');
  const node = suspect ?? silent ?? (nodeOf(state.cluster, C) as NodeView);
  const name = letterOf(node.id);
  const condition = conditionOf(node);
  const step = (caption: string) => ({ caption, focus: partsOf([node.id]), code: 'summary' });
  if (!suspect)
    return step(
      silent
        ? `${name} sends nothing, but its peers can’t notice until the ${msText(state.timeoutTicks)} timeout expires.`
        : 'Every server has heard from its peers within the timeout, so no server is suspected now.',
    );
  const accusers = accusersOf(node.id);
  const subject = `${lettersText(accusers)} ${accusers.length === 1 ? 'suspects' : 'suspect'}`;
  const isCut = network.severed.some(([from, to]) => from === node.id && accusers.includes(to));
  const ifHealthy = isCut ? `only the link from ${name} has failed` : 'it is healthy';
  const truth = condition === 'healthy' ? ifHealthy : `it is only ${condition}`;
  return step(
    condition === 'crashed'
      ? `${subject} ${name}, which really has crashed. The evidence is the same as for a pause: the heartbeats stopped.`
      : `${subject} that ${name} has crashed, but ${truth}. Missing heartbeats don’t reveal their cause.`,
  );
}

export const DETECTOR_EVENTS: Descriptions<DetectorEvent, MessagesState> = {
  'peer.suspect': ({ peer, silentTicks }, { who, state }) =>
    `${who} suspects ${letterOf(peer)} after ${msText(silentTicks)} without processing its heartbeat. ${letterOf(peer)} is actually ${conditionOf(nodeOf(state.cluster, peer) as NodeView)}.`,
  'peer.trust': ({ peer, suspectedTicks }, { who }) =>
    `${who} hears from ${letterOf(peer)} again, after suspecting it for ${msText(suspectedTicks)}.`,
  'heartbeat.refused': ({ from }, { who }) =>
    sentence`${who} ignores a ${{ concept: 'corrupt' }} message from ${letterOf(from)}.`,
  'detector.timeout': ({ timeoutTicks }, { who }) =>
    `${who} sets its timeout to ${msText(timeoutTicks)}.`,
};
