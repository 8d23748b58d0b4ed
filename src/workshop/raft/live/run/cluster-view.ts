// Everything that the page draws at one instant. It is plain data, which the worker posts.

import type { Cargo, Transit } from '../../../../systems/database/draw/cargo.ts';
import type { Link } from './setup.ts';

export interface ClusterView {
  readonly servers: readonly ServerView[];
  readonly clients: readonly ClientView[];
  readonly messages: readonly FlightView[];
  /** The cut links, once for each direction. */
  readonly severed: readonly Link[];
  /** The running leader of the highest term. */
  readonly leader: number | undefined;
  /** The number of calls that have returned. */
  readonly callCount: number;
  /** The latest lines of console output, oldest first. */
  readonly output: readonly string[];
}

export interface ServerView {
  readonly id: number;
  readonly isUp: boolean;
  /** Also true for a deposed leader, until it saves the later term. */
  readonly isLeader: boolean;
  /** Undefined unless the server leads, or its saved state has a recognizable term. */
  readonly term: number | undefined;
  /** The latest entries that the server has applied since it started, oldest first. */
  readonly applied: readonly { readonly index: number; readonly text: string }[];
  /** A one-line summary of the saved state. */
  readonly saved: string | undefined;
  /** The longest pending timer, which is usually the election timeout. */
  readonly timer: { readonly setMs: number; readonly dueMs: number } | undefined;
}

export interface ClientView {
  readonly id: number;
  /** The call in progress, or else the previous one. */
  readonly call: string;
  /** Undefined while the call is in progress. */
  readonly result: string | undefined;
  /** The server to which the call was last sent. */
  readonly server: number;
  readonly attempts: number;
}

export interface FlightView extends Transit, Cargo {}
