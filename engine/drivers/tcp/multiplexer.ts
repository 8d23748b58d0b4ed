// Shares one connection among several pairs of nodes, so that a large message delays only the later
// messages of its own pair.
//
//     1 to 2    [ append, 9 MB      ][ append ] ─┐ fragments, in turn,
//     1 to 12   [ pull response     ]           ─┤ within the window
//     11 to 12  small, or any urgent message ────┴──────────────────> socket
//                                                <────────────────── receipts
//
// 1. The messages of one pair arrive in order, except that an urgent message overtakes the others.
// 2. Bytes that have been written to a socket cannot be overtaken, and the kernel and the network
//    buffer megabytes. So the receiver acknowledges fragments, and the sender limits the
//    unacknowledged bytes to what the connection has recently delivered in one round trip plus
//    `QUEUE_MS`. A small message then waits about that long, whatever the bandwidth.
//    A busy process also delays receipts, but then they cover all fragments at once. That shows that
//    the network had room for more, so the window doubles.
// 3. A fragment is reported as progress to its receiver, and its receipt to its sender.
//
// A fragment is the frame header of its whole message (frames.ts), followed by the next part of the
// message. A receipt is the number of fragments received since the previous receipt.

import { FerrisError } from '../../base/errors.ts';
import { layout, u32, viewOf } from '../../base/layout.ts';
import { FRAGMENT_BYTES, type NodeId } from '../../env/program.ts';
import { FRAME_BYTES_MAX, type FrameHandler, FrameHeader, frameHeader, joined } from './frames.ts';

/** Frames for the connection itself go to this ID, which no node has. */
export const CONNECTION_NODE: NodeId = 0xffff;
/** The `from` field of such a frame gives its kind. */
const RECEIPT = 0xffff;
const FRAGMENT = 0;

const Receipt = layout('receipt', { fragments: u32('fragments received since the last receipt') });

/** The limit on the bytes that a connection buffers in each direction. */
export const BUFFER_BYTES_MAX = 2 * FRAME_BYTES_MAX;
/** The intended queueing delay: a tenth of the default election timeout. */
const QUEUE_MS = 100;
const WINDOW_BYTES_MIN = 4 * FRAGMENT_BYTES;
/** Enough for 600 Mbit/s with a round trip of 100 ms. */
const WINDOW_BYTES_MAX = 8 << 20;
/** Fragments grow with the window, which saves work on a fast link. */
const WINDOW_FRAGMENTS = 8;
/** Each report costs a step of a program, and timeouts are much longer than this. */
const REPORT_MS = 10;
/** How long a doubled window lasts, because the bandwidth may change. */
const DOUBLED_MS = 1_000;

export interface MultiplexerHost {
  /** Writes one frame, whose body is the concatenation of `parts`. */
  write(from: NodeId, to: NodeId, ...parts: Uint8Array[]): void;
  readonly onMessage: FrameHandler;
  /** Reports that a large message between the two nodes has advanced, in either direction. */
  onProgress(remote: NodeId, local: NodeId): void;
  nowMs(): number;
}

/** The messages that wait to be sent from one node to another. */
interface Lane {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly messages: Uint8Array[];
  /** The part of the first message that has been sent. */
  offsetBytes: number;
}

interface Fragment {
  readonly lane: Lane;
  readonly sizeBytes: number;
  readonly sentAtMs: number;
}

export class Multiplexer {
  /** The bytes that wait for room in the window. */
  queuedBytes = 0;
  readonly #host: MultiplexerHost;
  /** The lanes that have messages, in the order of their turns. */
  readonly #lanes = new Map<number, Lane>();
  readonly #unacknowledged: Fragment[] = [];
  #unacknowledgedBytes = 0;
  /** The recent receipts, oldest first, and the sum of their bytes. */
  readonly #delivered: { readonly atMs: number; readonly sizeBytes: number }[] = [];
  #deliveredBytes = 0;
  /** The bytes that the receipts of the current read have acknowledged. */
  #acknowledgedBytes = 0;
  #doubled = { sizeBytes: 0, untilMs: 0 };
  #roundTripMsMin = Number.POSITIVE_INFINITY;
  /** The incomplete message of each pair of nodes. */
  readonly #incoming = new Map<number, { readonly parts: Uint8Array[]; sizeBytes: number }>();
  #incomingBytes = 0;
  #fragmentsReceived = 0;
  /** The pairs, remote node first, whose progress has yet to be reported. */
  readonly #advanced = new Set<number>();
  #reportAtMs = 0;

  constructor(host: MultiplexerHost) {
    this.#host = host;
  }

  send(from: NodeId, to: NodeId, bytes: Uint8Array, isUrgent = false): void {
    const pair = pairOf(from, to);
    const lane = this.#lanes.get(pair);
    if (bytes.length <= FRAGMENT_BYTES && (isUrgent || lane === undefined)) {
      this.#host.write(from, to, bytes);
      return;
    }
    if (lane === undefined) this.#lanes.set(pair, { from, to, messages: [bytes], offsetBytes: 0 });
    else lane.messages.push(bytes);
    this.queuedBytes += bytes.length;
    this.#fill(this.#windowBytes());
  }

  /** Writes every waiting message regardless of the window, before the connection is closed. */
  flush(): void {
    this.#fill(Number.POSITIVE_INFINITY);
  }

