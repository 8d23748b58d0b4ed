// A failure detector: each server sends periodic heartbeats and suspects any peer that stays silent
// for too long.
//
//     B  ──●──────●──────●──────●──────        one heartbeat each period
//           \      \      \      ╳
//     A  ────○──────○──────○───────────?       one timeout after the last arrival: A suspects B
//                          |── timeout ──|
//
// 1. A server knows only its own clock and the messages it has received, so a suspicion can be
//    wrong.
// 2. A suspicion ends as soon as a heartbeat arrives from the suspected peer.
// 3. A message counts only once the server has processed it, not while it is queued.
// 4. After starting, a server gives every peer one full timeout.
//
// Chandra and Toueg (1996) call this an unreliable failure detector. This is the simplest kind: a
// fixed timeout, measured from the last heartbeat.

import type {
  NodeEffects,
  NodeId,
  NodeInput,
  Outgoing,
  Program,
  RunningProgram,
} from '../../../kit/engine.ts';
import { TICKS_PER_MS } from '../../../kit/engine.ts';
import { decodeHeartbeat, encodeHeartbeat } from './heartbeat.ts';

/** Trace events of the failure detector. */
export type DetectorEvent =
  /** `peer` has been silent for `silentTicks`, by the local clock. */
  | { readonly type: 'peer.suspect'; readonly peer: number; readonly silentTicks: number }
  /** A heartbeat has arrived from a peer that was suspected for `suspectedTicks`. */
  | { readonly type: 'peer.trust'; readonly peer: number; readonly suspectedTicks: number }
  /** A received message is not a valid heartbeat. */
  | { readonly type: 'heartbeat.refused'; readonly from: number }
  | { readonly type: 'detector.timeout'; readonly timeoutTicks: number };

export const PERIOD_TICKS = 50 * TICKS_PER_MS;
export const TIMEOUT_TICKS = 120 * TICKS_PER_MS;

/** A command that changes a server's timeout. */
export interface DetectorCommand {
  readonly timeoutTicks: number;
}

interface Peer {
  readonly id: NodeId;
  heardTicks: number;
  suspectedTicks: number | undefined;
}

/** @param all all servers, including this one */
export function detector(all: readonly NodeId[]): Program {
  return ({ id, random, trace }) => {
    const emit = trace as ((event: DetectorEvent) => void) | undefined;
    const others = all.filter((other) => other !== id);
    return new Detector(id, others, random.below(PERIOD_TICKS), emit);
  };
}

class Detector implements RunningProgram {
  readonly #id: NodeId;
  readonly #peers: readonly Peer[];
  readonly #trace: ((event: DetectorEvent) => void) | undefined;
  #timeoutTicks = TIMEOUT_TICKS;
  /**
   * The number of heartbeats sent, and the time of the next. Servers start at different offsets.
   */
  #sent = 0;
  #beatAtTicks: number;

  constructor(
    id: NodeId,
    others: readonly NodeId[],
    firstTicks: number,
    trace: ((event: DetectorEvent) => void) | undefined,
  ) {
    this.#id = id;
    this.#peers = others.map((peer) => ({ id: peer, heardTicks: 0, suspectedTicks: undefined }));
    this.#beatAtTicks = firstTicks;
    this.#trace = trace;
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    if (input.type === 'start') this.#start(nowTicks);
    else if (input.type === 'message') this.#receive(nowTicks, input.from, input.bytes);
    else if (input.type === 'command') this.#configure(input.command as DetectorCommand);
    this.#suspect(nowTicks);
    const send = nowTicks >= this.#beatAtTicks ? this.#beat(nowTicks) : [];
    return { send, wakeAtTicks: this.#nextTicks() };
  }

  #start(nowTicks: number): void {
    this.#beatAtTicks += nowTicks;
    for (const peer of this.#peers) peer.heardTicks = nowTicks;
  }

  #receive(nowTicks: number, from: NodeId, bytes: Uint8Array): void {
    const sender = decodeHeartbeat(bytes)?.sender;
    const peer = this.#peers.find((one) => one.id === sender);
    if (peer === undefined) {
      this.#trace?.({ type: 'heartbeat.refused', from });
      return;
    }
    peer.heardTicks = nowTicks;
    if (peer.suspectedTicks === undefined) return;
    const suspectedTicks = nowTicks - peer.suspectedTicks;
    peer.suspectedTicks = undefined;
    this.#trace?.({ type: 'peer.trust', peer: peer.id, suspectedTicks });
  }

  #configure({ timeoutTicks }: DetectorCommand): void {
    this.#timeoutTicks = timeoutTicks;
    this.#trace?.({ type: 'detector.timeout', timeoutTicks });
  }

  /** Suspects every peer that has been silent for the whole timeout. */
  #suspect(nowTicks: number): void {
    for (const peer of this.#peers) {
      const silentTicks = nowTicks - peer.heardTicks;
      if (peer.suspectedTicks !== undefined || silentTicks < this.#timeoutTicks) continue;
      peer.suspectedTicks = nowTicks;
      this.#trace?.({ type: 'peer.suspect', peer: peer.id, silentTicks });
    }
  }

  #beat(nowTicks: number): Outgoing[] {
    this.#beatAtTicks = nowTicks + PERIOD_TICKS;
    const bytes = encodeHeartbeat({ sender: this.#id, number: ++this.#sent });
    return this.#peers.map(({ id }) => ({ to: id, bytes }));
  }

  #nextTicks(): number {
    const trusted = this.#peers.filter(({ suspectedTicks }) => suspectedTicks === undefined);
    const deadlines = trusted.map(({ heardTicks }) => heardTicks + this.#timeoutTicks);
    return Math.min(this.#beatAtTicks, ...deadlines);
  }
}
