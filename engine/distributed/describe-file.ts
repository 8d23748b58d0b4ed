// Describes any file of a distributed database server as a tree of named byte ranges. It adds the
// coordinator's log records and snapshots to the formats in replication/describe-file.ts.

import type { Span } from '../base/layout.ts';
import type { DescribeOptions } from '../lsm/describe-file.ts';
import { describeLog } from '../lsm/wal/describe.ts';
import {
  describeReplicatedFile,
  OPAQUE_FORMATS,
  type ServiceFormats,
} from '../replication/describe-file.ts';
import { numbersOf } from '../replication/file-names.ts';
import { COORDINATOR_MACHINE } from './coordinator/machine.ts';
import { describeState } from './coordinator/snapshot.ts';
import { BATCHES_FORMAT, batchFileSeal } from './log-server/batch-files.ts';
import { describeRecord, isRecord } from './records.ts';

/**
 * Describes the file called `name`; see `describeFile`. Never throws.
 * @param fallback describes the commands and snapshots that are not a coordinator's
 */
export function describeDatabaseFile(
  name: string,
  bytes: Uint8Array,
  options: DescribeOptions = {},
  fallback: ServiceFormats = OPAQUE_FORMATS,
): Span {
  const [number] = numbersOf('batches', [name]);
  if (number !== undefined) {
    const { window, near } = options;
    return describeLog(BATCHES_FORMAT, bytes, undefined, batchFileSeal(number), window, near);
  }
  return describeReplicatedFile(name, bytes, options, {
    describeData: (data, offset) =>
      isRecord(data) ? describeRecord(data, offset) : fallback.describeData(data, offset),
    describeBody: (body, offset, machine) =>
      machine === COORDINATOR_MACHINE.id
        ? describeState(body, offset)
        : fallback.describeBody(body, offset, machine),
  });
}
