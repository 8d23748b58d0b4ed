// The wire format of Raft messages. Each message has a layout for its fixed-size part, and
// functions that write and read it. Three messages end with a variable-length part:
//
//    append       | fixed part | entries              (entry-codec.ts)
//    snapshot     | fixed part | mark | bytes of the snapshot
//    propose      | fixed part | a command
//
// The layouts serve only as documentation and for hex views. Messages are written and read field by
// field, because a simulation handles 100,000 of them per second. tests/unit/engine/teaching/raft-kv/codec.test.ts
// checks that the two agree.

import { layout, type Span, u8, u32, u64 } from '../base/layout.ts';
import type { Message } from '../raft/message.ts';
import type { ByteReader } from '../wire/byte-cursor.ts';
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
const granted = u8('1: yes', 'type');
const context = u64('identifies the read', 'sequence');

const PreVoteBody = layout('pre-vote', { term, lastIndex, lastTerm });
const VoteBody = layout('vote', {
  term,
  lastIndex,
  lastTerm,
  transfer: u8('1: the leader requested this election', 'type'),
});
const VoteReplyBody = layout('vote reply', { term, granted });
export const AppendBody = layout('append', {
  term,
  previousIndex: u64('index of the entry preceding these entries', 'sequence'),
  previousTerm: u64('term of that entry', 'sequence'),
  commitIndex: u64('commit index of the leader', 'sequence'),
  round,
  count: u32('number of entries; 0 for a heartbeat', 'length'),
});
export const AppendReplyBody = layout('append reply', {
  term,
  round,
  index: u64('last matching index, or the previous index that was rejected', 'sequence'),
  conflictTerm: u64('if rejected: the term before conflictIndex', 'sequence'),
  conflictIndex: u64('if rejected: the next index to try', 'sequence'),
  rejected: u8('1: rejected', 'type'),
});
const SnapshotBody = layout('snapshot chunk', {
  term,
  round,
  offsetBytes: u64('offset of this chunk in the snapshot', 'offset'),
  totalBytes: u64('size of the whole snapshot', 'length'),
});
const SnapshotReplyBody = layout('snapshot reply', {
  term,
  round,
  index: u64('index of the snapshot', 'sequence'),
  offsetBytes: u64('next expected offset', 'offset'),
  installed: u8('1: installed and durable', 'type'),
});
const TermBody = layout('term', { term });
const LogLossBody = layout('amnesia', {
  term,
  index: u64('index that was acknowledged and later rejected', 'sequence'),
  entryTerm: u64('its term', 'sequence'),
});
const ReadIndexBody = layout('read index', { term, context });
const ReadIndexReplyBody = layout('read index reply', {
  term,
  context,
  index: u64('index to apply before reading; 0: rejected', 'sequence'),
});

const flag = (reader: ByteReader): boolean => reader.u8() === 1;

