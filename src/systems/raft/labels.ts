// Descriptions of the servers, messages and operations in a Raft figure's state.

import { letterOf } from '../../kit/text/nodes.ts';
import type { OperationView } from './projection/clients.ts';
import type { MessageView } from './projection/network.ts';
import type { NodeView } from './projection/node.ts';

/** Reports whether the node is a non-voting learner in its own latest configuration. */
export function isLearner({ id, configuration }: NodeView): boolean {
  return configuration?.learners.includes(id) ?? false;
}

/** Names the server's most serious fault other than a crash, if it has one. */
export function faultText(node: NodeView): string | undefined {
  if (node.machine === 'paused') return 'paused';
  if (node.diskStuck) return 'disk hangs';
  if (node.diskLies) return 'disk lies';
  if (node.slowTicks > 0) return 'slow';
  if (node.diskSlowTicks > 0) return 'slow disk';
  if (node.ratePpm === 0) return undefined;
  return `clock ${node.ratePpm > 0 ? '+' : '−'}${Math.abs(node.ratePpm) / 10_000}%`;
}

/** Describes a node for screen readers. */
export function nodeText(node: NodeView): string {
  const { id, machine, role, term, log } = node;
  const state =
    machine === 'off' ? 'not started' : machine === 'down' ? 'down' : `${role} in term ${term}`;
  const paused = machine === 'paused' ? ', paused' : '';
  const last = log.base + log.entries.length;
  const voted = node.vote ? `, vote for ${letterOf(node.vote)}` : '';
  return `Server ${letterOf(id)}: ${state}${paused}${voted}, log to ${last}, committed to ${log.commitIndex}`;
}

/** Describes a message and its outcome. */
export function messageText(message: MessageView): string {
  const { name, note, from, to, fate, reason } = message;
  const what = note ? `${name}, ${note}` : name;
  const end =
    fate === 'flying' ? 'in flight' : fate === 'delivered' ? 'delivered' : `lost: ${reason}`;
  const second = message.copyOf ? 'second copy of ' : '';
  return `${second}${what}, from ${letterOf(from)} to ${letterOf(to)}, ${end}`;
}

/** `x=1` for a put, `x?` for a get, `x=1→2` for a compare and set, `voters A B` for members. */
export function operationText({ call, key, value, expected }: OperationView): string {
  if (call === 'configure')
    return `voters ${(value ?? '').split(',').map(Number).map(letterOf).join(' ')}`;
  if (expected !== null) return `${key}=${expected}→${value}`;
  if (value !== null) return `${key}=${value}`;
  return /get|read/.test(call) ? `${key}?` : `${call} ${key}`;
}
