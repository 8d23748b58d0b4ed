// Two multiplexers on a link with a virtual clock and an unlimited buffer.

import { expect, test } from 'vitest';
import { frameHeader } from '../../../engine/drivers/tcp/frames.ts';
import { CONNECTION_NODE, Multiplexer } from '../../../engine/drivers/tcp/multiplexer.ts';
import { FRAGMENT_BYTES } from '../../../engine/env/program.ts';

const MEGABYTE = 1_000_000;
const SMALL = Uint8Array.of(1, 2, 3);

type Frame = readonly [atMs: number, from: number, to: number, bytes: Uint8Array];

class Link {
  nowMs = 0;
  readonly received: { atMs: number; pair: string; bytes: Uint8Array }[] = [];
  readonly progress = new Set<string>();
  readonly sender: Multiplexer;
  readonly receiver: Multiplexer;
  /** The frames in transit to the receiver and to the sender. */
  readonly frames: readonly [Frame[], Frame[]] = [[], []];

  constructor(bytesPerMs: number, latencyMs: number) {
    const end = (name: string, frames: Frame[]): Multiplexer => {
      let idleAtMs = 0;
      return new Multiplexer({
        write: (from, to, ...parts) => {
          const bytes = Buffer.concat(parts);
          idleAtMs = Math.max(idleAtMs, this.nowMs) + bytes.length / bytesPerMs;
          frames.push([idleAtMs + latencyMs, from, to, bytes]);
        },
        onMessage: (from, to, bytes) =>
          this.received.push({ atMs: this.nowMs, pair: `${from} to ${to}`, bytes }),
        onProgress: (remote, local) => this.progress.add(`${name}: ${local} with ${remote}`),
        nowMs: () => this.nowMs,
      });
    };
    this.sender = end('sender', this.frames[0]);
    this.receiver = end('receiver', this.frames[1]);
  }

  /** @param tickMs the interval at which both processes read their sockets */
  run(ms: number, tickMs = 1): void {
    for (const endMs = this.nowMs + ms; this.nowMs < endMs; this.nowMs += tickMs)
      for (const [index, end] of [this.receiver, this.sender].entries()) {
        const frames = this.frames[index]!;
        while (frames[0] !== undefined && frames[0][0] <= this.nowMs) {
          const [, from, to, bytes] = frames.shift()!;
          end.receive(from, to, bytes);
        }
        end.endRead();
        if (end.owesReceipt) end.sendReceipt();
      }
  }
}

test('messages of every size arrive intact, and those of one pair in order', () => {
  const link = new Link(10_000, 1);
  const sizes = [5 * FRAGMENT_BYTES + 1, 0, FRAGMENT_BYTES, 1, 2 * FRAGMENT_BYTES, 0];
  const messages = sizes.map((length) => Buffer.from(Array.from({ length }, (_, i) => i % 251)));
  for (const from of [1, 40_000]) for (const bytes of messages) link.sender.send(from, 2, bytes);
  link.run(100);
  for (const from of [1, 40_000]) {
    const received = link.received.filter(({ pair }) => pair === `${from} to 2`);
    expect(received.map(({ bytes }, i) => messages[i]?.equals(bytes))).toEqual(
      sizes.map(() => true),
    );
  }
  expect(link.sender.queuedBytes).toBe(0);
  expect([...link.progress].sort()).toEqual([
    'receiver: 2 with 1',
    'receiver: 2 with 40000',
    'sender: 1 with 2',
    'sender: 40000 with 2',
  ]);
});

test.each([
  [1_250, 0],
  [1_250, 50],
  [12_500, 50],
])('at %i bytes/ms and %i ms, bulk data fills the link but not its queue', (rate, latencyMs) => {
  const link = new Link(rate, latencyMs);
  link.sender.send(1, 2, new Uint8Array(3_000 * rate));
  link.run(2_000);
  link.sender.send(1, 2, SMALL);
  link.sender.send(1, 2, SMALL, true);
  link.sender.send(11, 2, SMALL);
  link.run(latencyMs + 150);
  expect(link.received.map(({ pair }) => pair)).toEqual(['1 to 2', '11 to 2']);
  link.run(1_700);
  expect(link.received.slice(2).map(({ bytes }) => bytes.length)).toEqual([3_000 * rate, 3]);
});

test('busy processes do not keep the window of a fast link small', () => {
  const link = new Link(MEGABYTE, 0);
  link.sender.send(1, 2, new Uint8Array(2 * FRAGMENT_BYTES));
  link.run(5);
  link.sender.send(1, 2, new Uint8Array(4 * MEGABYTE));
  link.run(2_500, 150);
  expect(link.received).toHaveLength(2);
});

test('a flush writes the messages that wait for the window', () => {
  const link = new Link(MEGABYTE, 10);
  link.sender.send(1, 2, new Uint8Array(MEGABYTE));
  link.sender.flush();
  link.run(15);
  expect(link.received).toHaveLength(1);
});

test.each([
  ['no header', new Uint8Array(3)],
  ['more data than its message', Buffer.concat([frameHeader(1, 2, 2), SMALL])],
  ['too little data', Buffer.concat([frameHeader(1, 2, MEGABYTE), SMALL])],
  [
    'a message over the limit',
    Buffer.concat([frameHeader(1, 2, 1 << 30), Buffer.alloc(FRAGMENT_BYTES)]),
  ],
])('a fragment with %s is rejected', (_, bytes) => {
  const { receiver } = new Link(1, 1);
  expect(() => receiver.receive(0, CONNECTION_NODE, bytes)).toThrow('FERRIS_UNSUPPORTED');
});
