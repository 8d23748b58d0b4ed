// What is written down: each record is a byte for its kind, and its fields.
//
//    participant   prepare ............ outcome        in doubt between the two
//    coordinator            decision ............ end  committed from the first one on
//
// An abort has no decision: what the coordinator has no record of is aborted. That is *presumed
// abort* (Mohan, Lindsay and Obermarck, "Transaction Management in the R* Distributed Database
// Management System", TODS 1986), and it saves the commonest failure a sync.

import { concatBytes } from '../../base/bytes.ts';
import { layout, u8, u32, u64 } from '../../base/layout.ts';
import { TRANSFER, transaction } from './message.ts';
import { bodyOf, readAs, type Said } from './tables.ts';

const RECORDS = {
  prepare: {
    kind: 1,
    body: layout('it will commit if it is told to', {
      transaction,
      coordinator: u32('who decides'),
      ...TRANSFER,
    }),
  },
  outcome: {
    kind: 2,
    body: layout('it was told', { transaction, commit: u8('1: commit; 0: abort', 'type') }),
  },
  decision: {
    kind: 3,
    body: layout('the transaction is committed', {
      transaction,
      client: u32('who asked for it'),
      request: u64('counts the requests of this client', 'sequence'),
      ...TRANSFER,
    }),
  },
  end: { kind: 4, body: layout('every participant has acknowledged', { transaction }) },
};

export type TwoPhaseRecord = Said<typeof RECORDS>;

export function encodeRecord(record: TwoPhaseRecord): Uint8Array {
  const table = RECORDS[record.type];
  return concatBytes(Uint8Array.of(table.kind), bodyOf(table, record));
}

/** Undefined: these bytes are no record. */
export function decodeRecord(payload: Uint8Array): TwoPhaseRecord | undefined {
  return readAs(RECORDS, payload[0] ?? 0, payload, 1);
}
