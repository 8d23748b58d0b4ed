// The format of a snapshot file, which holds the state machine at one log index.
//
//    0              64                          size - 24        size
//    +--------------+---------------------------+----------------+
//    | file header  | state machine data        | trailer        |
//    +--------------+---------------------------+----------------+
//      number: index; link a: state hash          machine, size, crc
//
// The trailer's checksum covers everything before it except the header, which has its own.

import { crc32 } from '../base/crc32.ts';
import { layout, type Span, u32, u64, viewOf } from '../base/layout.ts';
import { describeHeader, type FileFormat, HEADER_BYTES } from '../env/header.ts';

export const SNAPSHOT_FORMAT: FileFormat = {
  magic: 'FDB_SNP\0',
  version: 1,
  noun: 'a snapshot of a state machine',
  links: ['the state hash of the machine at that entry', 'zero'],
};

/** The last bytes of a snapshot file. */
export const SnapshotTrailer = layout('snapshot trailer', {
  machine: u32('the kind of state machine that wrote it', 'type'),
  reserved: u32('zero; reserved for later versions', 'padding'),
  bodyBytes: u64('bytes between header and trailer', 'length'),
  reserved2: u32('zero; reserved for later versions', 'padding'),
  crc: u32('CRC32 of everything after the header', 'checksum'),
});

/** Describes a snapshot file. `describeBody` describes the state machine's data. */
export function describeSnapshot(
  bytes: Uint8Array,
  describeBody: (body: Uint8Array, offset: number, machine: number) => Span[],
): Span {
  const size = bytes.length;
  const whole = { name: SNAPSHOT_FORMAT.noun, kind: 'header', offset: 0, size } as const;
  const trailerAt = size - SnapshotTrailer.size;
  if (trailerAt < HEADER_BYTES) {
    const doc = 'truncated';
    const children: Span[] =
      size === 0 ? [] : [{ name: 'header', kind: 'corrupt', offset: 0, size, doc }];
    return { ...whole, doc: 'the whole file', children };
  }
  const view = viewOf(bytes);
  const machine = view.getUint32(trailerAt + SnapshotTrailer.at.machine, true);
  const crc = crc32(bytes, HEADER_BYTES, trailerAt + SnapshotTrailer.at.crc);
  const isValid = view.getUint32(trailerAt + SnapshotTrailer.at.crc, true) === crc;
  const trailer: Span = {
    name: 'trailer',
    offset: trailerAt,
    size: SnapshotTrailer.size,
    kind: isValid ? 'header' : 'corrupt',
    doc: isValid ? 'marks the snapshot as complete' : 'checksum mismatch',
    children: SnapshotTrailer.spans(view, trailerAt),
  };
  const body = bytes.subarray(HEADER_BYTES, trailerAt);
  const named = body.length === 0 ? [] : describeBody(body, HEADER_BYTES, machine);
  const children = [describeHeader(SNAPSHOT_FORMAT, bytes), ...named, trailer];
  return { ...whole, doc: 'the whole file', children };
}
