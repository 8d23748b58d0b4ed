// The messages of the replicated store as bytes: message-codec.ts with their table.

import type { Span } from '../../base/layout.ts';
import type { NodeId } from '../../env/program.ts';
import { RAFT_BODIES } from '../../replication/raft-messages.ts';
import { MessageCodec } from '../../wire/message-codec.ts';
import { CLIENT_BODIES } from './client-messages.ts';
import type { ClusterMessage } from './message.ts';

export const CLUSTER_CODEC = new MessageCodec<ClusterMessage>({ ...RAFT_BODIES, ...CLIENT_BODIES });

export const encodeMessage = (from: NodeId, to: NodeId, message: ClusterMessage) =>
  CLUSTER_CODEC.encode(from, to, message);

export const decodeMessage = (bytes: Uint8Array, from: NodeId, to: NodeId) =>
  CLUSTER_CODEC.decode(bytes, from, to);

export const peekMessage = (bytes: Uint8Array) => CLUSTER_CODEC.peek(bytes);

export const describeMessage = (bytes: Uint8Array): Span => CLUSTER_CODEC.describe(bytes);