  sendReceipt(): void {
    const bytes = new Uint8Array(Receipt.size);
    Receipt.write(viewOf(bytes), 0, { fragments: this.#fragmentsReceived });
    this.#fragmentsReceived = 0;
    this.#host.write(RECEIPT, CONNECTION_NODE, bytes);
  }

  /** Handles a frame other than a control message. @throws FERRIS_UNSUPPORTED if it is invalid */
  receive(from: NodeId, to: NodeId, bytes: Uint8Array): void {
    if (to !== CONNECTION_NODE) this.#host.onMessage(from, to, bytes);
    else if (from === FRAGMENT) this.#receiveFragment(bytes);
    else if (from === RECEIPT && bytes.length >= Receipt.size)
      this.#receiveReceipt(Receipt.read(viewOf(bytes), 0).fragments);
  }

  /** True if fragments await `sendReceipt`. */
  get owesReceipt(): boolean {
    return this.#fragmentsReceived > 0;
  }

  /** Acts on the fragments and receipts of one read from the socket together. */
  endRead(): void {
    if (this.#advanced.size === 0) return;
    if (this.#acknowledgedBytes > 0) this.#advanceWindow(this.#acknowledgedBytes);
    this.#acknowledgedBytes = 0;
    const nowMs = this.#host.nowMs();
    if (nowMs < this.#reportAtMs) return;
    this.#reportAtMs = nowMs + REPORT_MS;
    for (const pair of this.#advanced) this.#host.onProgress(pair >>> 16, pair & 0xffff);
    this.#advanced.clear();
  }

  #advanceWindow(sizeBytes: number): void {
    const atMs = this.#host.nowMs();
    this.#unacknowledgedBytes -= sizeBytes;
    this.#delivered.push({ atMs, sizeBytes });
    this.#deliveredBytes += sizeBytes;
    const isLarger = 2 * sizeBytes >= this.#doubled.sizeBytes || atMs >= this.#doubled.untilMs;
    if (this.#unacknowledgedBytes === 0 && isLarger)
      this.#doubled = { sizeBytes: 2 * sizeBytes, untilMs: atMs + DOUBLED_MS };
    this.#fill(this.#windowBytes());
  }

  #windowBytes(): number {
    const nowMs = this.#host.nowMs();
    const sinceMs = nowMs - this.#roundTripMsMin - QUEUE_MS;
    while ((this.#delivered[0]?.atMs ?? sinceMs) < sinceMs)
      this.#deliveredBytes -= this.#delivered.shift()?.sizeBytes ?? 0;
    const doubledBytes = nowMs < this.#doubled.untilMs ? this.#doubled.sizeBytes : 0;
    return Math.min(
      Math.max(this.#deliveredBytes, doubledBytes, WINDOW_BYTES_MIN),
      WINDOW_BYTES_MAX,
    );
  }

  #fill(windowBytes: number): void {
    // A lane that is inserted again is visited again, after the others.
    for (const [pair, lane] of this.#lanes) {
      if (this.#unacknowledgedBytes >= windowBytes) return;
      this.#lanes.delete(pair);
      this.#sendFragment(lane, Math.max(FRAGMENT_BYTES, windowBytes / WINDOW_FRAGMENTS));
      if (lane.messages.length > 0) this.#lanes.set(pair, lane);
    }
  }

  #sendFragment(lane: Lane, sizeBytes: number): void {
    const message = lane.messages[0] as Uint8Array;
    const part = message.subarray(lane.offsetBytes, lane.offsetBytes + sizeBytes);
    lane.offsetBytes += part.length;
    if (lane.offsetBytes === message.length) {
      lane.messages.shift();
      lane.offsetBytes = 0;
    }
    this.queuedBytes -= part.length;
    this.#unacknowledged.push({ lane, sizeBytes: part.length, sentAtMs: this.#host.nowMs() });
    this.#unacknowledgedBytes += part.length;
    const header = frameHeader(lane.from, lane.to, message.length);
    this.#host.write(FRAGMENT, CONNECTION_NODE, header, part);
  }

  #receiveReceipt(fragments: number): void {
    const atMs = this.#host.nowMs();
    for (const { lane, sizeBytes, sentAtMs } of this.#unacknowledged.splice(0, fragments)) {
      this.#acknowledgedBytes += sizeBytes;
      this.#roundTripMsMin = Math.min(this.#roundTripMsMin, atMs - sentAtMs);
      this.#advanced.add(pairOf(lane.to, lane.from));
    }
  }

  #receiveFragment(bytes: Uint8Array): void {
    if (bytes.length < FrameHeader.size) throw invalidFragment();
    const { length, from, to } = FrameHeader.read(viewOf(bytes), 0);
    const part = bytes.subarray(FrameHeader.size);
    const pair = pairOf(from, to);
    const message = this.#incoming.get(pair) ?? { parts: [], sizeBytes: 0 };
    const isValid =
      part.length >= Math.min(FRAGMENT_BYTES, length - message.sizeBytes) &&
      part.length <= length - message.sizeBytes &&
      length <= FRAME_BYTES_MAX &&
      this.#incomingBytes <= BUFFER_BYTES_MAX;
    if (!isValid) throw invalidFragment();
    message.parts.push(part);
    message.sizeBytes += part.length;
    this.#incomingBytes += part.length;
    this.#incoming.set(pair, message);
    this.#fragmentsReceived++;
    this.#advanced.add(pair);
    if (message.sizeBytes < length) return;
    this.#incoming.delete(pair);
    this.#incomingBytes -= length;
    this.#host.onMessage(from, to, joined(message.parts, length));
  }
}

function pairOf(first: NodeId, second: NodeId): number {
  return (first << 16) | second;
}

function invalidFragment(): FerrisError {
  const message = 'a fragment of a message has an invalid size; is the peer a FerrisDB server?';
  return new FerrisError('FERRIS_UNSUPPORTED', message);
}
