// Messages between the tabs of one browser, over BroadcastChannel.
//
//     tab A                                                       tab B
//     node 1  ──── channel "ferrisdb:bank:2", open for a moment ────> node 2 listens there
//     node 11 <─── handed over within the tab ──── node 1
//
// 1. A node listens on a channel of its own name. Every object that has a channel open gets a copy
//    of what goes through it, so who writes to a node has its channel open only while it does.
// 2. What is sent to a closed tab is gone. A frozen tab is worse: its browser keeps everything for it,
//    without a limit. So a sender asks from time to time how much the other node has taken. A node
//    that has left too much without an answer gets nothing but that question, once a second.
// 3. Anything else that comes through a channel is ignored: other pages of the site could open it.

import { copyOf, isBytes } from '../base/bytes.ts';
import type { NodeId } from '../env/program.ts';
import type { Hear, Network } from './network.ts';

/** What goes through a channel. */
interface Parcel {
  readonly from: NodeId;
  readonly bytes?: Uint8Array;
  /** Please say that you have come to this. */
  readonly asks?: number;
  /** I have come to this. */
  readonly took?: number;
}

/** How much a node was sent, in bytes since this one began. */
interface Peer {
  sentBytes: number;
  /** What it says that it has taken. */
  tookBytes: number;
  /** Up to where it was asked, and when. */
  askedBytes: number;
  askedMs: number;
}

/** More than a node may be sent and not have taken. One message may be larger, if it is the first. */
const WAITING_BYTES_MAX = 8 << 20;
const ASK_BYTES = WAITING_BYTES_MAX / 4;
const ASK_AGAIN_MS = 1_000;

/**
 * The networks of the nodes that live in this thread: one for each, by its number.
 * @param cluster nodes of another cluster hear nothing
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
  /** Who listens in this thread, this node included. */
  readonly #neighbors: Map<NodeId, Hear>;
  readonly #peers = new Map<NodeId, Peer>();
  /** Those that this step has written to. */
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
    const isFull = peer.sentBytes - peer.tookBytes >= WAITING_BYTES_MAX;
    if (isFull && performance.now() - peer.askedMs < ASK_AGAIN_MS) return;
    if (!isFull) peer.sentBytes += bytes.length;
    const isDue = isFull || peer.sentBytes - peer.askedBytes >= ASK_BYTES;
    this.#post(to, {
      from: this.#id,
      // A copy, because a view would take along all that lies around it.
      ...(isFull ? {} : { bytes: copyOf(bytes) }),
      ...(isDue ? { asks: peer.sentBytes } : {}),
    });
    if (!isDue) return;
    peer.askedBytes = peer.sentBytes;
    peer.askedMs = performance.now();
  }

  listen(hear: Hear): void {
    this.#neighbors.set(this.#id, hear);
    this.#own = new BroadcastChannel(this.#prefix + this.#id);
    this.#own.onmessage = ({ data }: MessageEvent) => {
      if (!isParcel(data)) return;
      const { from, bytes, asks, took } = data;
      if (asks !== undefined) this.#post(from, { from: this.#id, took: asks });
      if (took !== undefined) this.#taken(from, took);
      if (bytes !== undefined) hear(from, bytes);
    };
  }

  close(): void {
    this.#neighbors.delete(this.#id);
    this.#own?.close();
    this.#own = undefined;
  }

  /** An answer to what this node's last life has sent may be more than this one sent at all. */
  #taken(from: NodeId, took: number): void {
    const peer = this.#peerOf(from);
    if (took <= peer.sentBytes) peer.tookBytes = Math.max(peer.tookBytes, took);
  }

  #peerOf(id: NodeId): Peer {
    const known = this.#peers.get(id);
    if (known !== undefined) return known;
    const peer = { sentBytes: 0, tookBytes: 0, askedBytes: 0, askedMs: 0 };
    this.#peers.set(id, peer);
    return peer;
  }

  /** Opening a channel costs more than what goes through it, so a step's messages share one. */
  #post(to: NodeId, parcel: Parcel): void {
    let channel = this.#open.get(to);
    if (channel === undefined) {
      channel = new BroadcastChannel(this.#prefix + to);
      if (this.#open.size === 0) queueMicrotask(() => this.#shut());
      this.#open.set(to, channel);
    }
    channel.postMessage(parcel);
  }

  #shut(): void {
    for (const channel of this.#open.values()) channel.close();
    this.#open.clear();
  }
}

function isParcel(data: unknown): data is Parcel {
  if (typeof data !== 'object' || data === null) return false;
  const { from, bytes, asks, took } = data as Partial<Parcel>;
  return (
    Number.isInteger(from) &&
    (bytes === undefined || isBytes(bytes)) &&
    (asks === undefined || Number.isFinite(asks)) &&
    (took === undefined || Number.isFinite(took))
  );
}
