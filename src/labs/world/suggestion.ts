// The lab's suggested press. It leads through a write, a crash, an election, a partition, a repair and
// a refused vote. It depends on the cluster's state, so it also continues whatever the reader began.

import type { Write } from '../../kit/page/carried-write.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import type { RaftAction } from '../../systems/raft/actions.ts';
import { laggardOf } from '../../systems/raft/log-story.ts';
import {
  crash,
  ELECT_A,
  isBehind,
  moveServer,
  requestIn,
  restart,
  SETTLING,
  WAIT,
  workingLeader,
} from '../../systems/raft/moves.ts';
import { lastIndex } from '../../systems/raft/projection/log.ts';
import type { NodeView } from '../../systems/raft/projection/node.ts';
import { leadersOf, type RaftState } from '../../systems/raft/projection/state.ts';
import { sidesOf } from '../../systems/raft/sides.ts';
import { reachOf } from '../../systems/raft/situation.ts';
import { short } from '../../systems/store/lsm/words.ts';
import { FAILOVER_SERVERS_MIN } from './scenario.ts';

export interface Suggestion {
  readonly label: string;
  readonly action: RaftAction;
  /** Set if the action goes before the last one, which is then repeated. */
  readonly isRetry?: boolean;
}

/** The switch and the presets select basic Raft. */
export function isBasicAfter(actions: readonly RaftAction[]): boolean {
  const last = actions.findLast((action) => action.do === 'basic' || action.do === 'stage');
  return last?.do === 'basic' ? last.isOn : last !== undefined;
}

/** Returns the next press, or undefined once the reader has seen every part of the lesson. */
export function suggest(
  state: RaftState,
  actions: readonly RaftAction[],
  typed: Write,
): Suggestion | undefined {
  const { nodes, operations } = state;
  const own = actions.slice(ELECT_A.length + (actions[0]?.do === 'basic' ? 1 : 0));
  const has = (verb: RaftAction['do']): boolean => own.some((action) => action.do === verb);
  const leader = workingLeader(state);
  if (wasRejectedByPreVote(state, own.at(-1)))
    return { label: 'Retry in basic Raft', action: { do: 'basic', isOn: true }, isRetry: true };

  const [largest = []] = sidesOf(state);
  const cutOff = leadersOf(state).find(({ id }) => !largest.includes(id));
  const hasWritten = operations.at(-1)?.outcome === 'open';
  if (cutOff && cutOff.log.commitIndex === lastIndex(cutOff.log) && !hasWritten)
    return overwrite(state, cutOff, typed, `Write to cut-off ${letterOf(cutOff.id)}`);

  const absent = nodes.find(({ id, machine }) => machine !== 'up' || !largest.includes(id));
  if (!leader) {
    const canElect = nodes.some((node) => node.machine === 'up' && reachOf(state, node).hasQuorum);
    return canElect || !absent ? { label: 'Wait for an election', action: WAIT } : recall(absent);
  }
  if (operations.length === 0) {
    const label = `Put ${short(typed.key)} = ${short(typed.value)}`;
    return { label, action: requestIn(state, leader.id, typed.key, typed.value) };
  }

  // A candidate from an earlier term would be refused for its term instead of its log.
  const shouldCampaign = (node: NodeView): boolean => !has('timeout') && node.term >= leader.term;
  const laggard = laggardOf(state);
  if (laggard) {
    const letter = letterOf(laggard.id);
    return shouldCampaign(laggard)
      ? { label: `Let ${letter} ask for votes`, action: { do: 'timeout', node: laggard.id } }
      : { label: `Let ${letter} catch up`, action: WAIT };
  }
  if (absent && !isBehind(absent, leader))
    return overwrite(state, leader, typed, `Write without ${letterOf(absent.id)}`);
  if (absent) {
    const { label, action } = recall(absent);
    return { label, action: shouldCampaign(absent) ? action : { ...action, ...SETTLING } };
  }

  const follower = nodes.findLast((node) => node !== leader);
  if (!follower || nodes.length < FAILOVER_SERVERS_MIN) return undefined;
  if (!has('crash')) return { label: 'Crash the leader', action: crash(leader.id) };
  if (!nodes.some(({ discarded }) => discarded))
    return { label: 'Isolate the leader', action: moveServer(state, leader.id) };
  return has('timeout') ? undefined : { label: 'Crash a follower', action: crash(follower.id) };
}

function wasRejectedByPreVote({ nodes }: RaftState, last: RaftAction | undefined): boolean {
  return (
    last?.do === 'timeout' &&
    nodes.some(
      ({ verdict }) =>
        verdict?.type === 'raft.vote' &&
        verdict.candidate === last.node &&
        verdict.reason === 'heard from leader',
    )
  );
}

/** Puts a value that no earlier write had, so that its entry can be told from the others. */
function overwrite(state: RaftState, via: NodeView, typed: Write, label: string): Suggestion {
  const isUsed = state.operations.some(({ value }) => value === typed.value);
  const value = isUsed ? `v${state.operations.length + 1}` : typed.value;
  return { label, action: requestIn(state, via.id, typed.key, value) };
}

/** Brings back a server that is down, paused or cut off. */
function recall({ id, machine }: NodeView): Suggestion {
  if (machine === 'up') return { label: 'Heal the network', action: { do: 'heal' } };
  return machine === 'paused'
    ? { label: `Resume ${letterOf(id)}`, action: { do: 'resume', node: id } }
    : { label: `Restart ${letterOf(id)}`, action: restart(id) };
}
