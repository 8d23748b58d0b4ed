// The simulated network, which carries messages as bytes.
//
//     send ──> [ cut? full? lost? ] ──> in flight ──> arrived ──> delivered
//                      │                    │            │
//                      └────────────────────┴────────────┴──> dropped, with a reason
//
// 1. Messages are numbered from 1. Actions use the number to drop, delay, duplicate or corrupt a
//    message in flight.
// 2. A message is lost if its link is cut either when it is sent or when it arrives.
// 3. Messages are immutable and are not copied. Corruption modifies a copy.
// 4. A randomly lost message still uses bandwidth and draws a latency, so the loss does not change
//    the timing of later messages.
// 5. A message that arrives at a paused or slow node waits in the node's inbox. Actions can no
//    longer affect it, but it still counts toward the link's queue.
// 6. With limited bandwidth, the event of a large message fires once for each fragment, and the last
//    fragment delivers the message.

import { EMPTY_BYTES } from '../base/bytes.ts';
import type { NodeId } from '../env/program.ts';
import type { DropReason } from '../trace/events-sim.ts';
import { EVENT_MESSAGE, type Kernel } from './kernel.ts';
import {
  CUT_BY_FLAP,
  CUT_BY_PARTITION,
  CUT_MANUALLY,
  Link,
  NETWORK_DEFAULT,
  type NetworkOptions,
} from './link.ts';

/** The name and a short description of a message, for figures and traces. */
export interface MessageLabel {
  readonly name: string;
  readonly note: string;
}
/** Labels a message. The caller supplies it along with the codec; it is used only when tracing. */
export type Describe = (bytes: Uint8Array) => MessageLabel;

/** A message in transit. The object is reused for later messages. */
export interface Flight {
  readonly message: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly bytes: Uint8Array;
  readonly sentAtTicks: number;
}

class FlightRecord implements Flight {
  message = 0;
  from = 0;
  to = 0;
  bytes: Uint8Array = EMPTY_BYTES;
  sentAtTicks = 0;
  link: Link;
  /** The slot in the event queue, or -1 if the message is no longer in flight. */
  slot = -1;
  /** The number of fragments that follow the next one, and the interval between two. */
  fragmentsLeft = 0;
  fragmentTicks = 0;
  /** The time at which the last byte leaves the sender. */
  leavesAtTicks = 0;

  constructor(link: Link) {
    this.link = link;
  }
}

export class Network {
  /** The number of messages sent so far, including duplicates. */
  messages = 0;
  readonly #kernel: Kernel;
  readonly #describe: Describe;
  readonly #ids: readonly NodeId[];
  readonly #links: Link[] = [];
  readonly #indexOf: number[] = [];
  readonly #flights: FlightRecord[] = [];
  readonly #free: number[] = [];
  readonly #initial: Required<NetworkOptions>;
  #options: Required<NetworkOptions>;

  constructor(
    kernel: Kernel,
    ids: readonly NodeId[],
    options: NetworkOptions = {},
    describe: Describe = () => ({ name: 'message', note: '' }),
  ) {
    this.#kernel = kernel;
    this.#describe = describe;
    this.#ids = ids;
    this.#initial = this.#options = { ...NETWORK_DEFAULT, ...options };
    for (const [index, id] of ids.entries()) this.#indexOf[id] = index;
    for (const from of ids)
      for (const [toIndex, to] of ids.entries())
        this.#links.push(new Link(from, to, toIndex, this.#initial, (n) => kernel.random(n)));
  }

  // Messages.

