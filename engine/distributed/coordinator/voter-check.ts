// Checks the nodes that a `coordinate` request would add as voters.
//
// Raft requires only a majority of the new configuration to respond, so it accepts a mistyped node
// ID, and the group silently tolerates one failure less. The leader therefore probes every new
// voter first. The response shows whether the node is a coordinator.

import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { Sender } from '../../wire/outbox.ts';
import type { DatabaseMessage, MessageOf } from '../messages.ts';
import type { CoordinatorState } from './state.ts';

/** Long enough to open a connection, and well below a client's default timeout. */
const PROBE_TIMEOUT_TICKS = 2_000 * TICKS_PER_MS;

export class VoterCheck {
  readonly from: NodeId;
  readonly message: MessageOf<'coordinate'>;
  readonly #unconfirmed: Set<NodeId>;
  readonly #deadlineTicks: number;

  constructor(
    nowTicks: number,
    from: NodeId,
    message: MessageOf<'coordinate'>,
    voters: readonly NodeId[],
  ) {
    this.from = from;
    this.message = message;
    this.#unconfirmed = new Set(message.nodes.filter((node) => !voters.includes(node)));
    this.#deadlineTicks = nowTicks + PROBE_TIMEOUT_TICKS;
  }

  get hasPassed(): boolean {
    return this.#unconfirmed.size === 0;
  }

  /** Probes the nodes that have not responded yet. */
  probe(outbox: Sender<DatabaseMessage>, { retainsChanges }: CoordinatorState): void {
    const { request } = this.message;
    for (const node of this.#unconfirmed)
      outbox.send(node, { type: 'probe', request, retainsChanges });
  }

  /** Records the response to a probe. */
  recordResponse(from: NodeId, { request, text }: MessageOf<'view'>): void {
    if (request === this.message.request && text.includes('"coordinator":'))
      this.#unconfirmed.delete(from);
  }

  /** Returns the reason to reject the request, or undefined if there is none so far. */
  rejection(
    nowTicks: number,
    storageNodes: readonly NodeId[],
    isKnownNode: ((node: NodeId) => boolean) | undefined,
  ): string | undefined {
    for (const node of this.#unconfirmed) {
      const unknown = `node ${node} does not exist; use the coordinator node ID that the server prints at startup`;
      if (node === 0) return unknown;
      if (storageNodes.includes(node))
        return `node ${node} is a storage server, not a coordinator; use the coordinator node ID that the server prints at startup`;
      if (nowTicks < this.#deadlineTicks) continue;
      if (isKnownNode?.(node) === false) return unknown;
      return `node ${node} is not running or cannot be reached; start it and try again`;
    }
    return undefined;
  }
}
