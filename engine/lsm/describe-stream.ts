// Describes a backup or an export (chunk-stream.ts) as a tree of named byte ranges.
//
// Each chunk is checked against the checksum stored before it, so the chunks after a corrupt payload
// are still described. Only the lengths locate the chunks, so those after a corrupt length are not.

import { show, text, utf8 } from '../base/bytes.ts';
import { crc32 } from '../base/crc32.ts';
import { type ByteWindow, type Span, type SpanKind, shifted, viewOf } from '../base/layout.ts';
import { BACKUP_FORMAT, BackupFileHeader, BYTES, FILE } from './backup-stream.ts';
import { ChunkHeader, type StreamFormat, StreamHeader, Trailer } from './chunk-stream.ts';
import { describeBatch } from './describe-batch.ts';
import { EXPORT_FORMAT } from './export-stream.ts';
import { describeSafely } from './wal/describe.ts';

const TRUNCATED = 'the file is truncated, or a length is damaged';

/** Describes the parts that overlap `window`. Returns undefined for any other kind of file. */
export function describeStream(bytes: Uint8Array, window?: ByteWindow): Span | undefined {
  const format = [BACKUP_FORMAT, EXPORT_FORMAT].find((one) => hasFormat(bytes, one));
  if (format === undefined) return undefined;
  const children = [...partsIn(bytes, format, window ?? { from: 0, to: bytes.length })];
  return { ...span(format.noun, 'header', 0, bytes.length, 'the whole file'), children };
}

/** If the magic number is corrupt, the header's checksum still matches the original one. */
function hasFormat(bytes: Uint8Array, { magic }: StreamFormat): boolean {
  if (text(bytes.subarray(0, magic.length)) === magic) return true;
  if (bytes.length < StreamHeader.size) return false;
  const crc = crc32(bytes, magic.length, StreamHeader.at.crc, crc32(utf8(magic)));
  return crc === viewOf(bytes).getUint32(StreamHeader.at.crc, true);
}

function* partsIn(bytes: Uint8Array, format: StreamFormat, window: ByteWindow): Generator<Span> {
  const corruptFrom = (at: number, name: string, doc: string): Span =>
    span(name, 'corrupt', at, bytes.length - at, doc);
  if (bytes.length < StreamHeader.size) return yield corruptFrom(0, 'header', TRUNCATED);
  const view = viewOf(bytes);
  let seed = view.getUint32(StreamHeader.at.crc, true);
  let at = StreamHeader.size;
  if (window.from < at) {
    const isValid = seed === crc32(bytes, 0, StreamHeader.at.crc);
    yield checked('header', `opens ${format.noun}`, StreamHeader.spans(view, 0), isValid);
  }
  for (let isComplete = false; at < window.to || at === bytes.length;) {
    if (isComplete && at === bytes.length) return;
    if (isComplete) return yield corruptFrom(at, 'extra bytes', 'they follow the trailer');
    const length = at + ChunkHeader.size > bytes.length ? Infinity : view.getUint32(at, true);
    const end = at + ChunkHeader.size + (length || Trailer.size);
    if (end > bytes.length) return yield corruptFrom(at, 'incomplete stream', TRUNCATED);
    if (end > window.from) yield shifted(describeChunk(bytes.subarray(at, end), format, seed), at);
    seed = view.getUint32(at + ChunkHeader.at.crc, true);
    isComplete = length === 0;
    at = end;
  }
}

function describeChunk(chunk: Uint8Array, format: StreamFormat, seed: number): Span {
  const [view, at] = [viewOf(chunk), ChunkHeader.size];
  const { length, crc } = ChunkHeader.read(view, 0);
  const isValid = crc === crc32(chunk, at, chunk.length, seed);
  const part = (name: string, doc: string, ...payload: Span[]): Span =>
    checked(name, doc, [...ChunkHeader.spans(view, 0), ...payload], isValid);
  const rest = (name: string, kind: SpanKind, from: number, doc: string): Span => ({
    ...span(name, kind, from, chunk.length - from, doc),
    value: show(chunk.subarray(from)),
  });
  if (length === 0) return part('trailer', `ends ${format.noun}`, ...Trailer.spans(view, at));
  if (!isValid)
    return part('chunk', 'damaged', rest('payload', 'corrupt', at, 'checksum mismatch'));
  if (format === EXPORT_FORMAT) {
    const batch = describeSafely(chunk.subarray(at), at, describeBatch);
    return part('batch', 'keys in ascending order; its sequence numbers are unused', ...batch);
  }
  if (chunk[at] === FILE && length > BackupFileHeader.size) {
    const name = rest('name', 'key', at + BackupFileHeader.size, 'name of the file');
    return part('file start', `begins ${name.value}`, ...BackupFileHeader.spans(view, at), name);
  }
  if (chunk[at] !== BYTES || length === 1)
    return part('chunk', 'of no known kind', rest('payload', 'corrupt', at, 'malformed'));
  const kind = { ...span('kind', 'type', at, 1, '2: bytes of the current file'), value: BYTES };
  const contents = rest('contents', 'value', at + 1, 'an exact copy, which restore writes out');
  return part('file data', 'continues the file that was started last', kind, contents);
}

/** Returns a part that consists of `children`, which start at offset 0 and share one checksum. */
function checked(name: string, doc: string, children: Span[], isValid: boolean): Span {
  const size = children.reduce((sum, child) => sum + child.size, 0);
  if (isValid) return { ...span(name, 'header', 0, size, doc), children };
  return { ...span(name, 'corrupt', 0, size, 'checksum mismatch'), children };
}

function span(name: string, kind: SpanKind, offset: number, size: number, doc: string): Span {
  return { name, kind, offset, size, doc };
}
