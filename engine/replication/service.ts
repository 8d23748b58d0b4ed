// The interface of a replicated service: its state machine, its messages and its request handler.
// server.ts supplies everything else, and is the same for all services.

import type { NodeEnvironment, NodeId } from '../env/program.ts';
import type { Answer } from '../raft/effects.ts';
import type { Entry, Message } from '../raft/message.ts';
import type { Raft } from '../raft/raft.ts';
import type { AnyMessage, MessageCodec } from '../wire/message-codec.ts';
import type { Outbox } from '../wire/outbox.ts';
import type { MachineKind, ReplicatedState } from './state-machine.ts';

/** @typeParam M the service's own messages, excluding those of Raft */
export interface Service<
  S extends ReplicatedState,
  M extends AnyMessage,
  D extends RequestHandler<S, M> = RequestHandler<S, M>,
> {
  readonly machine: MachineKind<S>;
  readonly codec: MessageCodec<Message | M>;
  /** Reports whether a message is for the request handler rather than the Raft core. */
  isServiceMessage(message: Message | M): message is M;
  createHandler(environment: NodeEnvironment, outbox: Outbox<Message | M>): D;
}

/** The client-facing part of a server. A step calls the first four methods in this order. */
export interface RequestHandler<S extends ReplicatedState, M extends AnyMessage> {
  /** Handles a message of the service. */
  onMessage(raft: Raft, nowTicks: number, from: NodeId, message: M): void;
  /** Called after each entry is applied, with the result from the state machine. */
  applied(raft: Raft, entry: Entry, applied: ReturnType<S['apply']>, state: S): void;
  /** Called with the Raft core's response to a proposal or read. */
  answered(raft: Raft, answer: Answer): void;
  /** Called after each batch of effects, once its entries have been applied. */
  settled(raft: Raft, state: S): void;
  /** Called when a large message to or from a node has advanced (env/program.ts). */
  onProgress?(raft: Raft, nowTicks: number, node: NodeId): void;
  /** When to call `wake`, by the server's clock, or Infinity for never. */
  readonly wakeAtTicks: number;
  wake(raft: Raft, nowTicks: number, state: S): void;
}
