// The encoding of Raft log entries, which is the same in messages and in the log on disk.
//
//    0        8      9        13
//    +--------+------+--------+------+
//    | term   | kind | length | data |      repeated for each entry
//    +--------+------+--------+------+
//
// The index is not stored with each entry, because entries are contiguous and the enclosing message
// or record gives the first index.

import { FerrisError } from '../base/errors.ts';
import { layout, type Span, u8, u32, u64, viewOf } from '../base/layout.ts';
import { decodeConfiguration, encodeConfiguration } from '../raft/configuration.ts';
import type { Configuration, Entry, LogIndex, SnapshotMeta } from '../raft/message.ts';
import type { ByteReader, ByteWriter } from '../wire/byte-cursor.ts';

/** The header of an entry, which precedes its data. */
export const EntryHead = layout('log entry', {
  term: u64('term of the leader that created the entry', 'sequence'),
  kind: u8('1 no-op, 2 command, 3 configuration', 'type'),
  length: u32('length of the data', 'length'),
});

/** The header of a snapshot mark, which identifies a snapshot. The configuration follows it. */
export const SnapshotHead = layout('snapshot mark', {
  index: u64('last index that the snapshot covers', 'sequence'),
  term: u64('the term of that entry', 'sequence'),
  configurationBytes: u32('length of the configuration at that index', 'length'),
});

const KINDS: readonly Entry['kind'][] = ['noop', 'command', 'configuration'];

export function writeEntries(writer: ByteWriter, entries: readonly Entry[]): void {
  for (const { term, kind, data } of entries) {
    writer.u64(term);
    writer.u8(KINDS.indexOf(kind) + 1);
    writer.u32(data.length);
    writer.raw(data);
  }
}

/** Reads `count` entries, with views into the input as their data. @throws FERRIS_CORRUPTION */
export function readEntries(reader: ByteReader, firstIndex: LogIndex, count: number): Entry[] {
  const entries: Entry[] = [];
  for (let i = 0; i < count; i++) {
    const term = reader.u64();
    const kind = KINDS[reader.u8() - 1];
    if (kind === undefined) throw new FerrisError('FERRIS_CORRUPTION', 'unknown log entry kind');
    entries.push({ index: firstIndex + i, term, kind, data: reader.raw(reader.u32()) });
  }
  return entries;
}

export function writeSnapshotMeta(writer: ByteWriter, meta: SnapshotMeta): void {
  const configuration = encodeConfiguration(meta.configuration);
  writer.u64(meta.index);
  writer.u64(meta.term);
  writer.u32(configuration.length);
  writer.raw(configuration);
}

/** @throws FERRIS_CORRUPTION */
export function readSnapshotMeta(reader: ByteReader): SnapshotMeta {
  const index = reader.u64();
  const term = reader.u64();
  const configuration = decodeConfiguration(reader.raw(reader.u32()));
  return { index, term, configuration };
}

/** Describes a command that starts at `offset`. Each service has its own command format. */
export type DescribeData = (data: Uint8Array, offset: number) => Span[];

/** Describes a command of an unknown service as one opaque span. */
export const describeOpaqueCommand: DescribeData = (data, offset) => [
  { name: 'command', kind: 'value', offset, size: data.length, doc: 'a command of the service' },
];

/** Describes the entries between `offset` and `end`, numbering them from `firstIndex`. */
export function describeEntries(
  bytes: Uint8Array,
  offset: number,
  end: number,
  firstIndex: LogIndex,
  describeCommand: DescribeData,
): Span[] {
  const view = viewOf(bytes);
  const spans: Span[] = [];
  let at = offset;
  for (let index = firstIndex; at < end; index++) {
    const dataAt = at + EntryHead.size;
    const next = dataAt <= end ? dataAt + view.getUint32(at + EntryHead.at.length, true) : end + 1;
    if (next > end) return [...spans, cutShort(at, end)];
    const data = bytes.subarray(dataAt, next);
    const kind = view.getUint8(at + EntryHead.at.kind);
    const children = [
      ...EntryHead.spans(view, at),
      ...describeData(kind, data, dataAt, describeCommand),
    ];
    const doc = 'one entry of the replicated log';
    spans.push({
      name: `entry ${index}`,
      kind: 'header',
      offset: at,
      size: next - at,
      doc,
      children,
    });
    at = next;
  }
  return spans;
}

/** Describes the snapshot mark at `offset`. Returns undefined if it extends beyond `end`. */
export function describeSnapshotMeta(
  bytes: Uint8Array,
  offset: number,
  end: number,
): Span | undefined {
  const dataAt = offset + SnapshotHead.size;
  if (dataAt > end) return undefined;
  const view = viewOf(bytes);
  const next = dataAt + view.getUint32(offset + SnapshotHead.at.configurationBytes, true);
  if (next > end) return undefined;
  const data = bytes.subarray(dataAt, next);
  const children = [...SnapshotHead.spans(view, offset), configurationSpan(data, dataAt)];
  const doc = 'a snapshot replaces all entries up to its index';
  return { name: 'snapshot', kind: 'header', offset, size: next - offset, doc, children };
}

/** Formats a configuration as `1,2,3`, or in full as `1,2,4 and 1,2,3, learners 5`. */
export function showConfiguration({ voters, outgoing, learners }: Configuration): string {
  const joint = outgoing.length > 0 ? ` and ${outgoing}` : '';
  return `${voters}${joint}${learners.length > 0 ? `, learners ${learners}` : ''}`;
}

function describeData(
  kind: number,
  data: Uint8Array,
  offset: number,
  describeCommand: DescribeData,
): Span[] {
  if (data.length === 0) return [];
  const name = KINDS[kind - 1];
  if (name === 'command') return describeCommand(data, offset);
  if (name === 'configuration') return [configurationSpan(data, offset)];
  return [{ name: 'data', kind: 'corrupt', offset, size: data.length, doc: 'unknown entry kind' }];
}

function configurationSpan(data: Uint8Array, offset: number): Span {
  const span = { name: 'configuration', offset, size: data.length };
  try {
    const value = showConfiguration(decodeConfiguration(data));
    return {
      ...span,
      kind: 'value',
      value,
      doc: 'the members: a flag, then four lists of varints',
    };
  } catch (error) {
    if (!(error instanceof FerrisError)) throw error;
    return { ...span, kind: 'corrupt', doc: 'malformed configuration' };
  }
}

function cutShort(offset: number, end: number): Span {
  return { name: 'entry', kind: 'corrupt', offset, size: end - offset, doc: 'truncated' };
}