  send(from: NodeId, to: NodeId, bytes: Uint8Array, isUrgent?: boolean): void {
    const message = ++this.messages;
    const link = this.linkOf(from, to);
    const reason = this.#dropReason(link, bytes.length);
    if (link === undefined || reason !== undefined) {
      this.#traceSent(message, from, to, bytes, undefined);
      this.#traceDropped(message, from, to, reason ?? 'node is down');
      return;
    }
    const arrivesAtTicks = link.arrival(this.#kernel.nowTicks, bytes.length, isUrgent);
    if (link.isLossy) {
      this.#traceSent(message, from, to, bytes, undefined);
      this.#traceDropped(message, from, to, 'loss');
      return;
    }
    const flight = this.#launch(link, message, bytes, arrivesAtTicks);
    this.#traceSent(message, from, to, bytes, arrivesAtTicks);
    const bit = link.corruptBit(bytes.length);
    if (bit >= 0) this.#corrupt(flight, bit);
    if (link.duplicates) this.#duplicate(flight);
  }

  /** Schedules the next fragment of a message. Returns false if the last one has arrived. */
  advance(index: number): boolean {
    const flight = this.#flights[index] as FlightRecord;
    if (flight.fragmentsLeft === 0) return false;
    const { heap, nowTicks } = this.#kernel;
    flight.fragmentsLeft--;
    flight.slot = heap.push(nowTicks + flight.fragmentTicks, EVENT_MESSAGE, index);
    return true;
  }

  /** Drops the messages from and to a node that were not completely sent when its process ended. */
  dropUnsent(node: NodeId): void {
    const { nowTicks } = this.#kernel;
    for (const [index, flight] of this.#flights.entries()) {
      if (flight.from !== node && flight.to !== node) continue;
      if (flight.slot < 0 || flight.leavesAtTicks <= nowTicks) continue;
      this.#kernel.heap.cancel(flight.slot);
      this.discard(index, 'node is down');
      flight.link.stopSending(nowTicks);
    }
  }

  /** Marks a message as arrived, or drops it and returns false if its link is cut. */
  arrive(index: number): boolean {
    const flight = this.#flights[index] as FlightRecord;
    flight.slot = -1;
    if (flight.link.cutBy === 0) return true;
    this.#kernel.as(flight.to);
    this.discard(index, 'severed');
    return false;
  }

  /** Returns the index of the receiving machine. */
  receiver(index: number): number {
    return (this.#flights[index] as FlightRecord).link.toIndex;
  }

  /** Delivers a message, and removes it from the link's queue. The result is valid until a send. */
  take(index: number): Flight {
    const flight = this.#flights[index] as FlightRecord;
    this.#land(index, flight);
    const { message, from, to } = flight;
    this.#kernel.trace?.({ type: 'net.deliver', message, from, to });
    return flight;
  }

  /** Drops a message, and removes it from the link's queue. */
  discard(index: number, reason: DropReason): void {
    const flight = this.#flights[index] as FlightRecord;
    this.#land(index, flight);
    this.#traceDropped(flight.message, flight.from, flight.to, reason);
  }

  flight(index: number): Flight {
    return this.#flights[index] as FlightRecord;
  }

  /** Returns the messages in flight, oldest first. */
  inFlight(): (Flight & { readonly arrivesAtTicks: number })[] {
    return this.#flights
      .filter((flight) => flight.slot >= 0)
      .map((flight) => {
        const { message, from, to, bytes, sentAtTicks } = flight;
        return { message, from, to, bytes, sentAtTicks, arrivesAtTicks: this.#arrivalOf(flight) };
      })
      .sort((a, b) => a.message - b.message);
  }

  // Manual faults. Each is a no-op if the message is not in flight.

  drop(message: number): void {
    const index = this.#find(message);
    if (index < 0) return;
    this.#kernel.heap.cancel((this.#flights[index] as FlightRecord).slot);
    this.discard(index, 'dropped by hand');
  }

  delay(message: number, ticks: number): void {
    const flight = this.#flights[this.#find(message)];
    if (flight === undefined) return;
    const { heap } = this.#kernel;
    heap.move(flight.slot, heap.timeOf(flight.slot) + ticks);
    this.#kernel.trace?.({ type: 'net.delay', message, arrivesAtTicks: this.#arrivalOf(flight) });
  }

  duplicate(message: number): void {
    const flight = this.#flights[this.#find(message)];
    if (flight !== undefined) this.#duplicate(flight);
  }

  /** Flips one bit. `bit` is taken modulo the message's size in bits. */
  corrupt(message: number, bit: number): void {
    const flight = this.#flights[this.#find(message)];
    if (flight === undefined || flight.bytes.length === 0) return;
    this.#corrupt(flight, bit % (flight.bytes.length * 8));
  }

  // Links.

  linkOf(from: NodeId, to: NodeId): Link | undefined {
    const fromIndex = this.#indexOf[from];
    const toIndex = this.#indexOf[to];
    if (fromIndex === undefined || toIndex === undefined) return undefined;
    return this.#links[fromIndex * this.#ids.length + toIndex];
  }

  /** Cuts the links between nodes that share no group. Nodes in no group stay connected to all. */
  partition(groups: readonly (readonly NodeId[])[]): void {
    for (const link of this.#links) {
      if (isPartitioned(groups, link)) link.cutBy |= CUT_BY_PARTITION;
      else link.cutBy &= ~CUT_BY_PARTITION;
    }
    this.#traceLinks();
  }

  sever(from: NodeId, to: NodeId): void {
    const link = this.linkOf(from, to);
    if (link === undefined) return;
    link.cutBy |= CUT_MANUALLY;
    this.#traceLinks();
  }

  /** Reconnects a link, whatever cut it. A flap may cut it again. */
  mend(from: NodeId, to: NodeId): void {
    const link = this.linkOf(from, to);
    if (link === undefined) return;
    link.cutBy = 0;
    this.#traceLinks();
  }

  /** Reconnects all links, and restores the initial options. */
  heal(): void {
    for (const link of this.#links) link.cutBy = 0;
    this.change(this.#initial);
    this.#traceLinks();
  }

  /** Cuts or reconnects links on behalf of a flap. */
  flap(links: readonly Link[], isCut: boolean): void {
    for (const link of links)
      link.cutBy = isCut ? link.cutBy | CUT_BY_FLAP : link.cutBy & ~CUT_BY_FLAP;
    this.#traceLinks();
  }

  /** The links that a partition into these groups would cut. */
  parted(groups: readonly (readonly NodeId[])[]): Link[] {
    return this.#links.filter((link) => isPartitioned(groups, link));
  }

  /** Changes the options for later messages. Omitted options keep their values. */
  change(options: NetworkOptions): void {
    this.#options = { ...this.#options, ...options };
    for (const link of this.#links) link.options = this.#options;
  }

  /** The links that are cut. */
  get severed(): (readonly [from: NodeId, to: NodeId])[] {
    return this.#links.filter((link) => link.cutBy !== 0).map(({ from, to }) => [from, to]);
  }

  #dropReason(link: Link | undefined, sizeBytes: number): DropReason | undefined {
    if (link === undefined) return 'node is down';
    if (link.cutBy !== 0) return 'severed';
    return link.isFullFor(sizeBytes) ? 'queue is full' : undefined;
  }

  #launch(link: Link, message: number, bytes: Uint8Array, arrivesAtTicks: number): FlightRecord {
    const index = this.#free.pop() ?? this.#flights.push(new FlightRecord(link)) - 1;
    const flight = this.#flights[index] as FlightRecord;
    flight.message = message;
    flight.from = link.from;
    flight.to = link.to;
    flight.bytes = bytes;
    flight.sentAtTicks = this.#kernel.nowTicks;
    flight.link = link;
    flight.leavesAtTicks = Math.min(link.idleAtTicks, arrivesAtTicks);
    flight.fragmentTicks = link.fragmentTicks;
    flight.fragmentsLeft = link.fragmentsOf(bytes.length) - 1;
    const firstTicks = arrivesAtTicks - flight.fragmentsLeft * flight.fragmentTicks;
    flight.slot = this.#kernel.heap.push(firstTicks, EVENT_MESSAGE, index);
    link.enqueue(bytes.length);
    return flight;
  }

  #arrivalOf({ slot, fragmentsLeft, fragmentTicks }: FlightRecord): number {
    return this.#kernel.heap.timeOf(slot) + fragmentsLeft * fragmentTicks;
  }

  #land(index: number, flight: FlightRecord): void {
    flight.slot = -1;
    flight.link.dequeue(flight.bytes.length);
    this.#free.push(index);
  }

  #duplicate({ link, message, bytes, from, to }: FlightRecord): void {
    if (link.isFullFor(bytes.length)) return;
    const copy = ++this.messages;
    const arrivesAtTicks = link.arrival(this.#kernel.nowTicks, bytes.length);
    this.#launch(link, copy, bytes, arrivesAtTicks);
    this.#kernel.trace?.({ type: 'net.duplicate', message, copy, from, to, arrivesAtTicks });
  }

  #corrupt(flight: FlightRecord, bitOfAll: number): void {
    const offset = bitOfAll >>> 3;
    const bit = bitOfAll & 7;
    const bytes = flight.bytes.slice();
    bytes[offset] = (bytes[offset] as number) ^ (1 << bit);
    flight.bytes = bytes;
    this.#kernel.trace?.({ type: 'net.corrupt', message: flight.message, offset, bit });
  }

  #find(message: number): number {
    return this.#flights.findIndex((flight) => flight.message === message && flight.slot >= 0);
  }

  #traceSent(
    message: number,
    from: NodeId,
    to: NodeId,
    bytes: Uint8Array,
    arrivesAtTicks: number | undefined,
  ): void {
    const { trace } = this.#kernel;
    if (trace === undefined) return;
    const { name, note } = this.#describe(bytes);
    const sizeBytes = bytes.length;
    trace({ type: 'net.send', message, from, to, sizeBytes, name, note, arrivesAtTicks });
  }

  #traceDropped(message: number, from: NodeId, to: NodeId, reason: DropReason): void {
    this.#kernel.trace?.({ type: 'net.drop', message, from, to, reason });
  }

  #traceLinks(): void {
    this.#kernel.as(0);
    this.#kernel.trace?.({ type: 'net.links', severed: this.severed });
  }
}

function isPartitioned(groups: readonly (readonly NodeId[])[], { from, to }: Link): boolean {
  const isNamed = (node: NodeId) => groups.some((group) => group.includes(node));
  if (!isNamed(from) || !isNamed(to)) return false;
  return !groups.some((group) => group.includes(from) && group.includes(to));
}
