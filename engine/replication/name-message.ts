// Short labels for Raft messages, shown on the arrows of figures and in traces.

import { u32At } from '../base/little-endian.ts';
import type { Append, AppendReply, Message } from '../raft/message.ts';
import { BODY_AT, EnvelopeHeader } from '../wire/envelope.ts';
import { showConfiguration } from './entry-codec.ts';
import { AppendBody, AppendReplyBody, RAFT_BODIES } from './raft-messages.ts';

/** The label of a message: its type, and a summary of its fields. */
export interface MessageName {
  readonly name: string;
  readonly note: string;
}

const TWO_32 = 0x1_0000_0000;

/** Labels bytes that cannot be decoded. */
export function nameDamaged(bytes: Uint8Array): MessageName {
  return { name: 'damaged', note: `${bytes.length} bytes` };
}

/** Labels a decoded Raft message. */
export function nameRaftMessage(message: Message): MessageName {
  if (message.type === 'append') return nameAppend(message);
  if (message.type === 'append-reply') return nameReply(message);
  return { name: message.type, note: `term ${message.term}${raftNote(message)}` };
}

/**
 * Labels an append or its reply without decoding it, and returns undefined for any other message.
 * These are nine in ten messages, and decoding them would cost more than the rest of recording.
 * The checksum is not verified, so the message must come directly from its sender.
 */
export function nameEncodedAppend(bytes: Uint8Array): MessageName | undefined {
  const kind = bytes.length > BODY_AT ? bytes[EnvelopeHeader.at.kind] : 0;
  const field = (at: number) =>
    u32At(bytes, BODY_AT + at) + u32At(bytes, BODY_AT + at + 4) * TWO_32;
  if (kind === RAFT_BODIES.append.kind) {
    const { term, previousIndex, commitIndex, count } = AppendBody.at;
    const entries = u32At(bytes, BODY_AT + count);
    if (entries === 0) return heartbeat(field(term), field(commitIndex));
    const before = field(previousIndex);
    return append(field(term), before + 1, before + entries, field(commitIndex));
  }
  if (kind !== RAFT_BODIES['append-reply'].kind) return undefined;
  const { term, index, conflictIndex, rejected } = AppendReplyBody.at;
  if (bytes[BODY_AT + rejected] === 0) return acceptance(field(term), field(index));
  return rejection(field(term), field(index), field(conflictIndex));
}

function nameAppend({ term, entries, commitIndex }: Append): MessageName {
  const first = entries[0];
  if (first === undefined) return heartbeat(term, commitIndex);
  return append(term, first.index, first.index + entries.length - 1, commitIndex);
}

function nameReply({ term, rejected, index, conflictIndex }: AppendReply): MessageName {
  return rejected ? rejection(term, index, conflictIndex) : acceptance(term, index);
}

/** Joins into a flat string. A template yields a rope, whose pieces a recorder would all retain. */
const noteFrom = (...parts: string[]) => parts.join(', ');

const heartbeat = memoized((term, commit) => ({
  name: 'heartbeat',
  note: noteFrom(`term ${term}`, `commit ${commit}`),
}));

const append = memoized((term, first, last, commit) => {
  const which = first === last ? `entry ${first}` : `entries ${first}..${last}`;
  return { name: 'append', note: noteFrom(`term ${term}`, which, `commit ${commit}`) };
});

const acceptance = memoized((term, index) => ({
  name: 'append-reply',
  note: noteFrom(`term ${term}`, `has ${index}`),
}));

const rejection = memoized((term, index, next) => ({
  name: 'append-reply',
  note: `term ${term}, not after ${index}, try ${next}`,
}));

/** Cache slots per kind of label: about as many as are in flight in a busy cluster. */
const CACHE_SLOTS = 16;

/**
 * Caches the labels that `name` builds. A leader sends the same messages to every follower and
 * gets the same replies, and rebuilding these strings would be half the cost of recording. The
 * second argument is a log index, which selects the cache slot.
 */
function memoized(name: (a: number, b: number, c: number, d: number) => MessageName) {
  const cache: { a: number; b: number; c: number; d: number; named: MessageName }[] = [];
  return (a: number, b: number, c = 0, d = 0): MessageName => {
    const last = cache[b % CACHE_SLOTS];
    if (last?.a === a && last.b === b && last.c === c && last.d === d) return last.named;
    const named = name(a, b, c, d);
    cache[b % CACHE_SLOTS] = { a, b, c, d, named };
    return named;
  };
}

function raftNote(message: Message): string {
  switch (message.type) {
    case 'pre-vote':
    case 'vote':
      return `, log to ${message.lastIndex} of term ${message.lastTerm}`;
    case 'pre-vote-reply':
    case 'vote-reply':
      return message.granted ? ', yes' : ', no';
    case 'snapshot': {
      const { meta, offsetBytes, totalBytes, bytes } = message;
      const range = `bytes ${offsetBytes}..${offsetBytes + bytes.length} of ${totalBytes}`;
      return `, to ${meta.index}, ${range}, ${showConfiguration(meta.configuration)}`;
    }
    case 'snapshot-reply':
      return message.installed ? `, has ${message.index}` : `, wants ${message.offsetBytes}`;
    case 'amnesia':
      return `, had ${message.index}`;
    case 'read-index-reply':
      return message.index === 0 ? ', refused' : `, index ${message.index}`;
    default:
      return '';
  }
}
