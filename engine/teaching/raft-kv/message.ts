// The messages of the replicated key-value store: client requests, replies, and those of Raft.

import type { NodeId } from '../../env/program.ts';
import type { ConfigurationChange } from '../../raft/configuration.ts';
import type { Message } from '../../raft/message.ts';

/** A client's request to execute a command. */
export interface Request {
  readonly type: 'request';
  /** An encoded `Command`, which includes the client ID and request number. */
  readonly command: Uint8Array;
}

/** An operator's request to change the membership. */
export interface Configure {
  readonly type: 'configure';
  readonly request: number;
  readonly change: ConfigurationChange;
}

/** An operator's request to transfer leadership. */
export interface Transfer {
  readonly type: 'transfer';
  readonly request: number;
  readonly to: NodeId;
}

/** The response to a request. */
export interface Reply {
  readonly type: 'reply';
  readonly request: number;
  /** `refused`: nothing was done. Retry at `leader`, or at any server later if that is 0. */
  readonly outcome: 'ok' | 'failed' | 'refused';
  readonly leader: NodeId;
  readonly value: Uint8Array | null;
}

export type ClientMessage = Request | Configure | Transfer | Reply;
export type ClusterMessage = Message | ClientMessage;
