// Tells active clients which commit proxy to use. The leader and the proxies both do so.

import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { Sender } from '../../wire/outbox.ts';
import type { DatabaseMessage } from '../messages.ts';

/** A client gets at most one offer in this interval. */
const OFFER_TICKS = 500 * TICKS_PER_MS;

export class ProxyOffers {
  readonly #outbox: Sender<DatabaseMessage>;
  readonly #offered = new Set<NodeId>();
  #clearAtTicks = 0;

  constructor(outbox: Sender<DatabaseMessage>) {
    this.#outbox = outbox;
  }

  /** Client IDs are assigned in rotation, so their remainders spread the clients evenly. */
  offer(nowTicks: number, client: NodeId, proxies: readonly NodeId[]): void {
    if (nowTicks >= this.#clearAtTicks) {
      this.#offered.clear();
      this.#clearAtTicks = nowTicks + OFFER_TICKS;
    }
    if (this.#offered.has(client)) return;
    this.#offered.add(client);
    const node = proxies[client % proxies.length] ?? 0;
    this.#outbox.send(client, { type: 'use proxy', request: 0, node });
  }
}
