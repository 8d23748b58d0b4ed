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
  u16,
  u32,
  u64,
} from '../wire/fields.ts';
import { BOOTSTRAPS } from './coordinator/range-map.ts';
import type { Decision } from './coordinator/state.ts';
import type { StoredWrites, TailEntry, TailWrites } from './coordinator/tail.ts';
import { storedBatchFields } from './records.ts';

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

export const tailWrites: Field<TailWrites> = struct({ openEnded: list(u32()), batch: bytes });

const tailEntryFields = {
  version: u64(),
  servers: list(u64()),
  roles: list(struct({ server: u64(), role, ...keySpan })),
  writes: converted(
    tailWrites,
    (writes: TailWrites | undefined) => writes ?? NO_WRITES,
    (writes) => (writes.batch.length === 0 ? undefined : writes),
  ),
};

/** The released form of an entry, which cannot refer to log servers. */
export const tailEntry: Field<TailEntry> = struct(tailEntryFields);

/** The fields that the log adds to a stored batch. */
export const batchOutcome = { timeMs: u64(), skipped: list(u16(), u16()) };

export const storedWrites: Field<StoredWrites> = struct({ ...storedBatchFields, ...batchOutcome });

export const feedEntry: Field<TailEntry> = struct({
  ...tailEntryFields,
  stored: optional(storedWrites),
});
