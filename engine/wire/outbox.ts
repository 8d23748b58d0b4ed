// A buffer of the encoded messages that a node sends in one step, in order.

import type { NodeEffects, NodeId, Outgoing } from '../env/program.ts';
import type { AnyMessage, MessageCodec } from './message-codec.ts';

/** A destination for outgoing messages of type `M`. */
export interface Sender<M extends AnyMessage> {
  /** @param isUrgent see `Outgoing` */
  send(to: NodeId, message: M, isUrgent?: boolean): void;
}

export class Outbox<M extends AnyMessage> implements Sender<M> {
  readonly #from: NodeId;
  readonly #codec: MessageCodec<M>;
  #send: Outgoing[] = [];

  constructor(from: NodeId, codec: MessageCodec<M>) {
    this.#from = from;
    this.#codec = codec;
  }

  send(to: NodeId, message: M, isUrgent?: boolean): void {
    this.#send.push({ to, bytes: this.#codec.encode(this.#from, to, message), isUrgent });
  }

  /** Empties the outbox, and returns its messages with the node's next wake-up time. */
  take(wakeAtTicks: number | undefined): NodeEffects {
    const send = this.#send;
    this.#send = [];
    return { send, wakeAtTicks };
  }
}
