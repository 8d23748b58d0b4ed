// The events of a simulated cluster. They are plain data, so a worker can post them to the page.

import type { Call, Request, Result } from '../solutions/api.ts';

/** Servers are numbered from 1, and clients from this ID. */
export const FIRST_CLIENT = 101;

export const isClient = (node: number): boolean => node >= FIRST_CLIENT;

export interface Message {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  /** `peer` is a message between servers, in the reader's own format. */
  readonly kind: 'peer' | 'request' | 'response' | 'refusal';
  /** The reader's message, a `Request`, or `{ seq, result }` for a response or refusal. */
  readonly json: string;
}

export type EventBody =
  /** A server starts. `json` is its saved state. */
  | { readonly type: 'start'; readonly json: string | undefined }
  /** `unsaved` is the state that the server was about to save when it crashed. */
  | { readonly type: 'crash'; readonly unsaved?: string }
  | { readonly type: 'send'; readonly message: Message }
  | { readonly type: 'receive'; readonly message: Message }
  /** The message was dropped, or it arrived at a server that is down. */
  | { readonly type: 'lose'; readonly message: Message }
  | { readonly type: 'timer'; readonly name: string; readonly dueMs: number }
  | { readonly type: 'fire'; readonly name: string }
  | { readonly type: 'save'; readonly json: string }
  | { readonly type: 'leads'; readonly term: number }
  | { readonly type: 'applied'; readonly index: number; readonly request: Request | undefined }
  | { readonly type: 'call'; readonly call: Call }
  | { readonly type: 'return'; readonly call: Call; readonly result: Result }
  /** Output of `console.log`. */
  | { readonly type: 'log'; readonly text: string }
  /** The reader's code threw, or misused the interface. */
  | { readonly type: 'error'; readonly text: string };

export type ClusterEvent = EventBody & {
  readonly node: number;
  readonly atMs: number;
  /** The 1-based line of the reader's code. Only errors have it unless lines are recorded. */
  readonly line?: number | undefined;
  /** The reader's lines that were executing, innermost first, if lines are recorded. */
  readonly stack?: readonly number[] | undefined;
};
