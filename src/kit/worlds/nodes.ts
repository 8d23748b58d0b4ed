// Labels and descriptions for nodes and messages, shared by all cluster drawings.

import { listText } from '../ui/format.ts';
import type { OperationView } from './projections/cluster-clients.ts';
import type { MessageView } from './projections/cluster-network.ts';
import type { NodeView } from './projections/cluster-node.ts';

const CLIENTS_FROM = 100;
const STORAGE_FROM = 11;
/** Omits l and o, which look like 1 and 0. */
const CLIENT_LETTERS = 'kmnpqrstuvwxyzgh';

export function isClient(id: number): boolean {
  return id >= CLIENTS_FROM;
}

/** Returns A, B, C for servers, S1, S2 for storage servers, and k, m, n for clients. */
export function letterOf(id: number): string {
  if (isClient(id)) return CLIENT_LETTERS.charAt((id - CLIENTS_FROM) % CLIENT_LETTERS.length);
  return id < STORAGE_FROM ? String.fromCharCode(64 + id) : `S${id - STORAGE_FROM + 1}`;
}

/** Formats nodes as `A`, `A and B` or `A, B and C`. */
export function lettersText(ids: readonly number[]): string {
  return listText(ids.map(letterOf));
}

export function nameOf(id: number): string {
  return isClient(id) ? `client ${letterOf(id)}` : `server ${letterOf(id)}`;
}

/** Formats ticks as milliseconds: `3.2 ms`. */
export function msText(ticks: number): string {
  return `${(ticks / 1000).toFixed(1)} ms`;
}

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
