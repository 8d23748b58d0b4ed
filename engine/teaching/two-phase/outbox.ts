// What a node says in one step, as bytes, in the order in which it leaves.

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

  /** All of it, and when to wake up: the earliest of these times, if there is one. */
  take(wakesAtTicks: readonly number[]): NodeEffects {
    const send = this.#send;
    this.#send = [];
    const wakeAtTicks = Math.min(...wakesAtTicks);
    return { send, wakeAtTicks: Number.isFinite(wakeAtTicks) ? wakeAtTicks : undefined };
  }
}
