// The messages of two-phase commit and their encoding, which uses wire/envelope.ts.
//
//    client                coordinator               participants
//       | -- request ----------> |                        |
//       |                        | -- prepare ----------> |   lock, log, sync
//       |                        | <--------------- vote  |
//       |                    log, sync                    |
//       | <------------- reply   | -- decision ---------> |   log, sync, unlock
//       |                        | <-------- acknowledge  |
//       |                        | <------------ inquire  |   if no decision arrives

import { layout, u8, u32, u64 } from '../../base/layout.ts';
import type { NodeId } from '../../env/program.ts';
import { ByteWriter } from '../../wire/byte-cursor.ts';
import { BODY_AT, beginEnvelope, isBetween, kindOf, sealEnvelope } from '../../wire/envelope.ts';
import { bodyOf, type ObjectOf, readAs } from './tables.ts';

const request = u64('the request number', 'sequence');
const run = u32('the run number of the coordinator', 'sequence');

/** A transaction ID, which is never reused. */
export const transaction = u64('transaction ID: coordinator, run and counter', 'sequence');

/** The fields of a transfer between two accounts. */
export const TRANSFER = {
  from: u32('the account that pays', 'key'),
  to: u32('the account that is paid', 'key'),
  amount: u64('the amount', 'value'),
};

const MESSAGES = {
  request: {
    kind: 64,
    body: layout('a client requests a transfer', { run, request, ...TRANSFER }),
  },
  prepare: {
    kind: 65,
    body: layout('the coordinator requests a vote', { transaction, ...TRANSFER }),
  },
  vote: {
    kind: 66,
    body: layout('a participant votes', { transaction, yes: u8('1: yes; 0: no', 'type') }),
  },
  decision: {
    kind: 67,
    body: layout('the coordinator announces its decision', {
      transaction,
      commit: u8('1: commit; 0: abort', 'type'),
    }),
  },
  acknowledge: {
    kind: 68,
    body: layout('a participant has persisted the commit', { transaction }),
  },
  inquire: {
    kind: 69,
    body: layout('a participant in doubt requests the decision', { transaction }),
  },
  reply: {
    kind: 70,
    body: layout('the outcome of a request', {
      run,
      request,
      committed: u8('1: committed; 0: aborted', 'type'),
    }),
  },
};

export type TwoPhaseMessage = ObjectOf<typeof MESSAGES>;

/** Encodes a message. The checksum covers its sender and receiver. */
export function encodeTwoPhase(
  from: NodeId,
  to: NodeId,
  message: TwoPhaseMessage,
): Uint8Array<ArrayBuffer> {
  const table = MESSAGES[message.type];
  const writer = new ByteWriter(64);
  beginEnvelope(writer, table.kind, from, to);
  writer.raw(bodyOf(table, message));
  return sealEnvelope(writer);
}

/** Decodes a message. Returns undefined if it is damaged or wrongly addressed. Never throws. */
export function decodeTwoPhase(
  bytes: Uint8Array,
  from: NodeId,
  to: NodeId,
): TwoPhaseMessage | undefined {
  const kind = kindOf(bytes);
  if (kind === undefined || !isBetween(bytes, from, to)) return undefined;
  return readAs(MESSAGES, kind, bytes, BODY_AT);
}

/** Returns a short label for a message, shown in figures and traces. */
export function nameTwoPhase(bytes: Uint8Array): { readonly name: string; readonly note: string } {
  const message = readAs(MESSAGES, kindOf(bytes) ?? 0, bytes, BODY_AT);
  if (message === undefined) return { name: 'damaged', note: `${bytes.length} bytes` };
  return { name: message.type, note: noteOf(message) };
}

function noteOf(message: TwoPhaseMessage): string {
  switch (message.type) {
    case 'request':
    case 'prepare':
      return `${message.amount} from ${message.from} to ${message.to}`;
    case 'vote':
      return message.yes === 1 ? 'yes' : 'no';
    case 'decision':
      return message.commit === 1 ? 'commit' : 'abort';
    case 'reply':
      return message.committed === 1 ? 'committed' : 'aborted';
    default:
      return '';
  }
}
