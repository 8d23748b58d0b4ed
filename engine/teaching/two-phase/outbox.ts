// A buffer of the encoded two-phase commit messages that a node sends in one step, in order.

import type { NodeEffects, NodeId, Outgoing } from '../../env/program.ts';
import { encodeTwoPhase, type TwoPhaseMessage } from './message.ts';

export class Outbox {
  readonly #from: NodeId;
  #send: Outgoing[] = [];

  constructor(from: NodeId) {
    this.#from = from;
  }

  send(to: NodeId, message: TwoPhaseMessage): void {
    this.#send.push({ to, bytes: encodeTwoPhase(this.#from, to, message) });
  }

  /** Empties the outbox, and returns its messages with the earliest wake-up time, if any. */
  take(wakesAtTicks: readonly number[]): NodeEffects {
    const send = this.#send;
    this.#send = [];
    const wakeAtTicks = Math.min(...wakesAtTicks);
    return { send, wakeAtTicks: Number.isFinite(wakeAtTicks) ? wakeAtTicks : undefined };
  }
}
