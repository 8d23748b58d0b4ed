// The file formats that a dump can decode: those of a local database, of a cluster's
// servers, of the tutorial's replicated key-value store, and of backups and exports.

import type { Span } from '../base/layout.ts';
import { describeDatabaseFile } from '../distributed/describe-file.ts';
import type { DescribeOptions } from '../lsm/describe-file.ts';
import { describeStream } from '../lsm/describe-stream.ts';
import { KEY_VALUE_FORMATS } from '../teaching/raft-kv/file-formats.ts';

/** Describes the file called `name` as a tree of named byte ranges. Never throws. */
export function describeAnyFile(name: string, bytes: Uint8Array, options?: DescribeOptions): Span {
  const stream = describeStream(bytes, options?.window);
  return stream ?? describeDatabaseFile(name, bytes, options, KEY_VALUE_FORMATS);
}
