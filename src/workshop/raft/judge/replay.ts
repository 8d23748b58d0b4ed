// A failure of the reader's program: as the judge finds it, and as the page replays it.

import type { ClusterEvent } from '../sim/events.ts';

export type Property =
  /** At most one server leads each term. */
  | 'election safety'
  /** All servers apply the same request at each log index. */
  | 'state machine safety'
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
}
