// What carries the messages of one node to the others, and theirs to it.
//
// 1. It promises nothing (env/program.ts): a message may be lost, late, doubled or out of
//    order. Who can't be reached now is no error, and nothing waits for it.
// 2. What arrives is whole: all the bytes of one message, and who sent it.
// 3. It bounds what it keeps for a peer that doesn't take it, and loses the rest.

import type { NodeId } from '../env/program.ts';

/** Called with each message that arrives; the bytes are the receiver's own. */
export type Hear = (from: NodeId, bytes: Uint8Array) => void;

export interface Network {
  /** The bytes may be a view of more; nobody changes them afterwards. */
  send(to: NodeId, bytes: Uint8Array): void;
  /** Called once, before the first `send`. What has come already is heard, too. */
  listen(hear: Hear, onUnreachable?: (node: NodeId) => void): void;
  /** After this nothing is sent and nothing is heard. */
  close(): void;
}
