// Projects network events into messages and links.
//
//     net.send ──> flying ──net.deliver──> delivered
//                    └────── net.drop ───> dropped (and why)
//
// A limited number of delivered and dropped messages are kept for diagrams. All messages in flight
// are kept.

import type { DropReason, SimEvent } from '../../../kit/engine.ts';
import type { Request } from './clients.ts';

/** The category of a message, which determines its color in every drawing. */
export type MessageKind = 'election' | 'entries' | 'heartbeat' | 'snapshot' | 'client' | 'other';

export interface MessageView {
  readonly id: number;
  /** Index of the send event, after which the message can be dropped, delayed or duplicated. */
  readonly entry: number;
  readonly from: number;
  readonly to: number;
  readonly name: string;
  readonly note: string;
  readonly kind: MessageKind;
  readonly isReply: boolean;
  readonly sizeBytes: number;
  readonly sentAtTicks: number;
  /** The scheduled arrival time, even if the message is dropped. */
  readonly arrivesAtTicks: number;
  readonly fate: 'flying' | 'delivered' | 'dropped';
  /** Set once the message is delivered or dropped. */
  readonly endedAtTicks: number | undefined;
  readonly reason: DropReason | undefined;
  /** Set if a bit was flipped in transit. */
  readonly corrupt: boolean;
  /** ID of the message that this one duplicates, or 0. */
  readonly copyOf: number;
  /** The call in a client's request. */
  readonly request?: Request | undefined;
}

export interface NetworkView {
  /** In ID order, which is the order of sending. */
  readonly messages: readonly MessageView[];
  /** Severed links, each in one direction: `[from, to]`. */
  readonly severed: readonly (readonly [from: number, to: number])[];
}

export const QUIET_NETWORK: NetworkView = { messages: [], severed: [] };

/** Number of delivered or dropped messages to keep. */
export const ENDED_MAX = 120;
/** Nominal flight time for drawing a message that was dropped on sending. */
const LOST_AFTER_TICKS = 10_000;

export function projectNetwork(
  network: NetworkView,
  event: SimEvent,
  nowTicks: number,
  entry: number,
  request?: Request,
): NetworkView {
  switch (event.type) {
    case 'net.send': {
      const message = sent(event, nowTicks, entry, request);
      return { ...network, messages: trim([...network.messages, message]) };
    }
    case 'net.deliver':
      return change(network, event.message, { fate: 'delivered', endedAtTicks: nowTicks });
    case 'net.drop': {
      const { reason } = event;
      return change(network, event.message, { fate: 'dropped', endedAtTicks: nowTicks, reason });
    }
    case 'net.duplicate':
      return duplicated(network, event);
    case 'net.delay':
      return change(network, event.message, { arrivesAtTicks: event.arrivesAtTicks });
    case 'net.corrupt':
      return change(network, event.message, { corrupt: true });
    case 'net.links':
      return { ...network, severed: event.severed };
    default:
      return network;
  }
}

/** Returns the sender's term, and the first and last index, from the note of an `append`. */
export function appendOf(note: string): { term: number; first: number; last: number } {
  const [, term, first, last = first] = /^term (\d+), \w+ (\d+)(?:\.\.(\d+))?/.exec(note) ?? [];
  return { term: Number(term), first: Number(first), last: Number(last) };
}

type Sent = Extract<SimEvent, { type: 'net.send' }>;

function sent(event: Sent, nowTicks: number, entry: number, request?: Request): MessageView {
  const { message, from, to, name, note, sizeBytes } = event;
  return {
    id: message,
    entry,
    from,
    to,
    name,
    note,
    ...kindOf(name, from, to),
    sizeBytes,
    sentAtTicks: nowTicks,
    arrivesAtTicks: event.arrivesAtTicks ?? nowTicks + LOST_AFTER_TICKS,
    fate: 'flying',
    endedAtTicks: undefined,
    reason: undefined,
    corrupt: false,
    copyOf: 0,
    request,
  };
}

function duplicated(
  network: NetworkView,
  event: Extract<SimEvent, { type: 'net.duplicate' }>,
): NetworkView {
  const original = network.messages.find(({ id }) => id === event.message);
  if (!original) return network;
  const { copy, message, arrivesAtTicks } = event;
  const second: MessageView = { ...original, id: copy, copyOf: message, arrivesAtTicks };
  const flying = { fate: 'flying', endedAtTicks: undefined, reason: undefined } as const;
  return { ...network, messages: trim([...network.messages, { ...second, ...flying }]) };
}

function change(network: NetworkView, id: number, now: Partial<MessageView>): NetworkView {
  const at = network.messages.findLastIndex((message) => message.id === id);
  if (at < 0) return network;
  const messages = network.messages.with(at, { ...(network.messages[at] as MessageView), ...now });
  return { ...network, messages };
}

function trim(messages: MessageView[]): MessageView[] {
  let over = messages.filter(({ fate }) => fate !== 'flying').length - ENDED_MAX;
  return over <= 0 ? messages : messages.filter(({ fate }) => fate === 'flying' || over-- <= 0);
}

const CLIENTS_FROM = 100;
/** Response message names of the distributed database. */
const ANSWERS = [
  'begun',
  'located',
  'page',
  'changed',
  'decided',
  'versions',
  'trimmed',
  'refused',
];

/** Classifies a message by its name in the codec. */
function kindOf(name: string, from: number, to: number): { kind: MessageKind; isReply: boolean } {
  const isReply = name.endsWith('reply') || ANSWERS.includes(name);
  if (from >= CLIENTS_FROM || to >= CLIENTS_FROM) return { kind: 'client', isReply };
  if (/vote|timeout-now/.test(name)) return { kind: 'election', isReply };
  if (name.startsWith('append') || name === 'versions') return { kind: 'entries', isReply };
  if (name.startsWith('snapshot')) return { kind: 'snapshot', isReply };
  if (name === 'heartbeat' || name === 'pull') return { kind: 'heartbeat', isReply };
  return { kind: /propose|request|read/.test(name) ? 'client' : 'other', isReply };
}
