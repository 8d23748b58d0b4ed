// A real client on a virtual clock, with servers whose latency and responses a test controls.

import { EMPTY_BYTES } from '../../../engine/base/bytes.ts';
import { Random } from '../../../engine/base/random.ts';
import {
  DatabaseClient,
  type DatabaseClientOptions,
} from '../../../engine/distributed/client/database-client.ts';
import type { DatabaseMessage } from '../../../engine/distributed/messages.ts';
import { type NodeId, TICKS_PER_MS } from '../../../engine/env/program.ts';
import { Batch } from '../../../engine/lsm/batch.ts';

export const ALL_KEYS = { start: EMPTY_BYTES, end: undefined };
export const MOMENT = { version: 1, timeMs: 0 };

export class ScriptedServers {
  readonly client: DatabaseClient;
  /** Round-trip times; 1 ms by default, and Infinity for a dead node. */
  readonly latencyMs = new Map<NodeId, number>();
  sent: { readonly to: NodeId; readonly message: DatabaseMessage }[] = [];
  leader: NodeId = 1;
  replicas: readonly NodeId[] = [11, 12, 13];
  proposals: 'accepted' | 'ignored' | 'busy' | 'not leader' = 'accepted';
  hasKeyChanged = false;
  #nowMs = 0;
  readonly #deliveries = new Map<number, (readonly [NodeId, DatabaseMessage])[]>();

  constructor(options: Partial<DatabaseClientOptions> = {}) {
    const send = (to: NodeId, message: DatabaseMessage): void => {
      this.sent.push({ to, message });
      const response = to > 10 ? this.#storage(message) : this.#coordinator(to, message);
      const atMs = this.#nowMs + (this.latencyMs.get(to) ?? 1);
      if (response === undefined) return;
      this.#deliveries.set(atMs, [...(this.#deliveries.get(atMs) ?? []), [to, response]]);
    };
    this.client = new DatabaseClient({ coordinators: [1, 2, 3], ...options }, new Random(1), {
      send,
    });
  }

  /** Makes a node silent. With `hint`, the client also learns that its connection closed. */
  kill(node: NodeId, hint = false): void {
    this.latencyMs.set(node, Number.POSITIVE_INFINITY);
    if (hint) this.client.unreachable(this.#nowMs * TICKS_PER_MS, node);
  }

  run(ms: number): void {
    for (let i = 0; i < ms; i++) {
      this.client.work(this.#nowMs * TICKS_PER_MS);
      this.#nowMs++;
      for (const [from, response] of this.#deliveries.get(this.#nowMs) ?? [])
        this.client.receive(this.#nowMs * TICKS_PER_MS, from, response);
    }
  }

  /** Runs an operation to its end. Returns its result and its duration in virtual time. */
  finish<T>(start: (done: (result: T) => void) => void): { result: T; ms: number } {
    const startMs = this.#nowMs;
    const results: T[] = [];
    start((result) => results.push(result));
    while (results.length === 0) {
      if (this.#nowMs - startMs > 60_000) throw new Error('the operation never finished');
      this.run(1);
    }
    return { result: results[0] as T, ms: this.#nowMs - startMs };
  }

  destinations(type: DatabaseMessage['type']): NodeId[] {
    return this.sent.filter(({ message }) => message.type === type).map(({ to }) => to);
  }

  #coordinator(node: NodeId, { type, request }: DatabaseMessage): DatabaseMessage | undefined {
    const { leader, proposals } = this;
    const places = this.replicas.map((node) => ({ server: node, node, serves: true }));
    if (node !== leader) return { type: 'refused', request, reason: 'not leader', leader };
    if (type === 'begin') return { type: 'begun', request, ...MOMENT };
    if (type === 'locate') return { type: 'located', request, ...ALL_KEYS, changed: 1, places };
    if (type === 'inspect')
      return { type: 'view', request, text: JSON.stringify({ servers: places }) };
    if (proposals === 'ignored') return undefined;
    if (proposals !== 'accepted') return { type: 'refused', request, reason: proposals, leader: 0 };
    return {
      type: 'decided',
      request,
      decision: { outcome: 'done', version: 1, key: EMPTY_BYTES },
    };
  }

  #storage({ type, request }: DatabaseMessage): DatabaseMessage | undefined {
    if (type === 'hold') return { type: 'held', request, lapseMs: 120_000, parts: [ALL_KEYS] };
    if (type === 'read')
      return { type: 'page', request, outcome: 'ok', more: false, entries: new Batch().bytes };
    return this.hasKeyChanged ? { type: 'changed', request, outcome: 'changed' } : undefined;
  }
}
