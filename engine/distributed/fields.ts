// The encodings that messages share with the stored state of coordinators and storage servers.

import { copyOf, EMPTY_BYTES } from '../base/bytes.ts';
import {
  bytes,
  converted,
  type Field,
  group,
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

/** An entry that cannot refer to log servers. */
export const tailEntry: Field<TailEntry> = struct(tailEntryFields);

const HIGH_BIT = 2 ** 31;

/** `isLogged` is the top bit of the time. */
const batchTime = group<Pick<StoredWrites, 'timeMs' | 'isLogged'>>('time', {
  write(writer, { timeMs, isLogged }) {
    writer.u32(timeMs % 2 ** 32);
    writer.u32(Math.floor(timeMs / 2 ** 32) + (isLogged ? HIGH_BIT : 0));
  },
  read(reader) {
    const [low, high] = [reader.u32(), reader.u32()];
    const timeMs = (high % HIGH_BIT) * 2 ** 32 + low;
    return high < HIGH_BIT ? { timeMs } : { timeMs, isLogged: true };
  },
});

/** The fields that the log adds to a stored batch. */
export const batchOutcome = { ...batchTime, skipped: list(u16(), u16()) };

export const storedWrites: Field<StoredWrites> = struct({ ...storedBatchFields, ...batchOutcome });

export const feedEntry: Field<TailEntry> = struct({
  ...tailEntryFields,
  stored: optional(storedWrites),
});
