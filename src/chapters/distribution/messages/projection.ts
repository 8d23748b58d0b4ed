// The state of the failure detector figure: the standard cluster projection of servers and
// messages, plus each server's view of its peers.
//
// The projection uses the simulator's knowledge to mark a suspicion as false, because a paused or
// slow server is not down. The servers themselves cannot tell the difference.

import type { Recorded } from '../../../kit/engine.ts';
import { nodeOf, type RaftState, raftProjection } from '../../../systems/raft/projection/state.ts';
import { TIMEOUT_TICKS } from './detector.ts';
import { type MessagesEvent, SERVERS } from './world.ts';

/** One server's view of a peer. */
export interface Opinion {
  readonly by: number;
  readonly of: number;
  /** The time of the peer's last heartbeat, adjusted for clock jumps. Undefined before the first. */
  readonly heardTicks: number | undefined;
  /** The time at which the current suspicion began. */
  readonly suspectedTicks: number | undefined;
}

export interface Suspicion {
  readonly by: number;
  readonly of: number;
  readonly fromTicks: number;
  readonly toTicks: number | undefined;
  readonly silentTicks: number;
  /** The suspected server was up at that moment. */
  readonly isFalse: boolean;
}

export interface MessagesState {
  readonly cluster: RaftState;
  readonly opinions: readonly Opinion[];
  /** The most recent suspicions, in order of start time. */
  readonly suspicions: readonly Suspicion[];
  readonly timeoutTicks: number;
}

const SUSPICIONS_MAX = 24;

const { initial: cluster, project: projectRaft } = raftProjection({ servers: SERVERS });

export const NOTHING_SENT: MessagesState = {
  cluster,
  opinions: SERVERS.flatMap((by) =>
    SERVERS.filter((of) => of !== by).map((of) => ({
      by,
      of,
      heardTicks: undefined,
      suspectedTicks: undefined,
    })),
  ),
  suspicions: [],
  timeoutTicks: TIMEOUT_TICKS,
};

export function projectMessages(
  before: MessagesState,
  entry: Recorded<MessagesEvent>,
): MessagesState {
  const { event, node, timeTicks } = entry;
  const after = projectRaft(before.cluster, entry as Parameters<typeof projectRaft>[1]);
  const state = after === before.cluster ? before : { ...before, cluster: after };
  switch (event.type) {
    case 'net.deliver': {
      const message = after.network.messages.find(({ id }) => id === event.message);
      if (message?.corrupt) return state;
      return change(state, event.to, event.from, { heardTicks: timeTicks });
    }
    case 'node.clock': {
      const opinions = state.opinions.map((one) =>
        one.by === node && one.heardTicks !== undefined
          ? { ...one, heardTicks: one.heardTicks - event.jumpTicks }
          : one,
      );
      return { ...state, opinions };
    }
    case 'peer.suspect':
      return suspect(state, node, event.peer, timeTicks, event.silentTicks);
    case 'peer.trust':
      return trust(state, node, event.peer, timeTicks);
    case 'node.crash':
    case 'node.fail':
      return forget(state, node, timeTicks);
    case 'detector.timeout':
      return { ...state, timeoutTicks: event.timeoutTicks };
    default:
      return state;
  }
}

function change(
  state: MessagesState,
  by: number,
  of: number,
  now: Partial<Opinion>,
): MessagesState {
  const at = state.opinions.findIndex((one) => one.by === by && one.of === of);
  const one = state.opinions[at];
  return one ? { ...state, opinions: state.opinions.with(at, { ...one, ...now }) } : state;
}

function suspect(
  state: MessagesState,
  by: number,
  of: number,
  fromTicks: number,
  silentTicks: number,
): MessagesState {
  const machine = nodeOf(state.cluster, of)?.machine;
  const isFalse = machine === 'up' || machine === 'paused';
  const suspicion = { by, of, fromTicks, toTicks: undefined, silentTicks, isFalse };
  const suspicions = [...state.suspicions.slice(-(SUSPICIONS_MAX - 1)), suspicion];
  return change({ ...state, suspicions }, by, of, { suspectedTicks: fromTicks });
}

function trust(state: MessagesState, by: number, of: number, toTicks: number): MessagesState {
  const suspicions = state.suspicions.map((one) =>
    one.by === by && one.of === of && one.toTicks === undefined ? { ...one, toTicks } : one,
  );
  return change({ ...state, suspicions }, by, of, { suspectedTicks: undefined });
}

/** Clears the opinions of a server that has gone down. */
function forget(state: MessagesState, by: number, nowTicks: number): MessagesState {
  return state.opinions
    .filter((one) => one.by === by)
    .reduce(
      (now, { of }) => change(trust(now, by, of, nowTicks), by, of, { heardTicks: undefined }),
      state,
    );
}
