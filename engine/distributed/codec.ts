// The message codec of the distributed database, for both Raft's messages and its own.

import type { Message } from '../raft/message.ts';
import { describeAppended, RAFT_BODIES } from '../replication/raft-messages.ts';
import { EnvelopeHeader } from '../wire/envelope.ts';
import { MessageCodec } from '../wire/message-codec.ts';
import { DATABASE_BODIES, type DatabaseMessage } from './messages.ts';
import { describeRecord } from './records.ts';

/** The codec for all messages between the nodes of the distributed database. */
export const DATABASE_CODEC = new MessageCodec<Message | DatabaseMessage>({
  ...RAFT_BODIES,
  append: {
    ...RAFT_BODIES.append,
    describeRest: (bytes, offset) => describeAppended(bytes, offset, describeRecord),
  },
  ...DATABASE_BODIES,
});

/** Reports whether the bytes are a Raft message. Raft's message kinds have the lowest numbers. */
export function isOfRaft(bytes: Uint8Array): boolean {
  return (bytes[EnvelopeHeader.at.kind] as number) < DATABASE_BODIES.begin.kind;
}

/** Reports whether a decoded message belongs to the database rather than to Raft. */
export function isDatabaseMessage(message: Message | DatabaseMessage): message is DatabaseMessage {
  return Object.hasOwn(DATABASE_BODIES, message.type);
}
