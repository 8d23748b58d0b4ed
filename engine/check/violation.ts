// Invariant violations, with the trace events that demonstrate them.

/** Raft's invariants, which must hold under any faults. Names follow the paper's figure 3. */
export type Invariant =
  | 'election safety'
  | 'one vote a term'
  | 'leader append-only'
  | 'log matching'
  | 'leader completeness'
  | 'state-machine safety'
  | 'equal state at equal index'
  | 'applied once'
  | 'persisted before sent'
  | 'what was persisted stays'
  | 'commit by a quorum'
  | 'commit of the own term'
  | 'quorums overlap'
  | 'terms never go back'
  | 'commit index never goes back';

/** The invariant of the distributed database: results must match a replay of its log. */
export type DatabaseInvariant = 'answers are right';

export interface Violation {
  readonly invariant: Invariant | DatabaseInvariant;
  /** A one-sentence description with the offending values. */
  readonly message: string;
  /** The indexes of the relevant events, in order. The run stops at the last one. */
  readonly entries: readonly number[];
}

/** The position of an event in the run, or -1 if the event was not observed. */
export type EventIndex = number;

/** Creates a violation, sorting its events and dropping those that were not observed. */
export function violation(
  invariant: Invariant,
  message: string,
  ...events: readonly EventIndex[]
): Violation {
  const entries = [...new Set(events)].filter((index) => index >= 0).sort((a, b) => a - b);
  return { invariant, message, entries };
}
