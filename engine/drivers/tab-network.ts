// A network between the tabs of one browser, over BroadcastChannel.
//
//     tab A                                                       tab B
//     node 1  ──── channel "ferrisdb:bank:2", opened briefly ───────> node 2 listens on it
//     node 11 <─── delivered directly within the tab ──── node 1
//
// 1. Each node listens on its own channel. Every open BroadcastChannel object receives a copy of
//    each message, so a sender keeps the receiver's channel open only while it sends.
// 2. Messages to a closed tab are lost, but the browser buffers messages to a frozen tab without
//    limit. A sender therefore requests acknowledgments periodically. A node with too much
//    unacknowledged data gets only those requests, once per second.
// 3. Malformed messages are ignored, because other pages of the site can open the same channels.

import { copyOf, isBytes } from '../base/bytes.ts';
import type { NodeId } from '../env/program.ts';
import type { Hear, Network } from './network.ts';

/** The object that is posted to a channel. */
interface Packet {
  readonly from: NodeId;
  readonly bytes?: Uint8Array;
  /** Requests an acknowledgment of this byte count. */
  readonly asks?: number;
  /** Acknowledges the byte count of an earlier `asks`. */
  readonly took?: number;
}

/** Flow control for one peer, in bytes sent since this node started. */
interface Peer {
  sentBytes: number;
  /** The byte count that the peer has acknowledged. */
  ackedBytes: number;
  /** The byte count and the time of the last acknowledgment request. */
  ackRequestBytes: number;
  ackRequestMs: number;
}

/** The limit on unacknowledged data. The message that crosses the limit is still sent. */
const UNACKED_BYTES_MAX = 8 << 20;
const ACK_INTERVAL_BYTES = UNACKED_BYTES_MAX / 4;
const ACK_RETRY_MS = 1_000;

/**
 * Returns a function that creates the network of each node in this thread.
 * @param cluster a name that isolates these nodes from those of other clusters
 * @example
 * const networkOf = tabNetworks('bank');
 * drive(coordinator(options), { id: 1, network: networkOf(1), volume });
 */
export function tabNetworks(cluster: string): (id: NodeId) => Network {
  const neighbors = new Map<NodeId, Hear>();
  return (id) => new TabNetwork(`ferrisdb:${cluster}:`, id, neighbors);
}

class TabNetwork implements Network {
  readonly #prefix: string;
  readonly #id: NodeId;
  /** The nodes that listen in this thread, including this one. */
  readonly #neighbors: Map<NodeId, Hear>;
  readonly #peers = new Map<NodeId, Peer>();
  /** The channels that the current step has written to. */
  readonly #open = new Map<NodeId, BroadcastChannel>();
  #own: BroadcastChannel | undefined;

  constructor(prefix: string, id: NodeId, neighbors: Map<NodeId, Hear>) {
    this.#prefix = prefix;
    this.#id = id;
    this.#neighbors = neighbors;
  }

  send(to: NodeId, bytes: Uint8Array): void {
    if (this.#own === undefined) return;
    const neighbor = this.#neighbors.get(to);
    if (neighbor !== undefined) {
      neighbor(this.#id, copyOf(bytes));
      return;
    }
    const peer = this.#peerOf(to);
    const isFull = peer.sentBytes - peer.ackedBytes >= UNACKED_BYTES_MAX;
    if (isFull && performance.now() - peer.ackRequestMs < ACK_RETRY_MS) return;
    if (!isFull) peer.sentBytes += bytes.length;
    const isDue = isFull || peer.sentBytes - peer.ackRequestBytes >= ACK_INTERVAL_BYTES;
    this.#post(to, {
      from: this.#id,
      // Posting a view would clone its whole underlying buffer.
      ...(isFull ? {} : { bytes: copyOf(bytes) }),
      ...(isDue ? { asks: peer.sentBytes } : {}),
    });
    if (!isDue) return;
    peer.ackRequestBytes = peer.sentBytes;
    peer.ackRequestMs = performance.now();
  }

  listen(onMessage: Hear): void {
    this.#neighbors.set(this.#id, onMessage);
    this.#own = new BroadcastChannel(this.#prefix + this.#id);
    this.#own.onmessage = ({ data }: MessageEvent) => {
      if (!isPacket(data)) return;
      const { from, bytes, asks, took } = data;
      if (asks !== undefined) this.#post(from, { from: this.#id, took: asks });
      if (took !== undefined) this.#receiveAck(from, took);
      if (bytes !== undefined) onMessage(from, bytes);
    };
  }

  close(): void {
    this.#neighbors.delete(this.#id);
    this.#own?.close();
    this.#own = undefined;
  }

  /** An acknowledgment meant for a previous run of this node may exceed what this run has sent. */
  #receiveAck(from: NodeId, took: number): void {
    const peer = this.#peerOf(from);
    if (took <= peer.sentBytes) peer.ackedBytes = Math.max(peer.ackedBytes, took);
  }

  #peerOf(id: NodeId): Peer {
    const known = this.#peers.get(id);
    if (known !== undefined) return known;
    const peer = { sentBytes: 0, ackedBytes: 0, ackRequestBytes: 0, ackRequestMs: 0 };
    this.#peers.set(id, peer);
    return peer;
  }

  /**
   * Opening a channel costs more than posting to it, so the messages of one step share a channel.
   */
  #post(to: NodeId, packet: Packet): void {
    let channel = this.#open.get(to);
    if (channel === undefined) {
      channel = new BroadcastChannel(this.#prefix + to);
      if (this.#open.size === 0) queueMicrotask(() => this.#closeChannels());
      this.#open.set(to, channel);
    }
    channel.postMessage(packet);
  }

  #closeChannels(): void {
    for (const channel of this.#open.values()) channel.close();
    this.#open.clear();
  }
}

function isPacket(data: unknown): data is Packet {
  if (typeof data !== 'object' || data === null) return false;
  const { from, bytes, asks, took } = data as Partial<Packet>;
  return (
    Number.isInteger(from) &&
    (bytes === undefined || isBytes(bytes)) &&
    (asks === undefined || Number.isFinite(asks)) &&
    (took === undefined || Number.isFinite(took))
  );
}
