// Describes any file of a key-value store replica as a tree of named byte ranges. It adds the
// store's commands and snapshots to the formats in replication/describe-file.ts.

import type { Span } from '../../base/layout.ts';
import type { DescribeOptions } from '../../lsm/describe-file.ts';
import { describeReplicatedFile, type ServiceFormats } from '../../replication/describe-file.ts';
import { describeCommand } from './commands.ts';
import { describeMap, MAP_MACHINE } from './map-machine.ts';

export const KEY_VALUE_FORMATS: ServiceFormats = { describeData: describeCommand, describeBody };

/**
 * Describes the file called `name`; see `describeFile`. Never throws.
 * @param own the formats of another service, which take precedence
 */
export function describeServerFile(
  name: string,
  bytes: Uint8Array,
  options: DescribeOptions = {},
  own: ServiceFormats = KEY_VALUE_FORMATS,
): Span {
  return describeReplicatedFile(name, bytes, options, {
    describeData: own.describeData,
    describeBody: (body, offset, machine) =>
      own.describeBody(body, offset, machine) ?? describeBody(body, offset, machine),
  });
}

function describeBody(body: Uint8Array, offset: number, machine: number): Span[] {
  if (machine === MAP_MACHINE.id) return describeMap(body, offset);
  const doc = 'a backup of the tables and the manifest of a store';
  return [{ name: 'backup', kind: 'value', offset, size: body.length, doc }];
}
