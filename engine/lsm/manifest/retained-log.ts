// The manifest's record of the change log, which follows the tables of a version edit.
//
//     | log ID | limits | segment count | oldest | flushed | segment | segment | ...
//
//     position:  version u64 | index u32 | time u64
//     segment:   is table u8 | file number u64 | start u64 | end u64 | position of its last commit
//
// An edit lists only the segments that it adds, and removes those up to `oldest`. An edit without
// this record leaves the change log as it is. Only version 2 of the manifest format has the record.

import { layout, type Span, u8, u32, u64, viewOf } from '../../base/layout.ts';
import { comparePositions, type Position, type Retention } from '../change-log.ts';

/** Consecutive commits in one file: a byte range of a write-ahead log, or an imported table. */
export interface Segment {
  readonly kind: 'wal' | 'table';
  readonly number: number;
  readonly startBytes: number;
  readonly endBytes: number;
  readonly last: Position;
}

/** The part of a change log that precedes the unflushed write-ahead logs. */
export interface RetainedLog {
  readonly retention: Retention;
  /** The position before the first retained commit. It can be later than `flushed`. */
  readonly oldest: Position;
  /** The last commit that the version's tables contain. */
  readonly flushed: Position;
  /** The segments from `oldest` to `flushed`, in commit order. */
  readonly segments: readonly Segment[];
}

const LogHeader = layout('change log', {
  log: u32('random ID of the change log'),
  bytesMax: u64('size limit of the change log', 'length'),
  ageMsMax: u64('age limit of the change log, in milliseconds'),
  segmentCount: u32('number of segments added', 'length'),
});

const StoredPosition = layout('position', {
  version: u64("sequence number of the commit's first entry", 'sequence'),
  index: u32('part of an import, or 0'),
  timeMs: u64('commit time, in milliseconds since 1970'),
});

const SegmentHeader = layout('segment', {
  isTable: u8('0 for a write-ahead log, 1 for an imported table', 'type'),
  number: u64('file number', 'sequence'),
  startBytes: u64('offset at which the segment starts', 'offset'),
  endBytes: u64('offset at which the segment ends', 'offset'),
});

const OLDEST_AT = LogHeader.size;
const FLUSHED_AT = OLDEST_AT + StoredPosition.size;
const SEGMENTS_AT = FLUSHED_AT + StoredPosition.size;
const SEGMENT_BYTES = SegmentHeader.size + StoredPosition.size;

/** Returns a change log without commits. */
export function emptyLog(retention: Retention, start: Position): RetainedLog {
  return { retention, oldest: start, flushed: start, segments: [] };
}

/** Returns the record that turns `before` into `after`. */
export function logEdit(before: RetainedLog | undefined, after: RetainedLog): RetainedLog {
  if (before?.oldest.log !== after.oldest.log) return after;
  return { ...after, segments: segmentsAfter(after, before.flushed) };
}

/** The inverse of `logEdit`. */
export function applyLogEdit(before: RetainedLog | undefined, edit: RetainedLog): RetainedLog {
  if (before?.oldest.log !== edit.oldest.log) return edit;
  return { ...edit, segments: [...segmentsAfter(before, edit.oldest), ...edit.segments] };
}

function segmentsAfter({ segments }: RetainedLog, position: Position): Segment[] {
  return segments.filter(({ last }) => comparePositions(last, position) > 0);
}

export function encodeLog({ retention, oldest, flushed, segments }: RetainedLog): Uint8Array {
  const bytes = new Uint8Array(SEGMENTS_AT + segments.length * SEGMENT_BYTES);
  const view = viewOf(bytes);
  LogHeader.write(view, 0, { ...retention, log: oldest.log, segmentCount: segments.length });
  StoredPosition.write(view, OLDEST_AT, oldest);
  StoredPosition.write(view, FLUSHED_AT, flushed);
  for (const [i, segment] of segments.entries()) {
    const at = SEGMENTS_AT + i * SEGMENT_BYTES;
    SegmentHeader.write(view, at, { ...segment, isTable: Number(segment.kind === 'table') });
    StoredPosition.write(view, at + SegmentHeader.size, segment.last);
  }
  return bytes;
}

/** Returns undefined unless the bytes are exactly one record. */
export function decodeLog(bytes: Uint8Array): RetainedLog | undefined {
  if (bytes.length < SEGMENTS_AT) return undefined;
  const view = viewOf(bytes);
  const { log, segmentCount, ...retention } = LogHeader.read(view, 0);
  if (bytes.length !== SEGMENTS_AT + segmentCount * SEGMENT_BYTES) return undefined;
  const positionAt = (at: number): Position => ({ log, ...StoredPosition.read(view, at) });
  const segments: Segment[] = [];
  for (let at = SEGMENTS_AT; at < bytes.length; at += SEGMENT_BYTES) {
    const { isTable, ...place } = SegmentHeader.read(view, at);
    const last = positionAt(at + SegmentHeader.size);
    segments.push({ kind: isTable ? 'table' : 'wal', ...place, last });
  }
  return { retention, oldest: positionAt(OLDEST_AT), flushed: positionAt(FLUSHED_AT), segments };
}

/** Returns the spans of the record that starts at `offset` and ends an edit. */
export function describeLogEdit(edit: Uint8Array, offset: number): Span[] {
  const view = viewOf(edit);
  const position = (name: string, at: number): Span[] =>
    StoredPosition.spans(view, at).map((span) => ({ ...span, name: `${name} ${span.name}` }));
  const spans = LogHeader.spans(view, offset);
  spans.push(
    ...position('oldest', offset + OLDEST_AT),
    ...position('flushed', offset + FLUSHED_AT),
  );
  for (let at = offset + SEGMENTS_AT; at < edit.length; at += SEGMENT_BYTES)
    spans.push(...SegmentHeader.spans(view, at), ...position('last', at + SegmentHeader.size));
  return spans;
}
