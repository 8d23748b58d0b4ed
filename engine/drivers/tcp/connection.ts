// One connection to another process, with its timeouts and limits.
//
// 1. The first frame must be a short control message (greeting.ts), and must arrive promptly.
//    Otherwise the peer is told why, and the connection is closed.
// 2. Both sides send receipts (multiplexer.ts) as heartbeats, and close the connection after 10
//    seconds of silence. TCP itself can take 15 minutes to detect a vanished peer.
// 3. A peer that stops reading is disconnected when its buffer is full. The buffered messages are
//    lost, which the `Network` contract allows.

import type { Socket } from 'node:net';
import { FerrisError } from '../../base/errors.ts';
import { FRAGMENT_BYTES, type NodeId } from '../../env/program.ts';
import { FRAME_BYTES_MAX, type FrameHandler, FrameReader, frameHeader } from './frames.ts';
import {
  CONTROL_BYTES_MAX,
  type ControlMessage,
  decodeControl,
  encodeControl,
} from './greeting.ts';
import { BUFFER_BYTES_MAX, Multiplexer } from './multiplexer.ts';
import { explainSocketError, isTlsHello } from './sockets.ts';

const GREETING_TIMEOUT_MS = 5_000;
const CLOSE_TIMEOUT_MS = 1_000;
/** Silence is counted in timer ticks, so a pause of this process does not count against the peer. */
const TICK_MS = 1_000;
const SILENT_TICKS_MAX = 10;
const HEARTBEAT_TICKS = 3;

export interface ConnectionListener {
  readonly onControl: (control: ControlMessage) => void;
  readonly onMessage: FrameHandler;
  /** Called when a large message between the two nodes has advanced, in either direction. */
  readonly onProgress?: (remote: NodeId, local: NodeId) => void;
  /** @param reason undefined after an orderly close */
  readonly onClose: (reason: Error | undefined) => void;
}

export class Connection {
  /** The dialed address, or the remote host of an incoming connection. */
  readonly peer: string;
  readonly isOutgoing: boolean;
  readonly #socket: Socket;
  readonly #listener: ConnectionListener;
  readonly #reader: FrameReader;
  readonly #multiplexer: Multiplexer;
  readonly #greetingTimer: ReturnType<typeof setTimeout>;
  readonly #ticker: ReturnType<typeof setInterval>;
  #hasGreeted = false;
  #hasReceived = false;
  #ticks = 0;
  #silentTicks = 0;
  #reason: Error | undefined;
  /** The frames that the next system call will send. */
  #unwritten: Uint8Array[] = [];
  #isReceiptScheduled = false;

  /** @param address the dialed address of an outgoing connection */
  constructor(socket: Socket, listener: ConnectionListener, address?: string) {
    this.peer = address ?? socket.remoteAddress ?? 'a peer';
    this.isOutgoing = address !== undefined;
    this.#socket = socket;
    this.#listener = listener;
    this.#reader = new FrameReader(CONTROL_BYTES_MAX, (...frame) => this.#receiveFrame(...frame));
    this.#multiplexer = new Multiplexer({
      write: (...frame) => this.#write(...frame),
      onMessage: listener.onMessage,
      onProgress: (remote, local) => listener.onProgress?.(remote, local),
      nowMs: () => performance.now(),
    });
    this.#greetingTimer = setTimeout(() => this.refuse('handshake timed out'), GREETING_TIMEOUT_MS);
    this.#ticker = setInterval(() => this.#tick(), TICK_MS).unref();
    socket.on('data', (chunk: Uint8Array) => this.#receive(chunk));
    socket.on('error', (error) => (this.#reason ??= explainSocketError(error)));
    socket.on('close', () => {
      clearTimeout(this.#greetingTimer);
      clearInterval(this.#ticker);
      listener.onClose(this.#reason);
    });
  }

  sendControl(control: ControlMessage): void {
    this.#write(0, 0, encodeControl(control));
    // Version 0.7.0 sends its messages whole until it has received a receipt.
    if ('nodes' in control) this.#multiplexer.sendReceipt();
  }

  send(from: NodeId, to: NodeId, bytes: Uint8Array, isUrgent?: boolean): void {
    this.#multiplexer.send(from, to, bytes, isUrgent);
    this.#limitBuffer();
  }

  /** Sends the reason, and closes the connection. Nothing more is delivered from it. */
  refuse(reason: string): void {
    if (this.#reason !== undefined) return;
    this.sendControl({ refused: reason });
    this.#reason = new Error(reason);
    this.close();
  }

  /** Closes the connection after the buffered frames are sent, or after a timeout. */
  close(): void {
    this.#multiplexer.flush();
    this.#flush();
    this.#socket.end();
    setTimeout(() => this.#socket.destroy(), CLOSE_TIMEOUT_MS).unref();
  }

  #write(from: NodeId, to: NodeId, ...parts: Uint8Array[]): void {
    // The next tick follows all the steps that the programs of this process can take at once.
    if (this.#unwritten.length === 0) process.nextTick(() => this.#flush());
    const length = parts.reduce((sum, part) => sum + part.length, 0);
    this.#unwritten.push(frameHeader(from, to, length), ...parts);
    if (length >= FRAGMENT_BYTES) this.#flush();
  }

  #flush(): void {
    const frames = this.#unwritten;
    this.#unwritten = [];
    if (frames.length === 0 || this.#socket.destroyed || this.#socket.writableEnded) return;
    this.#socket.write(Buffer.concat(frames));
    this.#limitBuffer();
  }

  #limitBuffer(): void {
    if (this.#socket.writableLength + this.#multiplexer.queuedBytes <= BUFFER_BYTES_MAX) return;
    this.#abort(`the peer is too slow: over ${BUFFER_BYTES_MAX} bytes are waiting to be sent`);
  }

  /** Acknowledges all the reads of one event-loop tick with one receipt. */
  #scheduleReceipt(): void {
    if (this.#isReceiptScheduled) return;
    this.#isReceiptScheduled = true;
    setImmediate(() => {
      this.#isReceiptScheduled = false;
      this.#multiplexer.sendReceipt();
    });
  }

  #tick(): void {
    if (!this.#hasGreeted) return;
    if (this.#ticks++ % HEARTBEAT_TICKS === 0) this.#multiplexer.sendReceipt();
    if (++this.#silentTicks < SILENT_TICKS_MAX) return;
    this.#abort(`no data received for ${(SILENT_TICKS_MAX * TICK_MS) / 1000} s`);
  }

  #abort(reason: string): void {
    this.#reason ??= new Error(reason);
    this.#socket.destroy();
  }

  #receive(chunk: Uint8Array): void {
    if (!this.#hasReceived && isTlsHello(chunk))
      this.refuse('the peer uses a secret, but this server has none');
    this.#hasReceived = true;
    this.#silentTicks = 0;
    if (this.#reason !== undefined) return;
    try {
      this.#reader.push(chunk);
      this.#multiplexer.endRead();
      if (this.#multiplexer.owesReceipt) this.#scheduleReceipt();
    } catch (error) {
      if (!(error instanceof FerrisError)) throw error;
      this.refuse(error.message.replace(`${error.code}: `, ''));
    }
  }

  #receiveFrame(from: NodeId, to: NodeId, bytes: Uint8Array): void {
    if (this.#reason !== undefined) return;
    if (to === 0) {
      const control = decodeControl(bytes);
      clearTimeout(this.#greetingTimer);
      this.#hasGreeted = true;
      this.#reader.bytesMax = FRAME_BYTES_MAX;
      this.#listener.onControl(control);
    } else if (this.#hasGreeted) this.#multiplexer.receive(from, to, bytes);
  }
}
