// Captions for the failure detector figure: the standard ones, plus those for suspicions.

import { letterOf, msText } from '../../../kit/draw/nodes.ts';
import type { Recorded, WorldEvent } from '../../../kit/engine.ts';
import { describeEvent } from '../../../kit/events/describe.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { sentence } from '../../../kit/play/sentence.ts';
import { type ClusterState, nodeOf } from '../../../kit/worlds/projections/cluster.ts';
import type { MessagesEvent } from './machine.ts';
import type { MessagesState } from './projection.ts';

export function messagesCaption(entry: Recorded<MessagesEvent>, state: MessagesState): Caption {
  const { event, node } = entry;
  const who = letterOf(node);
  switch (event.type) {
    case 'peer.suspect': {
      const peer = letterOf(event.peer);
      const silent = `${who} suspects ${peer} after ${msText(event.silentTicks)} without a heartbeat.`;
      return [`${silent} ${truthOf(state.cluster, event.peer, node)}`];
    }
    case 'peer.trust':
      return [
        `${who} hears from ${letterOf(event.peer)} again, after suspecting it for ${msText(event.suspectedTicks)}.`,
      ];
    case 'heartbeat.refused':
      return sentence`${who} ignores a ${{ concept: 'corrupt' }} message from ${letterOf(event.from)}.`;
    case 'detector.timeout':
      return [`${who} sets its timeout to ${msText(event.timeoutTicks)}.`];
    default:
      return describeEvent(entry as Recorded<WorldEvent>, []);
  }
}

/** Describes a server's actual state, which its peers cannot observe. */
function truthOf(cluster: ClusterState, id: number, by: number): string {
  const node = nodeOf(cluster, id);
  const who = letterOf(id);
  if (!node || node.machine === 'down' || node.machine === 'off') return `${who} is in fact down.`;
  if (node.machine === 'paused') return `${who} is only paused.`;
  if (node.slowTicks > 0) return `${who} is only slow.`;
  if (waitsUnread(cluster, id, by))
    return `${who} is healthy, but ${letterOf(by)} hasn’t read its queued heartbeats yet.`;
  return `${who} is healthy, but its heartbeats didn’t arrive in time.`;
}

/** Reports whether a message has arrived but has not been processed yet. */
function waitsUnread({ network, nowTicks }: ClusterState, from: number, to: number): boolean {
  return network.messages.some(
    (one) =>
      one.from === from && one.to === to && one.fate === 'flying' && one.arrivesAtTicks <= nowTicks,
  );
}
