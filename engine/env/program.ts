// The interface between a node's program and its driver. A program is a deterministic state machine
// that takes one input per step and returns effects.
//
//     driver                                  program
//       | step(now, {type: 'message', ...})      |
//       |--------------------------------------->|   reads and writes its files, synchronously
//       |   { send: [...], wakeAtTicks }         |
//       |<---------------------------------------|
//
// The same program runs in the simulator (with virtual time and a faulty network and disks), in a
// worker (with message channels and OPFS) and in Node (with real files). Only the driver differs,
// so a bug found in the simulator also exists in production.
//
// 1. A program uses only its environment, and no global clock, randomness or promises. Two runs
//    with the same inputs produce the same effects, bytes and events.
// 2. `nowTicks` is the node's own monotonic clock. It never goes backward while the node runs, but
//    it can run fast or slow and differ from the clocks of other nodes.
// 3. Delivery is unreliable. A message can be lost, delayed, duplicated or reordered.
// 4. `durable` arrives whenever a watermark advances after its `sync` has returned. It never
//    arrives on a disk that syncs synchronously.
// 5. A program is not notified of a crash. The object is discarded, and a new one starts from the
//    data that survived on disk.
// 6. An exception from a program stops its node, as a failed assertion stops a process.
//
// The design follows etcd's raft (Step, Tick and Ready in doc.go) and TigerBeetle's replica, but
// the effects cover a whole node instead of only consensus.

import type { Random } from '../base/random.ts';
import type { WorldTrace } from '../trace/events.ts';
import type { Files } from './files.ts';

/** A tick is one microsecond on every clock. */
export const TICKS_PER_MS = 1000;

/** A network of limited bandwidth carries larger messages in fragments of this size or more. */
export const FRAGMENT_BYTES = 16 << 10;

/** A node ID: 1 to 99 for servers, 100 and up for clients, and 0 for no node. */
export type NodeId = number;

/** An input to one step of a program. */
export type NodeInput =
  /** The first input after each boot. */
  | { readonly type: 'start' }
  /** A message that claims to come from another node. Its bytes are untrusted. */
  | { readonly type: 'message'; readonly from: NodeId; readonly bytes: Uint8Array }
  /** The timer that the previous step requested has expired. */
  | { readonly type: 'wake' }
  /** A durability watermark has advanced. */
  | { readonly type: 'durable' }
  /** A connection to the node was closed or refused. This is only a hint, and may never come. */
  | { readonly type: 'unreachable'; readonly node: NodeId }
  /**
   * A fragment of a large message has arrived from the node, or has reached it. Later messages in
   * that direction wait behind the large one, so their delay is no sign of a failure. This is only
   * a hint, and may never come.
   */
  | { readonly type: 'progress'; readonly node: NodeId }
  /** A command to a client from a user or a test, as plain JSON. */
  | { readonly type: 'command'; readonly command: unknown };

export interface Outgoing {
  readonly to: NodeId;
  /** Must not be modified once it has been passed to the driver. */
  readonly bytes: Uint8Array;
  /** Lets a small message overtake the large ones that are in transit to the same node. */
  readonly isUrgent?: boolean | undefined;
}

/** The actions that a step asks the driver to perform. */
export interface NodeEffects {
  /** The messages to send, in order. */
  readonly send: readonly Outgoing[];
  /**
   * The time on the node's clock at which to deliver `wake`, immediately if it has passed. It
   * replaces the previous timer, and undefined cancels it.
   */
  readonly wakeAtTicks: number | undefined;
}

/** A running instance of a program. */
export interface RunningProgram {
  /** Processes one input to completion. */
  step(nowTicks: number, input: NodeInput): NodeEffects;
  /**
   * Returns a hash of the program's whole state, excluding its files. Programs with equal hashes
   * must behave identically from then on. Only the exploration of event orders calls this. If it is
   * absent, the inputs since boot represent the state.
   */
  stateHash?(): number;
}

/** Work whose CPU time a simulator cannot infer from a program's messages and files. */
export type Work =
  /** Validating one commit and encoding its response. */
  | 'admit'
  /** Raft's handling of one log entry. */
  | 'entry'
  /** Conflict detection: for one commit, one written key and one read key. */
  | 'decide'
  | 'index'
  | 'check'
  /** Testing whether a storage server needs one write, and encoding one that it needs. */
  | 'filter'
  | 'feed'
  /** A storage server's work for one written key, and for one read. */
  | 'write'
  | 'read';

export type Meter = (work: Work, count: number) => void;

/** Everything that a program can access outside itself. */
export interface NodeEnvironment {
  readonly id: NodeId;
  /** Empty on the first boot. Later, it holds whatever survived the previous run or crash. */
  readonly files: Files;
  /** A random stream that is specific to this boot. */
  readonly random: Random;
  /**
   * Milliseconds since 1970. Unlike `nowTicks`, this clock may step in either direction, so use it
   * for expiry and never for timeouts. If absent, use `nowTicks / TICKS_PER_MS`.
   */
  readonly wallClockMs?: (() => number) | undefined;
  /** Receives the program's events. The driver adds the node ID and the time. */
  readonly trace?: WorldTrace | undefined;
  /** Receives the program's work, if the driver simulates CPU time (sim/processor.ts). */
  readonly meter?: Meter | undefined;
}

/** Boots a node. It is called again after each crash, with the files that survived. */
export type Program = (environment: NodeEnvironment) => RunningProgram;
