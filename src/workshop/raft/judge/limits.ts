// Ends a run whose program floods the network, spins on a timer, or builds huge values. The limits
// are far above what a correct program needs.

import { type ClusterEvent, isClient } from '../sim/events.ts';
import type { Violation } from './replay.ts';

const SENDS_PER_SECOND_MAX = 10_000;
/** For one node. A tick of 10 ms fires 100 times per second. */
const FIRES_PER_SECOND_MAX = 400;
/** A message or saved state may have this many characters, plus a multiple of the requests. */
const SIZE_BASE = 10_000;
const SIZE_PER_REQUEST_CHARACTER = 10;

export class Limits {
  #secondEndsMs = 0;
  #sends = 0;
  #fires = new Map<number, number>();
  #sizeMax = SIZE_BASE;

  check(event: ClusterEvent): Violation | undefined {
    if (event.atMs >= this.#secondEndsMs) {
      this.#secondEndsMs = event.atMs + 1000;
      this.#sends = 0;
      this.#fires.clear();
    }
    const message = this.#excess(event);
    if (message === undefined) return undefined;
    return {
      property: 'cost',
      evidence: [event],
      message,
      isFlood: this.#sends > SENDS_PER_SECOND_MAX,
    };
  }

  #excess(event: ClusterEvent): string | undefined {
    if (event.type === 'send') {
      if (++this.#sends > SENDS_PER_SECOND_MAX)
        return `More than ${count(SENDS_PER_SECOND_MAX)} messages were sent in one second, where a few hundred are enough. Check for a handler that answers every response with another request, even if there is nothing new to send.`;
      return this.#oversize('message', event.message.json);
    }
    if (event.type === 'save') return this.#oversize('saved state', event.json);
    if (event.type === 'receive' && event.message.kind === 'request')
      this.#sizeMax += SIZE_PER_REQUEST_CHARACTER * event.message.json.length;
    if (event.type !== 'fire') return undefined;
    const fires = (this.#fires.get(event.node) ?? 0) + 1;
    this.#fires.set(event.node, fires);
    if (fires <= FIRES_PER_SECOND_MAX) return undefined;
    return `The timers of one ${isClient(event.node) ? 'client' : 'server'} fired more than ${FIRES_PER_SECOND_MAX} times in one second, most recently ${JSON.stringify(event.name)}. Use a few named timers, with delays of 10 ms or more.`;
  }

  #oversize(what: string, { length }: string): string | undefined {
    if (length <= this.#sizeMax) return undefined;
    return `A ${what} has ${count(length)} characters, far more than all the requests so far. Check for data that is copied repeatedly, or that grows with every message.`;
  }
}

const count = (number: number): string => number.toLocaleString('en-US');
