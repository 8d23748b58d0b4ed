// A replica: one server of the replicated store, a small key-value store under Raft.
//
// 1. A request is answered by the server that took it, when its entry is applied there. One that
//    is not leader names the leader, or with `forward` sends the request on.
// 2. A read is answered from the state machine when everything is applied up to the index that
//    the core gave for it (ReadIndex; thesis, 6.4).

import type { NodeEnvironment } from '../../env/program.ts';
import { type ServerOptions, type ServerView, serverOf } from '../../replication/server.ts';
import type { Service } from '../../replication/service.ts';
import type { MachineKind, StateMachine } from '../../replication/state-machine.ts';
import { CLUSTER_CODEC } from './codec.ts';
import { MAP_MACHINE } from './map-machine.ts';
import type { ClientMessage } from './message.ts';
import { ClientDesk, type DeskOptions } from './request-handler.ts';

/** What a replica is told; the same on every server of a cluster. */
export interface ReplicaOptions extends ServerOptions, Partial<DeskOptions> {
  /** Default: in memory. */
  readonly machine?: MachineKind;
}

/** A server, to look at. */
export type ReplicaView = ServerView<StateMachine>;

/** The program of a server. */
export function replica(options: ReplicaOptions): (environment: NodeEnvironment) => ReplicaView {
  const { machine = MAP_MACHINE, forward = false, reads = 'index' } = options;
  const service: Service<StateMachine, ClientMessage> = {
    machine,
    codec: CLUSTER_CODEC,
    isOwn: (message): message is ClientMessage => OWN.has(message.type),
    desk: ({ trace }, outbox) => new ClientDesk({ forward, reads }, outbox, trace),
  };
  return serverOf(service, options);
}

const OWN: ReadonlySet<string> = new Set<ClientMessage['type']>([
  'request',
  'configure',
  'transfer',
  'reply',
]);
