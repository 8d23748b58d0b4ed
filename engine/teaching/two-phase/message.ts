// What client, coordinator and participants say to each other, in the envelope of all messages.
//
//    client                coordinator               participants
//       | -- request ----------> |                        |
//       |                        | -- prepare ----------> |   lock, write it down, sync
//       |                        | <--------------- vote  |
//       |       write it down, sync                       |
//       | <------------- reply   | -- decision ---------> |   write it down, sync, unlock
//       |                        | <-------- acknowledge  |
//       |                        | <------------ inquire  |   when no decision comes

import { layout, type Span, u8, u32, u64 } from '../../base/layout.ts';
import type { NodeId } from '../../env/program.ts';
import { ByteWriter } from '../../wire/byte-cursor.ts';
import {
  BODY_AT,
  beginEnvelope,
  describeEnvelope,
  EnvelopeHeader,
  isBetween,
  kindOf,
  sealEnvelope,
} from '../../wire/envelope.ts';
import { bodyOf, describeAs, readAs, type Said } from './tables.ts';

const request = u64('counts the requests of this client', 'sequence');
const run = u32('which run of the coordinator this belongs to', 'sequence');

/** Names a transaction, and is never used for another one. */
export const transaction = u64(
  'the transaction: its coordinator, the run of that, and a count',
  'sequence',
);

/** Money that goes from one account to another. */
export const TRANSFER = {
  from: u32('the account that pays', 'key'),
  to: u32('the account that is paid', 'key'),
  amount: u64('how much', 'value'),
};

const MESSAGES = {
  request: { kind: 64, body: layout('a client wants a transfer', { run, request, ...TRANSFER }) },
  prepare: { kind: 65, body: layout('can you commit this?', { transaction, ...TRANSFER }) },
  vote: {
    kind: 66,
    body: layout('a participant votes', { transaction, yes: u8('1: yes; 0: no', 'type') }),
  },
  decision: {
    kind: 67,
    body: layout('it is decided', { transaction, commit: u8('1: commit; 0: abort', 'type') }),
  },
  acknowledge: { kind: 68, body: layout('the commit is on my disk', { transaction }) },
  inquire: { kind: 69, body: layout('I am in doubt: what was decided?', { transaction }) },
  reply: {
    kind: 70,
    body: layout('what became of a request', {
      run,
      request,
      committed: u8('1: committed; 0: aborted', 'type'),
    }),
  },
};

export type TwoPhaseMessage = Said<typeof MESSAGES>;

/** The message as bytes, with sender and receiver under its checksum. */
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

/** The message in these bytes, if it is whole, and from the one to the other. It never throws. */
export function decodeTwoPhase(
  bytes: Uint8Array,
  from: NodeId,
  to: NodeId,
): TwoPhaseMessage | undefined {
  const kind = kindOf(bytes);
  if (kind === undefined || !isBetween(bytes, from, to)) return undefined;
  return readAs(MESSAGES, kind, bytes, BODY_AT);
}

/** The bytes of a message, named: for people. */
export function describeTwoPhase(bytes: Uint8Array): Span {
  const size = bytes.length;
  const doc = 'what one node of a two-phase commit sends to another';
  const span = { name: 'a message', kind: 'header', offset: 0, size, doc } as const;
  if (size < BODY_AT) return { ...span, kind: 'corrupt', doc: 'it is cut short' };
  const kind = bytes[EnvelopeHeader.at.kind] as number;
  const children = [describeEnvelope(bytes), ...describeAs(MESSAGES, kind, bytes, BODY_AT)];
  return { ...span, children };
}

/** What the arrow of a message is called, and a few words more. */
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
