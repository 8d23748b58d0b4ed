// Converts the state of the engine's Raft cluster to the view that RaftCluster.svelte draws.

import { letterOf, nameOf } from '../../../kit/text/nodes.ts';
import { faultText, isLearner, messageText, nodeText, operationText } from '../labels.ts';
import type { MessageView } from '../projection/network.ts';
import type { NodeView } from '../projection/node.ts';
import type { RaftState } from '../projection/state.ts';
import { confirmsEntries } from '../scene.ts';
import {
  type DrawnClient,
  type DrawnMessage,
  type DrawnServer,
  LOST_TICKS,
  type RaftView,
} from './raft-view.ts';

/** Returns a message's label, an empty string to draw it as a dot, or undefined to hide it. */
export type Labeler = (message: MessageView, state: RaftState) => string | undefined;

const STAGES = { open: 'waiting', ok: 'done', failed: 'failed', unknown: 'gave up' } as const;
const TONES = { open: undefined, ok: 'success', failed: 'trouble', unknown: 'trouble' } as const;

/** Returns a view with only the messages in flight that `labelOf` selects, for an opening figure. */
export function labeledView(state: RaftState, labelOf: Labeler): RaftView {
  const messages = state.network.messages.flatMap((message) => {
    const label = message.fate === 'flying' ? labelOf(message, state) : undefined;
    return label === undefined ? [] : { ...message, label };
  });
  return viewWith(state, messages);
}

/** Shows pre-candidates as followers, for a drawing in which only real elections matter. */
export function withoutPreVotes(state: RaftState): RaftState {
  const nodes = state.nodes.map(
    (node): NodeView => (node.role === 'pre-candidate' ? { ...node, role: 'follower' } : node),
  );
  return { ...state, nodes };
}

/** Returns a view with every message in flight, and those that have just been dropped. */
export function fullView(state: RaftState): RaftView {
  const messages = state.network.messages.flatMap((message) => {
    const { fate, endedAtTicks = 0 } = message;
    const lostAtTicks = fate === 'dropped' ? endedAtTicks : undefined;
    const isJustLost = fate === 'dropped' && state.nowTicks < endedAtTicks + LOST_TICKS;
    if (fate !== 'flying' && !isJustLost) return [];
    const description = messageText(message);
    return { ...message, label: shortLabel(message, state), lostAtTicks, description };
  });
  return viewWith(state, messages);
}

/** The labels are short, because twenty messages may be in flight at once. */
export function shortLabel(message: MessageView, state: RaftState): string {
  const { kind, name, note, isReply } = message;
  if (kind === 'heartbeat') return '';
  if (name === 'append') return 'entry';
  if (name === 'append-reply') return confirmsEntries(message, state) ? 'stored' : '';
  if (kind === 'election' && isReply) return note.endsWith('yes') ? 'yes' : 'no';
  if (name.endsWith('vote')) return `${name}?`;
  if (kind === 'client') return isReply ? 'response' : 'request';
  return isReply ? '' : name;
}

function viewWith(state: RaftState, messages: readonly DrawnMessage[]): RaftView {
  return {
    servers: state.nodes.map(serverOf),
    clients: state.clients.map((id) => clientOf(state, id)),
    messages,
    severed: state.network.severed,
  };
}

function serverOf(node: NodeView): DrawnServer {
  const { id, machine, role, term, timer } = node;
  return {
    id,
    name: letterOf(id),
    machine,
    role:
      role === 'pre-candidate'
        ? 'candidate'
        : role === 'follower' && isLearner(node)
          ? 'learner'
          : role,
    term: machine === 'down' ? undefined : term,
    status: statusOf(node),
    isVolatile: machine !== 'down' && !node.votePersisted,
    timer,
    warning: faultText(node),
    description: nodeText(node),
  };
}

function statusOf(node: NodeView): string {
  const { machine, role, vote, votes, votesNeeded } = node;
  if (machine === 'down' || machine === 'off') return machine;
  if (role === 'leader') return role;
  if (role !== 'follower' && votesNeeded > 0) return `${votes} of ${votesNeeded} votes`;
  if (vote) return `voted for ${letterOf(vote)}`;
  if (isLearner(node)) return 'learner';
  const { voters = [], outgoing = [] } = node.configuration ?? {};
  const isMember = !node.configuration || [...voters, ...outgoing].includes(node.id);
  return isMember ? role : 'non-member';
}

/** A client shows its latest call. */
function clientOf({ operations }: RaftState, id: number): DrawnClient {
  const name = nameOf(id);
  const latest = operations.findLast(({ client }) => client === id);
  if (!latest) return { id, name, call: '', stage: 'idle' };
  const { call, outcome, result } = latest;
  return {
    id,
    name,
    call: call === 'put' ? operationText(latest) : call,
    stage: call === 'get' && outcome === 'ok' ? `→ ${result ?? 'none'}` : STAGES[outcome],
    tone: TONES[outcome],
  };
}
