// The transport between one node and its peers.
//
// 1. Delivery is not guaranteed (env/program.ts): a message may be lost, delayed, duplicated or
//    reordered. Sending to an unreachable node neither fails nor blocks.
// 2. A message arrives whole, with the ID of its sender.
// 3. The buffer for a slow peer is bounded, and messages beyond the bound are dropped.

import type { NodeId } from '../env/program.ts';

/** Receives a message. The receiver owns the bytes. */
export type Hear = (from: NodeId, bytes: Uint8Array) => void;

export interface Network {
  /** True if messages are never duplicated, so that a rejected commit is known not to apply. */
  readonly deliversAtMostOnce?: boolean;
  /** The bytes may be a view of a larger buffer, and must not be modified afterwards. */
  send(to: NodeId, bytes: Uint8Array, isUrgent?: boolean): void;
  /**
   * Called once, before the first `send`; messages that arrived earlier are delivered too. A network
   * that detects closed or refused connections reports them to `onUnreachable`, asynchronously.
   * One that splits large messages reports their fragments to `onProgress` (env/program.ts).
   */
  listen(
    onMessage: Hear,
    onUnreachable?: (node: NodeId) => void,
    onProgress?: (node: NodeId) => void,
  ): void;
  /** Stops sending and receiving. */
  close(): void;
}
