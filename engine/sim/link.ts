// A one-way link between two simulated nodes, which models latency, bandwidth and message faults.
//
//     now      departs          arrives
//      |  queue  |== sending ==|-- latency --|
//                 bandwidth      from a table
//
// 1. Messages arrive in order, as on a connection, except for those chosen by `reorderPpm`.
// 2. Each kind of fault has its own random stream, which is used only if its probability is not 0.
// 3. The bytes in flight or waiting at the receiver are bounded, and excess messages are dropped.
// 4. A link can be cut for several reasons at once, and works only when none remains.
// 5. With limited bandwidth, a link behaves like a lane of the TCP driver (tcp/multiplexer.ts): a
//    large message arrives in fragments, and an urgent message waits for one fragment at most.

import type { Random } from '../base/random.ts';
import { FRAGMENT_BYTES, type NodeId, TICKS_PER_MS } from '../env/program.ts';
import { LATENCY_NETWORK, Latency, type LatencyTable } from './latency.ts';

/** Probabilities are in parts per million, and apply to each message independently. */
export const MILLION = 1_000_000;

/** The overhead per message, for the IP and TCP headers. */
const HEADER_BYTES = 40;

/** The behavior of a network, which applies to all of its links. */
export interface NetworkOptions {
  readonly latency?: LatencyTable;
  readonly lossPpm?: number;
  readonly duplicatePpm?: number;
  /** The probability that one bit of a message is flipped. */
  readonly corruptPpm?: number;
  /** The probability that a message is exempt from in-order delivery. */
  readonly reorderPpm?: number;
  /** The bandwidth of each link. The default, 0, means unlimited. */
  readonly bandwidthBytesPerMs?: number;
  /** The limit per link on bytes in flight or waiting at a paused or slow node. Default 4 MiB. */
  readonly queueBytesMax?: number;
}

export const NETWORK_DEFAULT: Required<NetworkOptions> = {
  latency: LATENCY_NETWORK,
  lossPpm: 0,
  duplicatePpm: 0,
  corruptPpm: 0,
  reorderPpm: 0,
  bandwidthBytesPerMs: 0,
  queueBytesMax: 4 << 20,
};

/** Bit flags for the reasons that a link is cut. */
export const CUT_MANUALLY = 1;
export const CUT_BY_PARTITION = 2;
export const CUT_BY_FLAP = 4;

export class Link {
  readonly from: NodeId;
  readonly to: NodeId;
  /** Index of the receiving machine. */
  readonly toIndex: number;
  /** A set of `CUT_*` flags; 0 if the link works. */
  cutBy = 0;
  queuedBytes = 0;
  readonly #streamOf: (name: string) => Random;
  readonly #streams = new Map<string, Random>();
  #options: Required<NetworkOptions>;
  #latency: Latency | undefined;
  /** The times at which the last message finishes sending and at which it arrives. */
  #leftTicks = 0;
  #lastArrivalTicks = 0;

  constructor(
    from: NodeId,
    to: NodeId,
    toIndex: number,
    options: Required<NetworkOptions>,
    random: (name: string) => Random,
  ) {
    this.from = from;
    this.to = to;
    this.toIndex = toIndex;
    this.#streamOf = (name) => random(`link ${from} to ${to}: ${name}`);
    this.#options = options;
  }

  set options(options: Required<NetworkOptions>) {
    this.#options = options;
    this.#latency = undefined;
  }

  get isLossy(): boolean {
    return this.#chance('loss', this.#options.lossPpm);
  }

  get duplicates(): boolean {
    return this.#chance('duplication', this.#options.duplicatePpm);
  }

  /** Returns the bit to flip in a message of this size, or -1 for none. */
  corruptBit(sizeBytes: number): number {
    if (sizeBytes === 0 || !this.#chance('corruption', this.#options.corruptPpm)) return -1;
    return this.#stream('corrupt bit').below(sizeBytes * 8);
  }

  /** Reports whether a message of this size would overflow the queue. */
  isFullFor(sizeBytes: number): boolean {
    return this.queuedBytes + sizeBytes + HEADER_BYTES > this.#options.queueBytesMax;
  }

  enqueue(sizeBytes: number): void {
    this.queuedBytes += sizeBytes + HEADER_BYTES;
  }

  dequeue(sizeBytes: number): void {
    this.queuedBytes -= sizeBytes + HEADER_BYTES;
  }

  /** The time that one fragment takes to send; 0 if the bandwidth is unlimited. */
  get fragmentTicks(): number {
    const { bandwidthBytesPerMs } = this.#options;
    if (bandwidthBytesPerMs === 0) return 0;
    return Math.floor((FRAGMENT_BYTES * TICKS_PER_MS) / bandwidthBytesPerMs);
  }

  /** The time at which the link finishes sending the messages that it has accepted. */
  get idleAtTicks(): number {
    return this.#leftTicks;
  }

  /** Frees the bandwidth that was reserved for messages that will not be sent. */
  stopSending(nowTicks: number): void {
    if (this.#leftTicks > nowTicks) this.#leftTicks = this.#lastArrivalTicks = nowTicks;
  }

  /** Returns the arrival time of a message that is sent now. */
  arrival(nowTicks: number, sizeBytes: number, isUrgent = false): number {
    this.#latency ??= new Latency(this.#options.latency, this.#stream('latency'));
    const overtakesAtTicks = nowTicks + this.fragmentTicks;
    if (isUrgent && overtakesAtTicks < this.#leftTicks)
      return overtakesAtTicks + this.#latency.draw();
    const arrives = this.#left(nowTicks, sizeBytes) + this.#latency.draw();
    if (this.#chance('reordering', this.#options.reorderPpm)) return arrives;
    const inOrder = Math.max(arrives, this.#lastArrivalTicks);
    // The last fragment is scheduled late, so it would lose a tie with the next message.
    this.#lastArrivalTicks = this.fragmentsOf(sizeBytes) > 1 ? inOrder + 1 : inOrder;
    return inOrder;
  }

  fragmentsOf(sizeBytes: number): number {
    return this.fragmentTicks > 0 && sizeBytes > 0 ? Math.ceil(sizeBytes / FRAGMENT_BYTES) : 1;
  }

  /** Returns the time at which the message's last byte is on the wire. */
  #left(nowTicks: number, sizeBytes: number): number {
    const { bandwidthBytesPerMs } = this.#options;
    if (bandwidthBytesPerMs === 0) return nowTicks;
    const departs = Math.max(nowTicks, this.#leftTicks);
    const sending = Math.ceil(((sizeBytes + HEADER_BYTES) * 1000) / bandwidthBytesPerMs);
    return (this.#leftTicks = departs + sending);
  }

  #chance(name: string, ppm: number): boolean {
    return ppm > 0 && this.#stream(name).chance(ppm, MILLION);
  }

  #stream(name: string): Random {
    let stream = this.#streams.get(name);
    if (stream === undefined) this.#streams.set(name, (stream = this.#streamOf(name)));
    return stream;
  }
}
