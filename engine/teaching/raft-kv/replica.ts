// A server of the replicated key-value store, the small Raft service that the tutorial uses.
//
// 1. The server that accepts a request replies once it has applied the entry. A follower redirects
//    the client to the leader or, with `forward`, forwards the request.
// 2. A read is served from the state machine once its read index is applied (ReadIndex; thesis,
//    6.4).

import type { NodeEnvironment } from '../../env/program.ts';
import { type ServerOptions, type ServerView, serverOf } from '../../replication/server.ts';
import type { Service } from '../../replication/service.ts';
import { CLUSTER_CODEC } from './codec.ts';
import { MAP_MACHINE } from './map-machine.ts';
import type { ClientMessage } from './message.ts';
import { ClientRequestHandler, type HandlerOptions } from './request-handler.ts';
import type { StateMachine, StateMachineKind } from './state-machine.ts';

/** Options of a replica. Use the same values on every server of a cluster. */
export interface ReplicaOptions extends ServerOptions, Partial<HandlerOptions> {
  /** The state machine. In-memory by default. */
  readonly machine?: StateMachineKind;
}

/** A read-only view of a running replica. */
export type ReplicaView = ServerView<StateMachine>;

/** Returns the program for a replica. */
export function replica(options: ReplicaOptions): (environment: NodeEnvironment) => ReplicaView {
  const { machine = MAP_MACHINE, forward = false, reads = 'index' } = options;
  const service: Service<StateMachine, ClientMessage> = {
    machine,
    codec: CLUSTER_CODEC,
    isServiceMessage: (message): message is ClientMessage => CLIENT_MESSAGE_TYPES.has(message.type),
    createHandler: ({ trace }, outbox) =>
      new ClientRequestHandler({ forward, reads }, outbox, trace),
  };
  return serverOf(service, options);
}

const CLIENT_MESSAGE_TYPES: ReadonlySet<string> = new Set<ClientMessage['type']>([
  'request',
  'configure',
  'transfer',
  'reply',
]);
