// What a node says in one step: messages made into bytes, in the order in which they leave.

import type { NodeEffects, NodeId, Outgoing } from '../env/program.ts';
import type { AnyMessage, MessageCodec } from './message-codec.ts';

/** Whoever sends messages of this kind. */
export interface Sender<M extends AnyMessage> {
  send(to: NodeId, message: M): void;
}

export class Outbox<M extends AnyMessage> implements Sender<M> {
  readonly #from: NodeId;
  readonly #codec: MessageCodec<M>;
  #send: Outgoing[] = [];

  constructor(from: NodeId, codec: MessageCodec<M>) {
    this.#from = from;
    this.#codec = codec;
  }

  send(to: NodeId, message: M): void {
    this.#send.push({ to, bytes: this.#codec.encode(this.#from, to, message) });
  }

  /** All of it, and when to wake up; the outbox is empty afterwards. */
  take(wakeAtTicks: number | undefined): NodeEffects {
    const send = this.#send;
    this.#send = [];
    return { send, wakeAtTicks };
  }
}
