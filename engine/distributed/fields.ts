// The encodings that messages share with the stored state of coordinators and storage servers.

import { copyOf, EMPTY_BYTES } from '../base/bytes.ts';
import {
  bytes,
  converted,
  type Field,
  list,
  oneOf,
  optional,
  struct,
  u32,
  u64,
} from '../wire/fields.ts';
import { BOOTSTRAPS } from './coordinator/range-map.ts';
import type { Decision } from './coordinator/state.ts';
import type { TailEntry, TailWrites } from './coordinator/tail.ts';

/** A key range. An undefined `end` means that it has no upper bound. */
export const keySpan = { start: bytes, end: optional(bytes) };

/** A key that is decoded as a copy, because a long-lived view would keep its input in memory. */
export const copiedKey: Field<Uint8Array> = converted(
  bytes,
  (key) => key,
  (key) => (key.length === 0 ? EMPTY_BYTES : copyOf(key)),
);

export const decision: Field<Decision> = struct({
  outcome: oneOf(['done', 'no effect', 'conflict', 'too old', 'session expired']),
  version: u64(),
  key: copiedKey,
});

const role = oneOf([BOOTSTRAPS, 'joins', 'serves', 'leaves', 'splits', 'merges']);
const NO_WRITES: TailWrites = { openEnded: [], batch: EMPTY_BYTES };

export const tailEntry: Field<TailEntry> = struct({
  version: u64(),
  servers: list(u64()),
  roles: list(struct({ server: u64(), role, ...keySpan })),
  writes: converted(
    struct({ openEnded: list(u32()), batch: bytes }),
    (writes: TailWrites | undefined) => writes ?? NO_WRITES,
    (writes) => (writes.batch.length === 0 ? undefined : writes),
  ),
});
