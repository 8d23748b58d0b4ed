// A failure of the reader's program: as the judge finds it, and as the page replays it.

import type { ClusterEvent } from '../sim/events.ts';
import type { Request } from '../solutions/api.ts';

export type Property =
  /** At most one server leads each term. */
  | 'election safety'
  /** All servers apply the same request at each log index. */
  | 'state machine safety'
  /** Between two restarts, a server applies each index once, in increasing order. */
  | 'apply order'
  /** A server hears from a majority before it applies a request or responds to it. */
  | 'quorum'
  | 'linearizability'
  | 'result type'
  /** Elections and calls finish while a majority can communicate. */
  | 'progress'
  /** A step's limit on messages or saves. */
  | 'cost'
  /** A write is acknowledged only after a majority could have received it. */
  | 'durability'
  /** The code threw, or misused the interface. */
  | 'error';

export interface Violation {
  readonly property: Property;
  /** The events that show the violation. */
  readonly evidence: readonly ClusterEvent[];
  /** The explanation, for the properties that only the step's own checks can detect. */
  readonly message?: string;
  /** Set if the evidence is only the message that happened to exceed the limit on messages. */
  readonly isFlood?: boolean;
  /** For `quorum`, the other servers that had been heard from. */
  readonly heard?: readonly number[];
  readonly stall?: Stall;
}

/** The details of a violation of progress. */
export interface Stall {
  readonly goal: 'leader' | 'stable leader' | 'call' | 'apply' | 'report';
  /** States the missed goal. */
  readonly summary: string;
  /** Follows the summary, unless the cause is found. */
  readonly advice: string;
  /** The time at which the judge stopped waiting. */
  readonly endMs: number;
  /** Whether a majority of the servers was up at that time. */
  readonly hasMajority: boolean;
}

/** A server's variables, as far as they could be recognized. They never affect a verdict. */
export interface ServerState {
  readonly role?: string;
  readonly term?: number;
  readonly votedFor?: number | null;
  readonly commitIndex?: number;
  /** Each entry has the index that the program would pass to `node.applied`. */
  readonly log?: readonly {
    readonly index: number;
    readonly term?: number;
    readonly request?: Request;
  }[];
}

/** A short failing run, as plain data. */
export interface Replay {
  readonly servers: number;
  /** The events that determine the initial state, if the start of the run is not shown. */
  readonly earlier: readonly ClusterEvent[];
  /** The events to show, in order, with the reader's lines. */
  readonly events: readonly ClusterEvent[];
  readonly property: Property;
  /** One or two sentences that state the violation. */
  readonly message: string;
  /** The indexes of the events that show the violation. */
  readonly evidence: readonly number[];
  /** Remarks on the events that lead to the violation, in order. */
  readonly notes: readonly { readonly event: number; readonly message: string }[];
  /** The index of the event at which the servers first diverge. The editor marks its line. */
  readonly divergence?: number;
  /** The index of the first event whose time is meaningful. Shrinking distorts earlier times. */
  readonly timedFrom?: number;
  /** Each change of a server's state, in order. It holds from `event` on, or initially if that is -1. */
  readonly states?: readonly {
    readonly event: number;
    readonly node: number;
    readonly state: ServerState;
  }[];
}
