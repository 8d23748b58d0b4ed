// The message codec of the replicated key-value store, for both Raft and client messages.

import type { NodeId } from '../../env/program.ts';
import { describeAppended, RAFT_BODIES } from '../../replication/raft-messages.ts';
import { MessageCodec } from '../../wire/message-codec.ts';
import { describeCommand } from './commands.ts';
import { CLIENT_BODIES, type ClusterMessage } from './message.ts';

export const CLUSTER_CODEC = new MessageCodec<ClusterMessage>({
  ...RAFT_BODIES,
  append: {
    ...RAFT_BODIES.append,
    describeRest: (bytes, offset) => describeAppended(bytes, offset, describeCommand),
  },
  propose: {
    ...RAFT_BODIES.propose,
    describeRest: (bytes, offset) => describeCommand(bytes.subarray(offset), offset),
  },
  ...CLIENT_BODIES,
});

export const decodeMessage = (bytes: Uint8Array, from: NodeId, to: NodeId) =>
  CLUSTER_CODEC.decode(bytes, from, to);

export const peekMessage = (bytes: Uint8Array) => CLUSTER_CODEC.peek(bytes);
