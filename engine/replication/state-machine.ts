// The interface of a replicated state machine (paper, 2 and 7; thesis, 5).
//
//                     entries, in order
//     log ------------------------------------> apply ---> results
//                                                 |
//     snapshot  <----- freeze ---- state at an index
//        |
//        +-- restore: a new machine with that state, on another server or after a crash
//
// 1. `apply` receives every entry once, in order, after it is committed and durable in this
//    server's log.
// 2. The same entries produce the same results and the same `stateHash`.
// 3. Entries up to `appliedIndex` are not applied again. A machine that keeps files recovers this
//    index when it is opened. An in-memory machine starts at 0 or at its snapshot's index.
// 4. A frozen state is unaffected by entries that are applied later.
// 5. `restore` creates a new generation beside the old one. The Raft log records the current
//    generation, so an interrupted restore has no effect.

import type { Files } from '../env/files.ts';
import type { Meter } from '../env/program.ts';
import type { Entry, LogIndex } from '../raft/message.ts';
import type { WorldTrace } from '../trace/events.ts';

/** An immutable view of the state at one index. */
export interface FrozenState {
  readonly index: LogIndex;
  readonly stateHash: number;
  /** The encoded state, in parts. */
  readonly parts: Iterator<Uint8Array>;
  /** Releases the resources that the view holds. */
  close(): void;
}

/** The state that a service replicates. */
export interface ReplicatedState {
  readonly appliedIndex: LogIndex;
  /** A running hash of all applied commands and their results. */
  readonly stateHash: number;
  /** Estimated size of a snapshot of this state. Parts of roughly constant size may be omitted. */
  readonly sizeBytes?: number;
  /**
   * Applies an entry and returns its result, which is undefined unless the entry is a command.
   * @throws FERRIS_CORRUPTION if the entry cannot be decoded
   */
  apply(entry: Entry): unknown;
  /** Returns undefined if the state cannot be frozen yet. Retry after the next `durable` input. */
  freeze(): FrozenState | undefined;
  /** True when `work` has something to do. */
  readonly workDue: boolean;
  /** Performs one slice of background work. */
  work(): void;
  close(): void;
}

/** The location of a state machine's files. */
export interface MachineContext {
  /** The files of the node. */
  readonly files: Files;
  /** Increases with each restore. */
  readonly generation: number;
  readonly trace?: WorldTrace | undefined;
  readonly meter?: Meter | undefined;
}

/** A factory for one kind of state machine. */
export interface MachineKind<S extends ReplicatedState> {
  /** Stored in snapshots, so that one kind never reads another's. */
  readonly id: number;
  /** False for an in-memory machine, which is rebuilt from its snapshot and the log. */
  readonly keepsFiles: boolean;
  /** Opens the existing state, or an empty one. @throws FERRIS_CORRUPTION, FERRIS_IO */
  open(context: MachineContext): S;
  /** Builds the state from a snapshot. @throws FERRIS_CORRUPTION, FERRIS_NO_SPACE, FERRIS_IO */
  restore(context: MachineContext, parts: Iterable<Uint8Array>): S;
  /** Deletes the files of all other generations. */
  discardOthers(context: MachineContext): void;
}
