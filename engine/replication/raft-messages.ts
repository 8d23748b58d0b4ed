// The wire format of Raft messages. Their types are in raft/message.ts, because the consensus core
// does not depend on an encoding. The compiler checks that every property has a field here.
//
// `append` and its reply are up to nine in ten messages, so they have their own writers and readers,
// which V8 can specialize. Declaring them with `body` slows a simulation of Raft by about 5%.

import { layout, type Span, viewOf } from '../base/layout.ts';
import type { Append, AppendReply, Message } from '../raft/message.ts';
import { BODY_AT } from '../wire/envelope.ts';
import { type Body, body, flag, remainingBytes, u32, u64 } from '../wire/fields.ts';
import type { Bodies } from '../wire/message-codec.ts';
import {
  type DescribeData,
  describeEntries,
  describeOpaqueCommand,
  describeSnapshotMeta,
  readEntries,
  readSnapshotMeta,
  writeEntries,
  writeSnapshotMeta,
} from './entry-codec.ts';

const term = u64('the term of the sender', 'sequence');
const round = u64('heartbeat round of the leader', 'sequence');
const lastIndex = u64("index of the last entry in the sender's log", 'sequence');
const lastTerm = u64('term of that entry', 'sequence');
const granted = flag('1: yes');
const context = u64('identifies the read', 'sequence');

export const AppendBody = layout('append', {
  term,
  previousIndex: u64('index of the entry preceding these entries', 'sequence'),
  previousTerm: u64('term of that entry', 'sequence'),
  commitIndex: u64('commit index of the leader', 'sequence'),
  round,
  count: u32('number of entries; 0 for a heartbeat', 'length'),
});

const append: Body<Append> = {
  kind: 5,
  fixed: AppendBody,
  describeRest: (bytes, offset) => describeAppended(bytes, offset, describeOpaqueCommand),
  write(writer, message) {
    writer.u64(message.term);
    writer.u64(message.previousIndex);
    writer.u64(message.previousTerm);
    writer.u64(message.commitIndex);
    writer.u64(message.round);
    writer.u32(message.entries.length);
    writeEntries(writer, message.entries);
  },
  read(reader) {
    const term = reader.u64();
    const previousIndex = reader.u64();
    const previousTerm = reader.u64();
    const commitIndex = reader.u64();
    const round = reader.u64();
    const entries = readEntries(reader, previousIndex + 1, reader.u32());
    return { type: 'append', term, previousIndex, previousTerm, commitIndex, round, entries };
  },
};

export const AppendReplyBody = layout('append reply', {
  term,
  round,
  index: u64('last matching index, or the previous index that was rejected', 'sequence'),
  conflictTerm: u64('if rejected: the term before conflictIndex', 'sequence'),
  conflictIndex: u64('if rejected: the next index to try', 'sequence'),
  rejected: flag('1: rejected'),
});

const appendReply: Body<AppendReply> = {
  kind: 6,
  fixed: AppendReplyBody,
  describeRest: undefined,
  write(writer, message) {
    writer.u64(message.term);
    writer.u64(message.round);
    writer.u64(message.index);
    writer.u64(message.conflictTerm);
    writer.u64(message.conflictIndex);
    writer.u8(Number(message.rejected));
  },
  read: (reader) => ({
    type: 'append-reply',
    term: reader.u64(),
    round: reader.u64(),
    index: reader.u64(),
    conflictTerm: reader.u64(),
    conflictIndex: reader.u64(),
    rejected: reader.u8() === 1,
  }),
};

/** A service overrides `describeRest` of `append` and `propose` to describe its own commands. */
export const RAFT_BODIES: Bodies<Message> = {
  'pre-vote': body(1, { term, lastIndex, lastTerm }),
  'pre-vote-reply': body(2, { term, granted }),
  vote: body(3, {
    term,
    lastIndex,
    lastTerm,
    transfer: flag('1: the leader requested this election'),
  }),
  'vote-reply': body(4, { term, granted }),
  append,
  'append-reply': appendReply,
  snapshot: body(
    7,
    {
      term,
      round,
      offsetBytes: u64('offset of this chunk in the snapshot', 'offset'),
      totalBytes: u64('size of the whole snapshot', 'length'),
      meta: { write: writeSnapshotMeta, read: readSnapshotMeta },
      bytes: remainingBytes,
    },
    describeChunk,
  ),
  'snapshot-reply': body(8, {
    term,
    round,
    index: u64('index of the snapshot', 'sequence'),
    offsetBytes: u64('next expected offset', 'offset'),
    installed: flag('1: installed and durable'),
  }),
  'timeout-now': body(9, { term }),
  propose: body(10, { term, data: remainingBytes }, (bytes, offset) =>
    describeOpaqueCommand(bytes.subarray(offset), offset),
  ),
  'read-index': body(11, { term, context }),
  'read-index-reply': body(12, {
    term,
    context,
    index: u64('index to apply before reading; 0: rejected', 'sequence'),
  }),
  amnesia: body(13, {
    term,
    index: u64('index that was acknowledged and later rejected', 'sequence'),
    entryTerm: u64('its term', 'sequence'),
  }),
};

/** Describes the entries of an `append`, which start at `offset`. */
export function describeAppended(
  bytes: Uint8Array,
  offset: number,
  describeCommand: DescribeData,
): Span[] {
  const { previousIndex } = AppendBody.read(viewOf(bytes), BODY_AT);
  return describeEntries(bytes, offset, bytes.length, previousIndex + 1, describeCommand);
}

function describeChunk(bytes: Uint8Array, offset: number): Span[] {
  const mark = describeSnapshotMeta(bytes, offset, bytes.length);
  const at = mark === undefined ? offset : offset + mark.size;
  const size = bytes.length - at;
  const kind = mark === undefined ? 'corrupt' : 'value';
  const rest: Span = { name: 'bytes', kind, offset: at, size, doc: 'a chunk of the snapshot' };
  return [...(mark === undefined ? [] : [mark]), ...(size > 0 ? [rest] : [])];
}
