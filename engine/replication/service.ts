// A service: what a group of servers replicates, and what its clients may ask. server.ts is the
// rest, and the same for all.

import type { NodeEnvironment, NodeId } from '../env/program.ts';
import type { Answer } from '../raft/effects.ts';
import type { Entry, Message } from '../raft/message.ts';
import type { Raft } from '../raft/raft.ts';
import type { AnyMessage, MessageCodec } from '../wire/message-codec.ts';
import type { Outbox } from '../wire/outbox.ts';
import type { MachineKind, ReplicatedState } from './state-machine.ts';

/** @typeParam M the messages that clients and servers of the service send, Raft's own aside */
export interface Service<
  S extends ReplicatedState,
  M extends AnyMessage,
  D extends Desk<S, M> = Desk<S, M>,
> {
  readonly machine: MachineKind<S>;
  readonly codec: MessageCodec<Message | M>;
  /** True for a message that is for the desk, and not for the Raft core. */
  isOwn(message: Message | M): message is M;
  desk(environment: NodeEnvironment, outbox: Outbox<Message | M>): D;
}

/** Where a server meets its clients. It is told what happens in the order of these calls. */
export interface Desk<S extends ReplicatedState, M extends AnyMessage> {
  /** Somebody has sent this. */
  hear(raft: Raft, nowTicks: number, from: NodeId, message: M): void;
  /** An entry was applied; `applied` is what the state made of it. */
  applied(raft: Raft, entry: Entry, applied: ReturnType<S['apply']>, state: S): void;
  /** The core has answered a proposal, or a question for a read. */
  answered(raft: Raft, answer: Answer): void;
  /** All that was to be applied in this step is. */
  settled(raft: Raft, state: S): void;
  /** When `wake` is due, by the server's own clock; Infinity: never. */
  readonly wakeAtTicks: number;
  wake(raft: Raft, nowTicks: number, state: S): void;
}
