// The built-in clients' policy. A client sends its call to the server that it last used. After a
// refusal or a timeout, it retries with the next server, until a response arrives.

import type { Call } from '../solutions/api.ts';
import type { Cluster } from './cluster.ts';
import type { ClusterEvent } from './events.ts';
import type { Move } from './moves.ts';

/** The part of the scheduler that the clients use. */
interface Timeline {
  readonly cluster: Cluster;
  readonly ids: readonly number[];
  apply(move: Move): boolean;
  after(ms: number, act: () => void): void;
}

interface Attempt {
  readonly to: number;
}

export class Clients {
  /** The time that a client waits for a response. */
  timeoutMs = 150;
  /** The time that a client waits after a refusal. */
  backoffMs = 20;
  /** The servers that clients choose from. */
  targets: readonly number[];
  readonly #timeline: Timeline;
  /** Each client's latest attempt. A retry is canceled by replacing the attempt that it follows. */
  readonly #attempts = new Map<number, Attempt>();

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
    this.targets = timeline.ids;
  }

  /** Begins a call, first sent to server `to` if given. Returns false if the client is busy. */
  call(client: number, call: Call, to?: number): boolean {
    if (this.#timeline.cluster.clients.get(client)?.call) return false;
    if (to !== undefined) this.#attempts.set(client, { to });
    return this.#timeline.apply({ do: 'call', node: client, call });
  }

  /** Forgets earlier attempts, and sends every call in progress again. */
  restart(): void {
    const { options, clients } = this.#timeline.cluster;
    this.#attempts.clear();
    if (options.usesReaderClient) return;
    for (const { id, call } of clients.values()) if (call) this.#sendAfter(0, id, 1, 0);
  }

  observe(event: ClusterEvent): void {
    const { cluster } = this.#timeline;
    if (cluster.options.usesReaderClient) return;
    if (event.type === 'call')
      this.#sendAfter(0, event.node, this.#attempts.get(event.node)?.to ?? 1, 0);
    else if (event.type === 'receive' && event.message.kind === 'refusal') {
      const { from, to, json } = event.message;
      const isCurrent = JSON.parse(json).seq === cluster.client(to).seq;
      if (isCurrent && this.#attempts.get(to)?.to === from)
        this.#sendAfter(this.backoffMs, to, from, 1);
    }
  }

  /** Schedules a request to the target that is `skip` places after server `last`. */
  #sendAfter(ms: number, client: number, last: number, skip: number): void {
    const attempt = { to: last };
    this.#attempts.set(client, attempt);
    this.#timeline.after(ms, () => {
      if (this.#attempts.get(client) !== attempt) return;
      if (!this.#timeline.cluster.client(client).call) return;
      const { targets } = this;
      const to = targets[Math.max(targets.indexOf(last) + skip, 0) % targets.length] as number;
      this.#timeline.apply({ do: 'request', node: client, to });
      this.#sendAfter(this.timeoutMs, client, to, 1);
    });
  }
}
