// Describes the commands and snapshots of the key-value store, for replication/describe-file.ts.

import type { Span } from '../../base/layout.ts';
import type { ServiceFormats } from '../../replication/describe-file.ts';
import { describeCommand } from './commands.ts';
import { describeMap, MAP_MACHINE } from './map-machine.ts';

export const KEY_VALUE_FORMATS: ServiceFormats = { describeData: describeCommand, describeBody };

function describeBody(body: Uint8Array, offset: number, machine: number): Span[] {
  if (machine === MAP_MACHINE.id) return describeMap(body, offset);
  const doc = 'a backup of the tables and the manifest of a store';
  return [{ name: 'backup', kind: 'value', offset, size: body.length, doc }];
}
