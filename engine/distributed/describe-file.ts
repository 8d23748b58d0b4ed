// Any file of a server of the distributed database as a tree of named byte ranges: those of a
// coordinator, which has its own records in a Raft log, and all that describe-server-file.ts knows.

import type { Span } from '../base/layout.ts';
import type { DescribeOptions } from '../lsm/describe-file.ts';
import { describeCommand } from '../teaching/raft-kv/commands.ts';
import { describeServerFile, type OwnBytes } from '../teaching/raft-kv/describe-server-file.ts';
import { COORDINATOR_MACHINE } from './coordinator/machine.ts';
import { describeState } from './coordinator/snapshot.ts';
import { describeRecord, isRecord } from './records.ts';

const OWN: OwnBytes = {
  describeData: (data, offset) =>
    isRecord(data) ? describeRecord(data, offset) : describeCommand(data, offset),
  describeBody: (body, offset, machine) =>
    machine === COORDINATOR_MACHINE.id ? describeState(body, offset) : undefined,
};

/** The bytes of the file called `name`, named; see `describeFile`. It never throws. */
export function describeDatabaseFile(
  name: string,
  bytes: Uint8Array,
  options: DescribeOptions = {},
): Span {
  return describeServerFile(name, bytes, options, OWN);
}
