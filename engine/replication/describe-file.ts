// Describes any file of a replicated server as a tree of named byte ranges: a Raft log, a snapshot,
// or a file of the state machine's store, which lsm/describe-file.ts handles.

import { text } from '../base/bytes.ts';
import type { Span } from '../base/layout.ts';
import { type DescribeOptions, describeFile } from '../lsm/describe-file.ts';
import { describeLog } from '../lsm/wal/describe.ts';
import { type DescribeData, describeOpaqueCommand } from './entry-codec.ts';
import { inGeneration, numbersOf, raftLogSeal } from './file-names.ts';
import { describeChange } from './raft-record.ts';
import { RAFT_FORMAT } from './raft-storage.ts';
import { describeSnapshot, SNAPSHOT_FORMAT } from './snapshot-format.ts';

/** Describes the parts of a server's files whose format the service defines. */
export interface ServiceFormats {
  readonly describeData: DescribeData;
  /** Describes the body of a snapshot. Returns undefined for an unknown kind of state machine. */
  describeBody(body: Uint8Array, offset: number, machine: number): Span[] | undefined;
}

/** Leaves all commands and snapshot bodies undecoded. */
export const OPAQUE_FORMATS: ServiceFormats = {
  describeData: describeOpaqueCommand,
  describeBody: () => undefined,
};

/** Describes the file called `name`; see `describeFile`. Never throws. */
export function describeReplicatedFile(
  name: string,
  bytes: Uint8Array,
  options: DescribeOptions,
  formats: ServiceFormats,
): Span {
  const magic = text(bytes.subarray(0, 8));
  const [number] = numbersOf('raft-log', [name]);
  if (magic === RAFT_FORMAT.magic || number !== undefined) {
    const { window = { from: 0, to: bytes.length }, near } = options;
    const seal = number === undefined ? undefined : raftLogSeal(number);
    const describe = (payload: Uint8Array, offset: number) =>
      describeChange(payload, offset, formats.describeData);
    return describeLog(RAFT_FORMAT, bytes, describe, seal, window, near);
  }
  if (magic === SNAPSHOT_FORMAT.magic || numbersOf('snapshot', [name]).length > 0)
    return describeSnapshot(
      bytes,
      (body, offset, machine) =>
        formats.describeBody(body, offset, machine) ?? [opaqueBody(body, offset)],
    );
  return describeFile(inGeneration(name)?.name ?? name, bytes, options);
}

function opaqueBody(body: Uint8Array, offset: number): Span {
  const doc = 'the data of an unknown kind of state machine';
  return { name: 'body', kind: 'value', offset, size: body.length, doc };
}
