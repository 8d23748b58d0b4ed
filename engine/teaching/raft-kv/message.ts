// The messages of the replicated key-value store: client requests, replies, and those of Raft.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import type { NodeId } from '../../env/program.ts';
import type { ConfigurationChange } from '../../raft/configuration.ts';
import type { Message } from '../../raft/message.ts';
import {
  body,
  type Field,
  flag,
  group,
  label,
  type MessagesOf,
  oneOf,
  remainingBytes,
  u8,
  u16,
  u64,
} from '../../wire/fields.ts';
import { describeCommand } from './commands.ts';

const request = u64('the request number', 'sequence');
const changeMode = oneOf(['auto', 'joint', 'leave']);

const change: Field<ConfigurationChange> = {
  head: {
    how: changeMode,
    keeps: flag('1: keep the current learners'),
    voters: u8('number of voters', 'length'),
    learners: u8('number of learners', 'length'),
  },
  write(writer, { voters, learners, how = 'auto' }) {
    changeMode.write(writer, how);
    writer.u8(learners === undefined ? 1 : 0);
    writer.u8(voters.length);
    writer.u8(learners?.length ?? 0);
    for (const id of [...voters, ...(learners ?? [])]) writer.u16(id);
  },
  read(reader) {
    const how = changeMode.read(reader);
    const keeps = reader.u8() === 1;
    const voterCount = reader.u8();
    const learnerCount = reader.u8();
    const voters = Array.from({ length: voterCount }, () => reader.u16());
    const learners = Array.from({ length: learnerCount }, () => reader.u16());
    return keeps ? { voters, how } : { voters, learners, how };
  },
};

/** These form a group because the leader's ID lies between the value and its flag. */
const leaderAndValue = group<{ leader: NodeId; value: Uint8Array | null }>('result', {
  head: {
    hasValue: flag('1: a value follows'),
    leader: u16('the leader known to the sender; 0: none'),
  },
  write(writer, { leader, value }) {
    writer.u8(value === null ? 0 : 1);
    writer.u16(leader);
    writer.raw(value ?? EMPTY_BYTES);
  },
  read(reader) {
    const hasValue = reader.u8() === 1;
    const leader = reader.u16();
    const value = reader.rest();
    return { leader, value: hasValue ? value : null };
  },
});

export const CLIENT_BODIES = {
  /** Executes an encoded `Command`, which includes the client ID and request number. */
  request: body(32, { command: remainingBytes }, (bytes, offset) =>
    describeCommand(bytes.subarray(offset), offset),
  ),
  /** An operator's request to change the membership. */
  configure: body(
    33,
    { request, change },
    label('ids', 'value', 'voters, then learners; u16 each'),
  ),
  /** An operator's request to transfer leadership. */
  transfer: body(34, { request, to: u16('the target of the transfer') }),
  /** After `refused`, nothing was done. Retry at `leader`, or at any server later if that is 0. */
  reply: body(
    35,
    { request, outcome: oneOf(['ok', 'failed', 'refused']), ...leaderAndValue },
    label('value', 'value', 'the result'),
  ),
};

export type ClientMessage = MessagesOf<typeof CLIENT_BODIES>;
export type Request = Extract<ClientMessage, { type: 'request' }>;
export type Configure = Extract<ClientMessage, { type: 'configure' }>;
export type Transfer = Extract<ClientMessage, { type: 'transfer' }>;
export type Reply = Extract<ClientMessage, { type: 'reply' }>;
export type ClusterMessage = Message | ClientMessage;
