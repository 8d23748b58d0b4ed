// The state machine interface of the replicated key-value store. map-machine.ts implements it in
// memory, and store-machine.ts on disk.

import type { Entry } from '../../raft/message.ts';
import type { MachineKind, ReplicatedState } from '../../replication/state-machine.ts';
import type { Answer, CallName } from './commands.ts';

/** The result of applying one command. */
export interface Applied {
  readonly client: number;
  readonly request: number;
  readonly call: CallName;
  /** True if the client's session had already seen this request. */
  readonly duplicate: boolean;
  /** Undefined if the client has since sent a newer request. */
  readonly answer: Answer | undefined;
}

/** A key and its value. */
export interface KeyValue {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** The state machine of the key-value store. */
export interface StateMachine extends ReplicatedState {
  apply(entry: Entry): Applied | undefined;
  /** Returns a view of the value, which is valid until the next `apply`. */
  get(key: Uint8Array): Uint8Array | undefined;
  /** Returns up to `limit` entries in key order, for figures and tests. */
  list(limit: number): KeyValue[];
}

/** A factory for one implementation of `StateMachine`. */
export type StateMachineKind = MachineKind<StateMachine>;
