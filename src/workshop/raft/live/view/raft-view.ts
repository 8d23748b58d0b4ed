// Converts the observations of the reader's cluster to the view that RaftCluster.svelte draws.

import { TICKS_PER_MS } from '../../../../kit/engine.ts';
import type {
  DrawnClient,
  DrawnMessage,
  DrawnServer,
  RaftView,
} from '../../../../systems/raft/draw/raft-view.ts';
import { nodeName } from '../../judge/explain/text.ts';
import { isClient } from '../../sim/events.ts';
import type { ClientView, ClusterView, FlightView, ServerView } from '../run/cluster-view.ts';

/** Heartbeats and acknowledgments are dots, unless `labelsAll` is set. */
export function raftViewOf(view: ClusterView, labelsAll: boolean): RaftView {
  return {
    servers: view.servers.map(serverOf),
    clients: view.clients.map(clientOf),
    messages: view.messages.map((flight, id) => messageOf(flight, id, labelsAll)),
    severed: view.severed,
  };
}

function serverOf({ id, isUp, isLeader, term, timer }: ServerView): DrawnServer {
  const hasTimer = timer !== undefined && !isLeader;
  return {
    id,
    name: nodeName(id),
    machine: isUp ? 'up' : 'down',
    role: isLeader ? 'leader' : 'follower',
    status: term !== undefined ? `term ${term}` : isUp ? 'running' : 'down',
    timer: hasTimer
      ? { setAtTicks: timer.setMs * TICKS_PER_MS, endsAtTicks: timer.dueMs * TICKS_PER_MS }
      : undefined,
    description: `Server ${id}, ${!isUp ? 'off' : isLeader ? `leader of term ${term}` : 'running'}`,
  };
}

function clientOf({ id, call, result, server, attempts }: ClientView): DrawnClient {
  const pending = `${attempts > 1 ? 'retrying' : 'sent to'} ${nodeName(server)}…`;
  return {
    id,
    name: nodeName(id),
    call,
    stage: call === '' ? 'idle' : (result ?? pending),
    tone: result !== undefined ? 'success' : attempts > 1 ? 'trouble' : undefined,
  };
}

function messageOf(flight: FlightView, id: number, labelsAll: boolean): DrawnMessage {
  const { from, to, sentAtTicks, arrivesAtTicks } = flight;
  const kind = kindOf(flight);
  const label = kind !== 'heartbeat' || labelsAll ? flight.label : '';
  // A message that is sent into a cut cable travels halfway.
  const lostAtTicks = flight.reason === 'severed' ? (sentAtTicks + arrivesAtTicks) / 2 : undefined;
  return { id, from, to, kind, label, sentAtTicks, arrivesAtTicks, lostAtTicks };
}

function kindOf({ kind, from, to }: FlightView): DrawnMessage['kind'] {
  if (isClient(from) || isClient(to)) return 'client';
  return kind === 'vote' ? 'election' : kind === 'pending' ? 'entries' : 'heartbeat';
}