/** A service overrides `describeRest` of `append` and `propose` to describe its own commands. */
export const RAFT_BODIES: Bodies<Message> = {
  'pre-vote': {
    kind: 1,
    fixed: PreVoteBody,
    write(w, m) {
      w.u64(m.term);
      w.u64(m.lastIndex);
      w.u64(m.lastTerm);
    },
    read: (r) => ({ type: 'pre-vote', term: r.u64(), lastIndex: r.u64(), lastTerm: r.u64() }),
  },
  'pre-vote-reply': {
    kind: 2,
    fixed: VoteReplyBody,
    write(w, m) {
      w.u64(m.term);
      w.u8(Number(m.granted));
    },
    read: (r) => ({ type: 'pre-vote-reply', term: r.u64(), granted: flag(r) }),
  },
  vote: {
    kind: 3,
    fixed: VoteBody,
    write(w, m) {
      w.u64(m.term);
      w.u64(m.lastIndex);
      w.u64(m.lastTerm);
      w.u8(Number(m.transfer));
    },
    read: (r) => ({
      type: 'vote',
      term: r.u64(),
      lastIndex: r.u64(),
      lastTerm: r.u64(),
      transfer: flag(r),
    }),
  },
  'vote-reply': {
    kind: 4,
    fixed: VoteReplyBody,
    write(w, m) {
      w.u64(m.term);
      w.u8(Number(m.granted));
    },
    read: (r) => ({ type: 'vote-reply', term: r.u64(), granted: flag(r) }),
  },
  append: {
    kind: 5,
    fixed: AppendBody,
    write(w, m) {
      w.u64(m.term);
      w.u64(m.previousIndex);
      w.u64(m.previousTerm);
      w.u64(m.commitIndex);
      w.u64(m.round);
      w.u32(m.entries.length);
      writeEntries(w, m.entries);
    },
    read(r) {
      const term = r.u64();
      const previousIndex = r.u64();
      const previousTerm = r.u64();
      const commitIndex = r.u64();
      const round = r.u64();
      const entries = readEntries(r, previousIndex + 1, r.u32());
      return { type: 'append', term, previousIndex, previousTerm, commitIndex, round, entries };
    },
    describeRest: (bytes, offset) => describeAppended(bytes, offset, describeOpaqueCommand),
  },
  'append-reply': {
    kind: 6,
    fixed: AppendReplyBody,
    write(w, m) {
      w.u64(m.term);
      w.u64(m.round);
      w.u64(m.index);
      w.u64(m.conflictTerm);
      w.u64(m.conflictIndex);
      w.u8(Number(m.rejected));
    },
    read(r) {
      const term = r.u64();
      const round = r.u64();
      const index = r.u64();
      const conflictTerm = r.u64();
      const conflictIndex = r.u64();
      const rejected = flag(r);
      return { type: 'append-reply', term, round, index, conflictTerm, conflictIndex, rejected };
    },
  },
  snapshot: {
    kind: 7,
    fixed: SnapshotBody,
    write(w, m) {
      w.u64(m.term);
      w.u64(m.round);
      w.u64(m.offsetBytes);
      w.u64(m.totalBytes);
      writeSnapshotMeta(w, m.meta);
      w.raw(m.bytes);
    },
    read(r) {
      const term = r.u64();
      const round = r.u64();
      const offsetBytes = r.u64();
      const totalBytes = r.u64();
      const meta = readSnapshotMeta(r);
      return { type: 'snapshot', term, round, offsetBytes, totalBytes, meta, bytes: r.rest() };
    },
    describeRest: describeChunk,
  },
  'snapshot-reply': {
    kind: 8,
    fixed: SnapshotReplyBody,
    write(w, m) {
      w.u64(m.term);
      w.u64(m.round);
      w.u64(m.index);
      w.u64(m.offsetBytes);
      w.u8(Number(m.installed));
    },
    read: (r) => ({
      type: 'snapshot-reply',
      term: r.u64(),
      round: r.u64(),
      index: r.u64(),
      offsetBytes: r.u64(),
      installed: flag(r),
    }),
  },
  amnesia: {
    kind: 13,
    fixed: LogLossBody,
    write(w, m) {
      w.u64(m.term);
      w.u64(m.index);
      w.u64(m.entryTerm);
    },
    read: (r) => ({ type: 'amnesia', term: r.u64(), index: r.u64(), entryTerm: r.u64() }),
  },
  'timeout-now': {
    kind: 9,
    fixed: TermBody,
    write: (w, m) => w.u64(m.term),
    read: (r) => ({ type: 'timeout-now', term: r.u64() }),
  },
  propose: {
    kind: 10,
    fixed: TermBody,
    write(w, m) {
      w.u64(m.term);
      w.raw(m.data);
    },
    read: (r) => ({ type: 'propose', term: r.u64(), data: r.rest() }),
    describeRest: (bytes, offset) => describeOpaqueCommand(bytes.subarray(offset), offset),
  },
  'read-index': {
    kind: 11,
    fixed: ReadIndexBody,
    write(w, m) {
      w.u64(m.term);
      w.u64(m.context);
    },
    read: (r) => ({ type: 'read-index', term: r.u64(), context: r.u64() }),
  },
  'read-index-reply': {
    kind: 12,
    fixed: ReadIndexReplyBody,
    write(w, m) {
      w.u64(m.term);
      w.u64(m.context);
      w.u64(m.index);
    },
    read: (r) => ({
      type: 'read-index-reply',
      term: r.u64(),
      context: r.u64(),
      index: r.u64(),
    }),
  },
};

/** Describes the entries of an `append`, which start at `offset`. */
export function describeAppended(
  bytes: Uint8Array,
  offset: number,
  describeCommand: DescribeData,
): Span[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset + offset - AppendBody.size);
  const { previousIndex } = AppendBody.read(view, 0);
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
