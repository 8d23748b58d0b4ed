// The log records of two-phase commit. Each is a kind byte followed by its fields.
//
//    participant   prepare ............ outcome        in doubt between the two
//    coordinator            decision ............ end  committed from the first one on
//
// An abort has no decision record, because a transaction that the coordinator has no record of is
// aborted. This is presumed abort (Mohan, Lindsay and Obermarck, "Transaction Management in the R*
// Distributed Database Management System", TODS 1986), which saves a sync in the most common
// failure case.

import { concatBytes } from '../../base/bytes.ts';
import { layout, u8, u32, u64 } from '../../base/layout.ts';
import { TRANSFER, transaction } from './message.ts';
import { bodyOf, type ObjectOf, readAs } from './tables.ts';

const RECORDS = {
  prepare: {
    kind: 1,
    body: layout('the participant is prepared to commit', {
      transaction,
      coordinator: u32('node ID of the coordinator'),
      ...TRANSFER,
    }),
  },
  outcome: {
    kind: 2,
    body: layout('the participant received the decision', {
      transaction,
      commit: u8('1: commit; 0: abort', 'type'),
    }),
  },
  decision: {
    kind: 3,
    body: layout('the transaction is committed', {
      transaction,
      client: u32('node ID of the client'),
      request: u64('the request number', 'sequence'),
      ...TRANSFER,
    }),
  },
  end: { kind: 4, body: layout('every participant has acknowledged', { transaction }) },
};

export type TwoPhaseRecord = ObjectOf<typeof RECORDS>;

export function encodeRecord(record: TwoPhaseRecord): Uint8Array {
  const table = RECORDS[record.type];
  return concatBytes(Uint8Array.of(table.kind), bodyOf(table, record));
}

/** Decodes a record. Returns undefined if it is malformed. */
export function decodeRecord(payload: Uint8Array): TwoPhaseRecord | undefined {
  return readAs(RECORDS, payload[0] ?? 0, payload, 1);
}
